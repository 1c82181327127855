// Checks that a full trace contains everything an outside checker needs, and that the independent checker agrees with the simulator.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { BugName } from '../../bugs/zoo.ts';
import { libraryScenarios } from '../../scenarios/library.ts';
import { knownBugScenarios } from '../../scenarios/scenarioZoo.ts';
import { onlyInFullTier, sampleForTestTier, chooseByTestTier } from '../sweep.ts';
import { checkTrace } from './checkTrace.ts';
import type { TraceFileLine } from './format.ts';
import { randomTrace, scenarioTrace } from './traces.testkit.ts';

describe('the traces of the library', () => {
  const lostEntry = ['leadersAreComplete', 'committedIsForEver', 'stateIsReplayed'];
  const failingChecks: Readonly<Record<string, readonly string[]>> = {
    'replace-node-wiped': lostEntry,
    'restore-backup-stale': lostEntry,
    'full-disk-deleted': lostEntry,
    // The last check finds a log's entries by index and term, which two entries share here.
    'lost-quorum-split': ['logsMatch', 'committedIsForEver', 'latestConfigInForce'],
  };
  const safe = libraryScenarios.filter(({ id }) => !(id in failingChecks));
  it.each(sampleForTestTier(safe, 4))('$id passes the trace checks', ({ text: document }) => {
    const text = scenarioTrace(document);
    expect(text.split('\n').length).toBeGreaterThan(10);
    expect(checkTrace(text)).toEqual([]);
  });

  it.each(
    sampleForTestTier(
      libraryScenarios.filter(({ id }) => id in failingChecks),
      1,
    ),
  )('$id fails the expected checks, first at the same event as in the simulator', ({ id, text: document }) => {
    const text = scenarioTrace(document);
    const problems = checkTrace(text);
    expect(new Set(problems.map(({ check }) => check))).toEqual(new Set(failingChecks[id]));
    expect(problems[0]?.event).toBe(text.split('\n').findIndex((line) => line.includes('"violations":[{')));
  });

  it.each([{ wipe: 'S3' }, { loseWrites: { node: 'S3', last: 1 } }, { restoreDisk: { node: 'S3', from: 'a' } }])(
    '%o passes, but fails if the trace names a different command',
    (step) => {
      const steps = [{ keepDisk: { node: 'S2', as: 'a' } }, { campaign: 'S1' }, { settle: true }, { crash: 'S3' }, step, { restart: 'S3' }];
      const text = scenarioTrace(
        JSON.stringify({ version: 1, cluster: { nodes: ['S1', 'S2', 'S3'] }, network: { mode: 'manual' }, steps }),
      );
      expect(checkTrace(text)).toEqual([]);
      expect(checkTrace(text.replace(`"type":"${Object.keys(step).join()}"`, '"type":"recover"'))[0]?.check).toBe('disksChangeByWrites');
    },
  );
});

describe('the traces of random runs', () => {
  it.each(Array.from({ length: chooseByTestTier(1, 10) }, (_, i) => i + 1))('seed %i passes the trace checks', (seed) => {
    const text = randomTrace({ seed, events: 400 });
    expect(checkTrace(text)).toEqual([]);
  });

  onlyInFullTier(it)('cover the event kinds, message types, roles and fault commands', () => {
    const lines = Array.from({ length: 24 }, (_, i) => randomTrace({ seed: i + 1, events: 500 }).split('\n')).flat();
    const events = lines.map((line) => JSON.parse(line) as TraceFileLine);
    const kinds = new Set(events.map(({ kind }) => kind));
    expect([...kinds].sort()).toEqual(['client', 'command', 'deliver', 'disk', 'inbox', 'lost', 'start', 'timer']);
    const messages = new Set(events.flatMap(({ consumed, message }) => (consumed === null ? [] : String(message?.message.type))));
    expect([...messages].sort()).toEqual([
      'AppendEntries',
      'AppendEntriesReply',
      'InstallSnapshot',
      'InstallSnapshotReply',
      'PreVote',
      'PreVoteReply',
      'RequestVote',
      'RequestVoteReply',
      'TimeoutNow',
    ]);
    const commands = new Set(events.map(({ command }) => command?.type));
    for (const type of ['crash', 'restart', 'pause', 'resume', 'drop', 'duplicate', 'delay', 'hold', 'partition', 'change', 'addNode']) {
      expect(commands, type).toContain(type);
    }
    const roles = new Set(events.flatMap(({ nodes }) => Object.values(nodes).map(({ role }) => role)));
    expect([...roles].sort()).toEqual(['candidate', 'follower', 'leader', 'learner', 'preCandidate']);
  });
});

