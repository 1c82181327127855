import { expect, it } from 'vitest';
import { makeFrame } from '../../../session/facts/frame.testkit.ts';
import type { RunCommand } from '../../../trace/command.ts';
import { englishWords } from '../../../i18n/en/en.ts';
import type { StageMenu } from './menus.ts';
import type { StagePointerTarget } from './stageGestures.ts';
import { openStageContextMenu } from './targetMenu.ts';

it.each([
  [{ kind: 'client', client: 'c1' }, 'stopClient'],
  [{ kind: 'handle', line: 0 }, 'heal'],
])('the menu of %j declares the command that it sends, so that homework can forbid it', (target, type) => {
  const sent: string[] = [];
  const menus: StageMenu[] = [];
  const context = {
    cluster: { store: { getState: () => ({ frame: makeFrame([]) }) }, command: (command: RunCommand) => sent.push(command.type) },
    words: englishWords,
    scene: { cuts: { picture: { lines: [] }, links: [] }, openMenu: (menu: StageMenu) => menus.push(menu) },
  } as unknown as Parameters<typeof openStageContextMenu>[0];
  openStageContextMenu(context, target as StagePointerTarget, { x: 0, y: 0 });
  for (const entry of menus.flatMap(({ entries }) => entries())) if (entry !== 'separator' && entry.gives === type) entry.run();
  expect(sent).toEqual([type]);
});
