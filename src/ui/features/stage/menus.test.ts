import { describe, expect, it, vi } from 'vitest';
import type { ClusterHandle } from '../../../session/contract/cluster.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { makeEntries, makeFrame, makeNodeFrame } from '../../../session/facts/frame.testkit.ts';
import type { RunCommand } from '../../../trace/command.ts';
import { emptyClusterSetup } from '../../../trace/run.ts';
import { appendEntries, testEnvelope } from '../../../trace/event.testkit.ts';
import { englishWords } from '../../../i18n/en/en.ts';
import type { MenuEntry } from '../../components/menuEntry.ts';
import { buildLinkMenu, buildMessageMenu, buildNodeMenu, uiLocationsByCommand } from './menus.ts';

vi.mock('../../../session/page/animationFrameLoop.ts', () => ({ runAfterNextPaint: () => undefined }));

const log = { entries: makeEntries([1, 1]), commitIndex: 2, leaderId: 'S1' };
const nodes = [
  makeNodeFrame('S1', { ...log, role: 'leader' }),
  makeNodeFrame('S2', log),
  makeNodeFrame('S3', { ...log, diskMode: 'manual' }),
  makeNodeFrame('S4', { status: 'down' }),
  makeNodeFrame('S5', { status: 'paused' }),
];

function clickAll(entries: readonly MenuEntry[]): void {
  for (const entry of entries) if (typeof entry === 'object' && 'run' in entry) entry.run();
}

const menus = {
  nodeMenu: (cluster: ClusterHandle) =>
    nodes.flatMap((node) =>
      buildNodeMenu(
        { first: cluster, setTool: () => undefined, store: { getState: () => ({ second: null }) } } as unknown as PageController,
        cluster,
        node,
        {
          words: englishWords,
          openNext: (_, entries) => clickAll(entries()),
        },
      ),
    ),
  linkMenu: (cluster: ClusterHandle) => buildLinkMenu(cluster, englishWords.stageMenus, { a: 'S1', b: 'S2' }),
  messageMenu: (cluster: ClusterHandle) => buildMessageMenu(cluster, englishWords.stageMenus, testEnvelope(appendEntries())),
};

describe('the menus of the stage', () => {
  it.each(Object.entries(menus))('%s sends every command that uiLocationsByCommand assigns to it', (name, menu) => {
    const given: string[] = [];
    const cluster = {
      store: { getState: () => ({ frame: makeFrame(nodes), setup: { cluster: emptyClusterSetup(nodes.length) } }) },
      command: ({ type }: RunCommand) => {
        given.push(type);
        return Promise.resolve(null);
      },
      select: () => undefined,
    };
    clickAll(menu(cluster as unknown as ClusterHandle));
    const wanted = Object.entries(uiLocationsByCommand).flatMap(([kind, place]) => (place === name ? [kind] : []));
    expect(wanted.length).toBeGreaterThan(0);
    expect(wanted.filter((kind) => !given.includes(kind))).toEqual([]);
  });
});
