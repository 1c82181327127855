import { expect, it } from 'vitest';
import { plainText } from '../text.ts';
import { keyValuePanelWords } from './sidePanelWords.ts';

it('the key-value panel’s summary says whether nodes agree, lag or have diverged', () => {
  const said = (fact: Parameters<typeof keyValuePanelWords.summary>[0]) => plainText(keyValuePanelWords.summary(fact));
  expect(said({ kind: 'behind', nodes: ['S3', 'S4'] })).toMatchInlineSnapshot(`"S3 and S4 are behind"`);
  expect(said({ kind: 'wrong', nodes: ['S2', 'S3'] })).toMatchInlineSnapshot(
    `"S2 and S3 applied as many entries, but their data differs: State Machine Safety is broken"`,
  );
  expect(said({ kind: 'agree', all: true })).toMatchInlineSnapshot(`"same on all nodes"`);
  expect(said({ kind: 'agree', all: false })).toMatchInlineSnapshot(`"same on nodes that are up"`);
  expect(said({ kind: 'nothing' })).toBe('');
});

it('the key-value panel’s footer says whether a node is behind, restored, down or diverged', () => {
  const column = { down: false, wrong: false, behind: 0 };
  expect(keyValuePanelWords.foot(column, null)).toBe('');
  expect(keyValuePanelWords.foot({ ...column, behind: 3 }, null)).toBe('3 behind');
  expect(keyValuePanelWords.foot({ ...column, behind: 3 }, 12)).toBe('restored ≤12, 3 behind');
  expect(keyValuePanelWords.foot({ ...column, down: true }, 12)).toBe('memory lost');
  expect(keyValuePanelWords.foot({ ...column, wrong: true }, 12)).toBe('differs');
});
