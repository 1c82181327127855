/** Describes the log of a MongoDB replica set. The primary is the leader, and a dry run is a pre-vote. */
import { asObject, parseJsonObject } from '../jsonFields.ts';
import { isFailedStart } from '../why/failedStarts.ts';
import { NO_CONFIGURATION, parsersById, textPatterns } from './mongodbMessages.ts';
import { matchLine, msBetween, START_WITHOUT_DATA, type SystemDefinition, type SystemLogLine } from './systemDefinition.ts';
import { reactionTimes } from './systemProfile.ts';

/** The time, severity, component and thread of a line before version 4.4. */
const TEXT_PREFIX = /^(?:\S+ )?[IWEFD]\d? +(?:REPL|REPL_HB|ELECTION|CONTROL|COMMAND) +\[[^\]]+\] +/;

/** Two heartbeat intervals, and a margin. */
const CORRECTION_MS = 5000;

/**
 * A replaced primary that comes back still answers one heartbeat as primary. This treats that as mere contact, if the writer is the
 * primary itself or the next heartbeat corrects it.
 */
function dropReplacedPrimaries(lines: readonly SystemLogLine[]): void {
  const claims = new Map<string | undefined, SystemLogLine>();
  let win: SystemLogLine | undefined;
  for (const line of lines) {
    const { kind, state: { role, leader } = {}, evidence } = line.facts;
    if (kind === 'start' || role !== undefined || evidence?.kind === 'laterAnswer') win = role === 'leader' ? line : undefined;
    // A claim right after the win is kept, because it reveals a log that interleaves several nodes.
    const isPrimary = win !== undefined && msBetween(win, line) > CORRECTION_MS;
    if (typeof leader === 'string' && isPrimary) line.facts = { evidence: { kind: 'linkUp', peer: leader } };
    else if (typeof leader === 'string') claims.set(leader, line);
    const claim = evidence?.kind === 'linkUp' ? claims.get(evidence.peer) : undefined;
    if (claim !== undefined && msBetween(claim, line) < CORRECTION_MS) claim.facts = line.facts;
  }
}

/** `force: true` adds at least this to the version that the client asked for. */
const FORCED_VERSION_STEP = 10_000;

/** Marks the forced changes of voters, and the starts of a member that has lost its data. */
function markRecoveries(lines: readonly SystemLogLine[]): void {
  let request: SystemLogLine | undefined;
  let restart: SystemLogLine | undefined;
  let voters: string | undefined;
  let wasMember = false;
  for (const line of lines) {
    const { kind, configVersion } = line.facts;
    if (kind === 'start') restart = wasMember ? line : undefined;
    if (line.facts === NO_CONFIGURATION && restart !== undefined) restart.facts = START_WITHOUT_DATA;
    wasMember ||= kind === 'members' || kind === 'leader' || kind === 'role';
    if (configVersion === undefined) continue;
    if (
      kind === 'members' &&
      line.facts.state?.voters?.join() !== voters &&
      request !== undefined &&
      configVersion - (request.facts.configVersion ?? Infinity) >= FORCED_VERSION_STEP &&
      msBetween(request, line) < CORRECTION_MS
    )
      request.facts = { kind: 'note', evidence: { kind: 'forcedMembers' } };
    voters = line.facts.state?.voters?.join() ?? voters;
    request = kind === 'members' ? undefined : line;
  }
}

/** A process that fails to start goes through the steps of an orderly shutdown. */
function dropShutdownsOfFailedStarts(lines: readonly SystemLogLine[]): void {
  lines.forEach((line, i) => {
    if (line.facts.evidence?.detail === 'reasonUnknown' && isFailedStart(lines[i - 1]?.facts.evidence)) line.facts = {};
  });
}

export const mongodb: SystemDefinition = {
  id: 'mongodb',
  name: 'MongoDB',
  profile: {
    product: 'mongodb',
    electionTimeoutMs: 10_000,
    reactions: reactionTimes(1.2, 1.5),
    noticesClose: 'onNextRequest',
    followerNamesLeader: 'sometimes',
    logsSparsely: true,
    hasObservers: true,
    commonFilter: /REPL|ELECTION|primary/i,
  },
  // A node's own terms are logged only before they are on disk, so a crash can undo them.
  checks: ['electionSafety', 'oneVote'],
  signature: new RegExp(String.raw`^\{"t": ?\{"\$date": ?"[^"]+"\}, ?"s": ?"\w+", *"c": ?"|${TEXT_PREFIX.source}`),
  lineStart: /\{"t":\{"\$date"|\d{4}-\d\d-\d\dT[\d:.]{12}(?:Z|[+-]\d{4}) [IWEFD]\d? +[A-Z_-]+ +\[/,
  startupPattern: /"ctx":"main"| \[main\] /,
  reviseLog(lines) {
    dropReplacedPrimaries(lines);
    markRecoveries(lines);
    dropShutdownsOfFailedStarts(lines);
  },
  parse(text) {
    const prefix = TEXT_PREFIX.exec(text);
    if (prefix !== null) return matchLine(textPatterns, text.slice(prefix[0].length));
    // Looking at the id first saves parsing the many lines about connections and queries.
    const parser = parsersById[Number(/"id": ?(\d+),/.exec(text)?.[1])];
    if (parser === undefined) return null;
    const record = parseJsonObject(text);
    return record === null ? 'malformed' : parser(asObject(record['attr']) ?? {});
  },
};
