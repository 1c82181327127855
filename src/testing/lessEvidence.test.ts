// Checks the diagnosis of leader loss on recorded logs of real clusters, each with one known fault, both complete and reduced.
// The etcd-faults recordings are of etcd 3.4.23 with PreVote, three members on loopback.
import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { decode, loadExcerpts, type NamedText, importNamedTexts, sampleBytes } from '../importers/read.testkit.ts';
import type { LeaderLossCause } from '../importers/why/leaderReport.ts';
import {
  findLeaderReportContradictions,
  findFalseDiagnosisClaims,
  findOverstatedOutages,
  findUnderstatedOutages,
  type ActuallyInjectedFault,
  nonEmptySubsets,
  generateFilteredLogSubsets,
} from './lessEvidence.ts';
import { sampleForTestTier } from './sweep.ts';

const namesIn = (folder: string): string[] => readdirSync(new URL(`../importers/samples/${folder}`, import.meta.url)).toSorted();
const filesOf = (folder: string): NamedText[] => namesIn(folder).map((name) => [name, decode(sampleBytes(`${folder}/${name}`), 'utf-8')]);

const STOP: readonly LeaderLossCause[] = ['stopped', 'moved', 'ended'];

/** The folder, the answer for its whole logs (`?`: not certain), and the causes that are true of it. */
const recordings: readonly (readonly [string, string, readonly LeaderLossCause[]])[] = [
  ['etcd-faults/killed', 'ended', ['ended']],
  ['etcd-faults/stopped', 'stopped', STOP],
  ['etcd-faults/frozen', 'stalled', ['stalled']],
  ['etcd-faults/moved', 'moved', ['moved']],
  ['etcd-faults/cut-off', 'network', ['network']],
  ['etcd-faults/follower-frozen', '', ['stalled']],
  ['etcd-faults/follower-cut-off', '', ['network']],
  ['etcd-faults/all-stopped', 'stopped', STOP],
  ['etcd-faults/killed-then-frozen', 'ended network?', ['ended', 'stalled']],
  ['incidents/etcd-killed', 'ended', ['ended']],
  ['incidents/etcd-stopped', 'stopped', STOP],
  ['incidents/etcd-paused', 'stalled?', ['stalled']],
  ['incidents/etcd-paused-long', 'stalled', ['stalled']],
  ['incidents/etcd-moved', 'moved', ['moved']],
  ['incidents/etcd-cut-off', 'network', ['network']],
  ['incidents/etcd-filled', '', []],
  ['incidents/etcd-hiccups', '', ['stalled']],
  ['incidents/consul-paused', 'stalled', ['stalled']],
  ['incidents/consul-follower-paused', 'disturbed', ['disturbed', 'stalled']],
  ['incidents/consul-two-killed', 'ended', ['ended']],
  ['incidents/consul-two-servers', 'ended', ['ended']],
  ['incidents/etcd-upgrade', 'stopped', STOP],
];

describe.each(recordings)('%s', (folder, expected, causes) => {
  const files = filesOf(folder);
  const changesOf = (given: readonly NamedText[]) => importNamedTexts(given).why.flatMap(({ changes }) => changes);

  it(`says ${expected || 'that no line shows a change'} of the whole logs, in any order`, () => {
    for (const given of [files, files.toReversed()])
      expect(
        changesOf(given)
          .map(({ cause, certain }) => (certain ? cause : `${cause}?`))
          .join(' '),
      ).toBe(expected);
  });

  it('makes no false claim when logs are missing, filtered or truncated', { timeout: 120_000 }, () => {
    const changes = changesOf(files);
    const truth: ActuallyInjectedFault = {
      causes,
      leaderlessMs: changes.reduce((sum, { withoutLeaderMs }) => sum + (withoutLeaderMs?.[1] ?? 0), 0),
      isWanted: causes.includes('moved'),
      isLeaderKilled: changes.length > 0 && changes.every(({ cause, who, from }) => cause === 'ended' && who.includes(from ?? '')),
      endsWithLeader: changes.at(-1)?.to !== null,
      keepsLeader: changes.length === 0,
    };
    expect(
      sampleForTestTier(generateFilteredLogSubsets(files), 3).flatMap((reduced) => findFalseDiagnosisClaims(reduced, truth, changes)),
    ).toEqual([]);
  });
});

const others = [
  ...['etcd-text', 'etcd-zap', 'hashicorp'].map((folder) => [folder, filesOf(folder)] as const),
  ...loadExcerpts('partial.txt'),
  ...loadExcerpts(),
].filter(([, files]) => files.length > 1);

it.each(sampleForTestTier(others, 4))('leaderless time from a subset of the logs of %s is consistent with all logs', (_, files) => {
  const whole = importNamedTexts(files).why.flatMap(({ changes }) => changes);
  const found = nonEmptySubsets(files).flatMap((chosen) =>
    importNamedTexts(chosen)
      .why.flatMap((report) => findLeaderReportContradictions(report, whole))
      .map((claim) => `${chosen.map(([name]) => name).join(' ')}: ${claim}`),
  );
  expect(found).toEqual([]);
});

const everyRecording = [
  ...['etcd-faults', 'incidents', 'systems']
    .flatMap((parent) => namesIn(parent).flatMap((name) => (name.endsWith('.md') ? [] : `${parent}/${name}`)))
    .concat('etcd-text', 'etcd-zap', 'hashicorp')
    .map((folder) => [folder, filesOf(folder)] as const),
  // The files in otherLoggers.txt aren't of one cluster.
  ...namesIn('').flatMap((name) => (name.endsWith('.txt') && name !== 'otherLoggers.txt' ? [...loadExcerpts(name)] : [])),
]
  .map(([name, files]) => [name, files.filter(([file]) => !/faults\.\w+$/.test(file))] as const)
  .filter(([, files]) => files.length > 1);

it.each(sampleForTestTier(everyRecording, ([name]) => /^partition-|khepri/.test(name)))(
  'no subset of %s overstates or understates an outage',
  (_, files) => {
    const whole = importNamedTexts(files).why;
    const found = nonEmptySubsets(files)
      .slice(0, -1)
      .flatMap((chosen) =>
        importNamedTexts(chosen).why.flatMap((report) => {
          const own = whole.filter(({ cluster }) => cluster === report.cluster);
          const compared = own.length > 0 ? own : whole;
          // The report on all logs lists no outage before the second leader of a term.
          const rivalTerms = compared.flatMap(({ twoLeaders }) => twoLeaders.map(({ term }) => term));
          const changes = report.changes.filter(({ term }) => !rivalTerms.some((each) => each === term));
          const known = compared.flatMap((each) => each.changes);
          return [findOverstatedOutages, findUnderstatedOutages]
            .flatMap((find) => find({ ...report, changes }, known))
            .map((claim) => `${chosen.map(([name]) => name).join(' ')}: ${claim}`);
        }),
      );
    expect(found).toEqual([]);
  },
);
