// Describes the problems that were found while log files were read.

import { formatWithCommas } from '../../base/numberFormat.ts';
import { quoteForMessage } from '../../base/quote.ts';
import { ARCHIVE_LIMITS } from '../../importers/archiveKind.ts';
import { FIELDS_BY_PAPER_NAME } from '../../importers/formats/raftLineNames.ts';
import type { ImportedTrace } from '../../importers/importedTrace.ts';
import type { ImportWarning } from '../../importers/importWarnings.ts';
import { MAX_CLOCK_SKEW_MS } from '../../importers/timestamps.ts';
import { logFormatNames } from './logFormatNames.ts';
import { fileName, formatLineRef, loggedDuration } from './logNames.ts';
import { describeUnsupportedLog } from './unsupportedLogs.ts';

type Files = Pick<ImportedTrace, 'files'>;

const copyDamages = {
  quotedPrintable: 'it’s encoded for email (quoted-printable). Open it in a mail program, and copy the text from there.',
  sideBySide: 'it has several panes side by side. Save each on its own, as with tmux capture-pane -p -J -S -.',
  lineBreaksLost: 'its line breaks were lost. Copy the log again as plain text, or ask for the file.',
};

function describeArchive(file: string, archive: ImportWarning['archive']): string {
  if (archive === 'journal') return `${file} is a binary journal. Save it as text with journalctl --file, then open that.`;
  if (archive === 'tooManyEntries')
    return `${file} wasn’t opened in full: the limit for archives is ${formatWithCommas(ARCHIVE_LIMITS.entries)} entries in all, folders included. Unpack it, then open only the logs.`;
  if (archive === 'tooLarge')
    return `${file} is left out: the limit for archives is ${ARCHIVE_LIMITS.bytes / 1e9} GB unpacked in all, and a .tar.gz counts twice. Unpack it, then open the logs.`;
  if (archive === 'tooDeep')
    return `${file} is left out: the limit for archives inside each other is ${ARCHIVE_LIMITS.depth} levels. Unpack it, then open the logs.`;
  return archive === 'gzip' || archive === 'zip' || archive === 'tar'
    ? `${file} is a ${archive} archive that couldn’t be opened in full. It may be damaged, locked or empty. Unpack it, then open the logs.`
    : `${file} is an archive (${archive}). Only gzip, zip and tar are opened here, so unpack it first.`;
}

function describeRaftLineMistake(kind: 'misnamedField' | 'timeNotNumber' | 'timeInSeconds', field: string, more: string): string {
  if (kind === 'timeNotNumber') return `"t" isn’t a number, so it wasn’t read${more}. Print it in milliseconds.`;
  if (kind === 'timeInSeconds')
    return `"t" looks like seconds since 1970${more}. It is read as milliseconds, so durations may be 1,000 times too short.`;
  return `${quoteForMessage(field)} isn’t a field of @raft lines, so it wasn’t read${more}. Call it "${FIELDS_BY_PAPER_NAME.get(field)}".`;
}

function describeHistoryWarning(kind: 'mixedTypes' | 'indexSkips', where: string, more: string): string {
  return kind === 'mixedTypes'
    ? `${where} has a key or value that differs from another only in its type, as 1 does from "1"${more}. They count as equal here.`
    : `${where}: :index skips numbers${more}. That is normal for a single key’s history. If operations on this register are missing, the verdict may be wrong.`;
}

function describeInferredWriter(isRange: boolean): string {
  const remedy = isRange ? 'Start the range before that node’s start' : 'Include the lines of its start';
  return `no line${isRange ? ' in the range' : ''} names the node that wrote this log, so it was inferred from the other logs. ${remedy}, or name the file after its host.`;
}

export function describeWarning(trace: Files, { kind, count, format, ms, archive, field, system, ...at }: ImportWarning): string {
  const where = formatLineRef(trace, at);
  const file = fileName(trace.files[at.file]?.name ?? '');
  const more = count > 1 ? `, and ${formatWithCommas(count - 1)} more like it` : '';
  switch (kind) {
    case 'unknownFormat':
      return system === undefined
        ? `${file}: no format fits any line of this file, so it’s left out.`
        : describeUnsupportedLog(file, system);
    case 'archive':
      return describeArchive(file, archive);
    case 'quotedPrintable':
    case 'sideBySide':
    case 'lineBreaksLost':
      return `${file} is left out: ${copyDamages[kind]}`;
    case 'cutByPager':
      return `${where} was cut off at the edge of the screen${more}. Save the log to a file, or use journalctl --no-pager.`;
    case 'newestFirst':
      return `${file} has its newest line first, so it was turned round.`;
    case 'repeated':
      return `${where} repeats a line that was already read${more}. Each line counts once.`;
    case 'otherCluster':
      return `${where} is from another cluster. Each cluster is judged on its own.`;
    case 'noBeginning':
      return `${file}: the beginning of this history is missing, so the first value is unknown.`;
    case 'mixedTypes':
    case 'indexSkips':
      return describeHistoryWarning(kind, where, more);
    case 'empty':
      return `${where}: the file is empty.`;
    case 'outside':
      return `${file}: nothing of this file is in the range that was chosen.`;
    case 'nothingTold':
      return `${where}: no line of this file tells anything of a cluster or its clients.`;
    case 'halfLine':
      return `${where} breaks off, or isn’t what its format has there${more}.`;
    case 'badField':
      return `${where}: the value of ${quoteForMessage(field ?? '')} isn’t what its format has there, so it wasn’t read${more}.`;
    case 'misnamedField':
    case 'timeNotNumber':
    case 'timeInSeconds':
      return `${where}: ${describeRaftLineMistake(kind, field ?? '', more)}`;
    case 'eventsMissing':
      return `${where}: events before this line are missing from the trace${more}.`;
    case 'onlyMessages':
      return `${file} was written without --full. It has only messages, so Raft’s safety rules can’t be checked. Write the trace again with --full.`;
    case 'writerUnknown':
      if (field !== undefined)
        return `${where} matches the expression, but not its group ${quoteForMessage(field)}${more}. Such lines aren’t checked.`;
      return `${where} could be from any of several nodes${more}, so such lines aren’t checked. Save a file for each node, or export with the host or pod.`;
    case 'writerInferred':
      return `${where}: ${describeInferredWriter((trace.files[at.file]?.firstLine ?? 1) > 1)}`;
    case 'notText':
      return `${where} holds bytes that are no text${more}.`;
    case 'nulBytes':
      return `${where} has NUL bytes, which were skipped${more}. A power loss or copytruncate leaves them, and lines may be missing there.`;
    case 'longLine':
      return `${where} is longer than 8 MB and was skipped${more}.`;
    case 'mixed':
      return `${where} is of another format (${format === undefined ? 'unknown' : logFormatNames[format]}); such lines weren’t read.`;
    case 'clockBack':
      return `${where}: the clock steps back by ${loggedDuration(ms)}${more}. The lines keep their order${(ms ?? 0) > MAX_CLOCK_SKEW_MS ? ', but leader changes and durations around it may be wrong' : ''}.`;
    case 'clocksDiffer':
      return `${where}: a message came ${loggedDuration(ms)} before it was sent${more}. The clocks of the files differ.`;
    case 'clocksUnlike':
      return 'Some files carry dates and others don’t, so their times can’t be compared.';
    case 'tooMuch':
      return `${where}: the file has more lines than can be read; from here on it is left out.`;
  }
}