describe('checkTrace throws a format error for', () => {
  const whole = randomTrace({ seed: 1, events: 20 });
  const [, second = ''] = whole.split('\n');
  it.each([
    ['another format', whole.replace('"format":2', '"format":1'), 'This trace has format 1, and this checker reads format 2.'],
    ['a later format without states', '{"id":1,"kind":"timer","format":3}', 'This trace has format 3'],
    ['events alone', second, 'This isn’t a full trace. Write one with --trace FILE --full.'],
    ['other JSON', 'null', 'This isn’t a full trace.'],
    ['text', `${whole}\nend`, 'Line 22 of this trace isn’t JSON.'],
    ['nothing', '\n', 'There is no line in this trace.'],
  ])('%s', (_name, text, sentence) => {
    expect(() => checkTrace(text)).toThrow(sentence);
  });
});

it('the trace checker imports nothing from the rest of the project', () => {
  const files = readdirSync(import.meta.dirname).filter((file) => !/test/i.test(file));
  expect(files).toContain('messages.ts');
  for (const file of files) {
    const imported = [...readFileSync(join(import.meta.dirname, file), 'utf8').matchAll(/from '(.*)';/g)].map(([, path]) => path);
    expect(
      imported.filter((path) => !/^(\.\/|node:)/.test(path ?? '')),
      file,
    ).toEqual([]);
  }
});

describe('the trace of a known bug’s scenario', () => {
  const bugs: [bug: BugName, check: string][] = [
    ['commits-old-term', 'commitsByQuorum'],
    ['forgets-its-vote', 'persistsBeforeSending'],
    ['writes-term-and-vote-apart', 'oneVotePerTerm'],
    ['clears-its-vote', 'oneVotePerTerm'],
    ['votes-blindly', 'votesForUpToDateLogs'],
    ['truncates-always', 'followersCutConflictsOnly'],
    ['keeps-conflicts', 'logsMatch'],
    ['commits-own-last-index', 'followersCommitWhatIsProven'],
    ['believes-every-ack', 'matchIsHeld'],
    ['changes-members-too-early', 'changesAreSafe'],
    ['keeps-tail-after-snapshot', 'logsMatch'],
    ['returns-with-empty-disk', 'disksChangeByWrites'],
    ['takes-compacted-for-conflict', 'followersCutConflictsOnly'],
    ['no-deduplication', 'stateIsReplayed'],
    ['counts-stale-votes', 'oneVotePerTerm'],
    ['half-is-enough', 'oneLeaderPerTerm'],
  ];
  const textOf = (bug: BugName): string => knownBugScenarios.find(({ id }) => id === bug)?.text ?? '';

  it.each(sampleForTestTier(bugs, 4))('with %s fails the check %s', (bug, check) => {
    expect(checkTrace(scenarioTrace(textOf(bug))).map((complaint) => complaint.check)).toContain(check);
  });

  it.each(sampleForTestTier(bugs, 4))('without %s passes all checks', (bug) => {
    const document = JSON.parse(textOf(bug)) as { cluster: object };
    // The ending is removed because its suggestions refer to the bug.
    const without = { ...document, ending: undefined, cluster: { ...document.cluster, bugs: [] } };
    expect(checkTrace(scenarioTrace(JSON.stringify(without)))).toEqual([]);
  });
});
