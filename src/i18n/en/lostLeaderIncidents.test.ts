/** Compares the answers for real etcd logs with what was done, where some lines suggest another story. */
import { describe, expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { importNamedTexts, loadExcerpts, type NamedText } from '../../importers/read.testkit.ts';
import { sampleForTestTier } from '../../testing/sweep.ts';
import { lostLeaderWords as words } from './lostLeader.ts';

const recordings = new Map([...loadExcerpts('etcdIncidents.txt'), ...loadExcerpts('etcdMaintenance.txt')]);
const filesOf = (name: string) => assertDefined(recordings.get(name), name);
const explain = (files: readonly NamedText[]) => assertDefined(importNamedTexts(files).why[0], 'a report');
const causesOf = (files: readonly NamedText[]) => explain(files).changes.map(({ cause }) => cause);
const edited = (name: string, edit: (text: string, file: string) => string) =>
  filesOf(name).map(([file, text]): NamedText => [file, edit(text, file)]);

describe('a second copy of the leader that finds its port taken', () => {
  it('doesn’t end the leadership, which is transferred later', () => {
    expect(causesOf(filesOf('secondCopy'))).toEqual(['moved']);
  });

  const withOtherError = (text: string) => text.replace('address already in use', 'permission denied');
  const beforeTransfer = (text: string) => text.replaceAll(/.*T06:56:[2-5].*\n/g, '');

  it('needs no later line of the leader', () => {
    expect(causesOf(edited('secondCopy', beforeTransfer))).toEqual([]);
  });

  it('is recognised with another error only if the first process logs again', () => {
    expect(causesOf(edited('secondCopy', withOtherError))).toEqual(['moved']);
    expect(causesOf(edited('secondCopy', (text) => beforeTransfer(withOtherError(text))))).toEqual(['ended']);
  });
});

describe('a killed leader, and then two frozen followers', () => {
  it('doesn’t blame a later loss on a freeze from before that leader’s election', () => {
    expect(causesOf(filesOf('followersFrozen'))).toEqual(['ended', 'stalled', 'disturbed']);
  });

  it('summarises the selected change', () => {
    const report = explain(filesOf('followersFrozen'));
    expect(words.summary(report, report.changes[1])).toContain('n1 took over in term 5');
    expect(words.summary(report, report.changes[2])).not.toContain('n1 took over');
  });

  it('leaves out connection errors that were over before the loss', () => {
    const refusal =
      '{"level":"warn","ts":"2026-12-31T07:00:45.900Z","msg":"prober detected unhealthy status","remote-peer-id":"5e7ff58e4a0e572b","error":"connection refused"}';
    const whileFrozen = edited('followersFrozen', (text) =>
      text.replaceAll(/.*T07:01.*\n/g, '').replace(/.*00:46\.628Z.*"peer-id":"5e7f/, `${refusal}\n$&`),
    );
    const summary = words.summary(explain(whileFrozen));
    expect(summary).toContain('i/o timeout');
    expect(summary).not.toContain('connection refused');
  });
});

describe('a cluster that is frozen as a whole', () => {
  it('keeps its leader', () => {
    expect(causesOf(filesOf('frozenTogether'))).toEqual([]);
  });

  it('isn’t said to have just started', () => {
    expect(words.summary(explain(filesOf('frozenTogether').slice(1, 2)))).not.toContain('fast-forwarded');
  });

  it('has logs of unknown members if only their connection errors are left', () => {
    const files = edited('frozenTogether', (text, file) => (file.includes('n1') ? text : text.slice(text.indexOf('2026-12-31 06:54:51'))));
    expect(explain(files).coverage.unidentified).toContain('n3');
  });
});

it('counts a shutdown and restart of all members as wanted', () => {
  expect(explain(filesOf('shutDown')).changes).toMatchObject([{ cause: 'stopped', wanted: true }]);
});

it('sees a restart at level warn', () => {
  const report = explain(filesOf('warn'));
  expect(report.memberStates.map(words.absence)).toContain('n1 was down for 6 s');
  expect(words.summary(report)).not.toContain('logged no leader');
});

it('doesn’t call a candidacy on the leader’s request a timeout', () => {
  const [change] = explain(filesOf('lateTransfer')).changes;
  expect(change?.went.filter(({ kind, who }) => kind === 'missed' && who.includes('n1'))).toEqual([]);
});

it.each([/n[13]/, /n1/])('doesn’t take a transfer that arrived late for a shutdown, given the logs %s', (logs) => {
  const causes = causesOf(filesOf('lateTransfer').filter(([file]) => logs.test(file)));
  expect(causes).toEqual([expect.stringMatching(/ended|unknown/)]);
});

describe.each(sampleForTestTier(['replaced', 'forcedBeside', 'shutDown', 'lostWrites'], 1))('the answer for %s', (name) => {
  it.each(sampleForTestTier([...filesOf(name).keys()], 1))('is the same wherever log %i is rotated', (member) => {
    const files = filesOf(name);
    const expected = words.headline(explain(files));
    const [file, text] = assertDefined(files[member], 'a log');
    const lines = text.split(/(?<=\n)/);
    for (let at = 1; at < lines.length; at += 1) {
      const rotated = files.toSpliced(member, 1, [file, lines.slice(at).join('')], [`${file}.1`, lines.slice(0, at).join('')]);
      expect(words.headline(explain(rotated)), `after line ${at}`).toBe(expected);
    }
  });
});
