// Checks the readers against logs of real clusters, whose faults are known. src/importers/samples/systems/README.md describes them.
import { describe, expect, it } from 'vitest';
import { checkResults, decode, importNamedTexts, type NamedText, sampleBytes } from '../importers/read.testkit.ts';
import { findLeaderReportContradictions, generateFilteredLogSubsets } from './lessEvidence.ts';
import { findUnfoundedClaims, parseRecordedFaults } from './recordedFaults.testkit.ts';
import { sampleForTestTier } from './sweep.ts';

const timeOf = (line: string): string => /\d\d:\d\d:\d\d\.\d+/.exec(line)?.[0] ?? '';

/** Lists the cause of each change in the first cluster. `?` marks one that isn't certain, and `/` causes that fit equally. */
function causesIn(files: readonly NamedText[]): string {
  const changes = importNamedTexts(files).why[0]?.changes ?? [];
  return changes
    .map(({ cause, certain, isTie, rivals = [] }) => (isTie === true ? [cause, ...rivals].join('/') : certain ? cause : `${cause}?`))
    .join(' ');
}

describe.each([
  ['mongodb', 'ended stopped stalled? moved ended', ['electionSafety', 'oneVote']],
  ['mongodb4', 'ended stopped stalled? moved moved ended', ['electionSafety', 'oneVote']],
  ['nats', 'ended stopped stalled? ended? unknown?', []],
  ['nuraft', 'ended stopped? stalled? moved? ended', ['electionSafety', 'oneVote', 'monotoneTerm']],
  ['rabbitmq3', 'ended? stopped network/stalled', ['electionSafety', 'oneVote']],
  ['rabbitmq4', 'ended? stopped network/stalled', ['electionSafety', 'oneVote']],
])('%s', (folder, causes, checks) => {
  const read = (name: string): string => decode(sampleBytes(`systems/${folder}/${name}`), 'utf-8');
  const files = ['n1.log', 'n2.log', 'n3.log'].map((name): NamedText => [name, read(name)]);
  const faults = parseRecordedFaults(read('faults.txt'));
  const joined: NamedText = ['all.log', files.map(([, text]) => text).join('')];

  it('explains each change from the whole logs, however they are combined', () => {
    const prefixed: NamedText = ['all.log', files.map(([name, text]) => text.replaceAll(/.+/g, `${name.slice(0, 2)}  | $&`)).join('')];
    for (const given of [files, files.toReversed(), [prefixed], [joined]]) expect(causesIn(given)).toBe(causes);
    const trace = importNamedTexts(files);
    expect([trace.warnings, Object.keys(checkResults(trace))]).toEqual([[], checks]);
  });

  it('warns if lines are interleaved without node names', () => {
    const lines = joined[1].split(/(?<=\n)/).sort((a, b) => timeOf(a).localeCompare(timeOf(b)));
    for (const kept of [lines, lines.slice(lines.length / 4)]) {
      const interleaved: NamedText[] = [['all.log', kept.join('')]];
      expect(importNamedTexts(interleaved).warnings.map(({ kind }) => kind)).toContain('writerUnknown');
      expect(findUnfoundedClaims({ how: 'sort', files: interleaved }, faults)).toEqual([]);
    }
  });

  it('makes no false claim when logs are missing, filtered or truncated', { timeout: 120_000 }, () => {
    const whole = importNamedTexts(files).why[0]?.changes ?? [];
    const claims = sampleForTestTier(generateFilteredLogSubsets(files), 6).flatMap((reduced) => {
      const trace = importNamedTexts(reduced.files);
      const { why, clusters } = trace;
      const reports = why.filter(({ cluster }) => clusters[cluster]?.title?.startsWith('stream') !== true);
      return [
        ...findUnfoundedClaims(reduced, faults, trace),
        ...reports.flatMap((report) => findLeaderReportContradictions(report, whole)).map((claim) => `${reduced.how}: ${claim}`),
      ];
    });
    expect(claims).toEqual([]);
  });
});
