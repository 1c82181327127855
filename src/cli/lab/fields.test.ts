import { expect, it } from 'vitest';
import { chooseFields, type StructField } from './fields.ts';

const int = (path: string, more: Partial<StructField> = {}): StructField => ({ path, kind: 'int', ...more });
const entry = [int('Index'), int('Term'), { path: 'Command', kind: 'interface' } as const];

const USUAL: readonly StructField[] = [
  { path: 'applyMu', kind: 'lock', uses: 2 },
  { path: 'mu', kind: 'lock', uses: 40 },
  ...['me', 'dead', 'lastIncludedTerm', 'lastApplied', 'voteCount', 'currentTerm', 'votedFor', 'state', 'commitIndex'].map((name) =>
    int(name),
  ),
  int('pending.SnapshotIndex'),
  int('lastIncludedIndex'),
  { path: 'nextIndex', kind: 'ints' },
  { path: 'log', kind: 'entries', entry },
];

it('picks the fields with the Raft paper’s names over similarly named ones', () => {
  expect(chooseFields(USUAL, [])).toEqual({
    term: 'currentTerm',
    vote: 'votedFor',
    role: 'state',
    log: 'log',
    commit: 'commitIndex',
    snapshot: 'lastIncludedIndex',
    lock: 'mu',
    entryTerm: 'Term',
    entryIndex: 'Index',
    entryCommand: 'Command',
  });
});

it('identifies unusually named fields by their assignments, and skips unused fields', () => {
  const fields = [
    int('currentTerm', { uses: 0 }),
    int('disk.era', { sources: ['args', 'Term'], inGetState: true }),
    int('disk.choice', { sources: ['args', 'CandidateId'] }),
    int('job', { sources: ['Follower', 'Leader'] }),
    { path: 'logTerms', kind: 'ints' } as const,
  ];
  expect(chooseFields(fields, [])).toEqual({ term: 'disk.era', vote: 'disk.choice', role: 'job', log: 'logTerms' });
});

it('accepts NAME=FIELD overrides, and rejects unknown or unsuitable fields', () => {
  const paths = chooseFields(USUAL, ['commit=rf.lastApplied', 'snapshot=none']);
  expect([paths.commit, paths.snapshot]).toEqual(['lastApplied', undefined]);
  expect(() => chooseFields(USUAL, ['term=curentTerm'])).toThrow('did you mean "currentTerm"');
  expect(() => chooseFields(USUAL, ['lock=me'])).toThrow('It can be: applyMu, mu, none.');
  for (const text of ['term', 'epoch=me']) expect(() => chooseFields(USUAL, [text])).toThrow('takes NAME=FIELD');
});

it('prefers a field to its working copy', () => {
  const copies = [
    int('votedForTemp', { uses: 30, sources: ['CandidateId'] }),
    { path: 'tmp_log', kind: 'entries', entry, uses: 30 } as const,
  ];
  expect(chooseFields([...copies, ...USUAL], [])).toMatchObject({ vote: 'votedFor', log: 'log' });
  expect(chooseFields(copies, [])).toMatchObject({ vote: 'votedForTemp', log: 'tmp_log' });
});

it.for(['logTermsSeen', 'logEntryTerms', 'termsOfEntries'])('takes the slice of terms %s as the log', (path) => {
  expect(
    chooseFields(
      [
        { path: 'peerTerms', kind: 'ints' },
        { path, kind: 'ints' },
      ],
      [],
    ),
  ).toEqual({ log: path });
});
