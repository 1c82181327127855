import { expect, it } from 'vitest';
import { plain } from '../text.ts';
import { dict } from './sideWords.ts';

it('says over the dicts who is behind, or that something is wrong', () => {
  const said = (fact: Parameters<typeof dict.summary>[0]) => plain(dict.summary(fact));
  expect(said({ kind: 'behind', nodes: ['S3', 'S4'] })).toBe('S3 and S4 are behind');
  expect(said({ kind: 'wrong', nodes: ['S2', 'S3'] })).toBe(
    'S2 and S3 applied as many entries, but their data differs: State Machine Safety is broken',
  );
  expect(said({ kind: 'agree', all: true })).toBe('all nodes agree');
  expect(said({ kind: 'agree', all: false })).toBe('all running nodes agree');
  expect(said({ kind: 'nothing' })).toBe('');
});

it('says under a dict how it stands', () => {
  const column = { down: false, wrong: false, behind: 0 };
  expect(dict.foot(column, null)).toBe('');
  expect(dict.foot({ ...column, behind: 3 }, null)).toBe('3 behind');
  expect(dict.foot({ ...column, behind: 3 }, 12)).toBe('restored ≤12, 3 behind');
  expect(dict.foot({ ...column, down: true }, 12)).toBe('memory lost');
  expect(dict.foot({ ...column, wrong: true }, 12)).toBe('differs');
});
