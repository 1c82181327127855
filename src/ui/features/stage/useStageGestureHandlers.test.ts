import { expect, it } from 'vitest';
import { allLinks } from '../../viz/cutLines.ts';
import { layoutStage } from '../../viz/ring.ts';
import { buildLinkCutCommands } from './useStageGestureHandlers.ts';

const links = allLinks(layoutStage(520, 520, ['S1', 'S2', 'S3']));
const both = (a: string, b: string) => [
  { from: a, to: b },
  { from: b, to: a },
];

it('a cut line cuts each crossed link in both directions, unless it is already fully cut', () => {
  const cut = new Map([
    ['S1-S2', 'both'],
    ['S1-S3', 'ab'],
  ] as const);
  expect(buildLinkCutCommands(links, cut, ['S1-S2', 'S1-S3'], [])).toEqual([{ type: 'cut', links: both('S1', 'S3') }]);
  expect(buildLinkCutCommands(links, cut, [], [])).toEqual([]);
});

it('moving a cut line heals the links it leaves, and doesn’t cut a healed link again', () => {
  const cut = new Map([['S1-S2', 'both']] as const);
  const commands = buildLinkCutCommands(links, cut, ['S1-S3', 'S2-S3'], ['S1-S2', 'S1-S3']);
  expect(commands).toEqual([
    { type: 'cut', links: both('S2', 'S3') },
    { type: 'heal', links: both('S1', 'S2') },
  ]);
});
