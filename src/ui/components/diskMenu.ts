/** Builds the entries of the menu for a node's disk, for the stage, the inspector, the command palette and the recorder. */
import type { CoreUiWords } from '../../i18n/catalogue.ts';
import type { ClusterHandle } from '../../session/contract/cluster.ts';
import type { NodeFrame } from '../../session/contract/frame.ts';
import type { RunCommand } from '../../trace/command.ts';
import { isDiskRewrite } from '../../trace/diskCommand.ts';
import type { MenuEntry } from './menuEntry.ts';

export function buildDiskMenu(
  cluster: ClusterHandle,
  { id: node, status, diskMode }: NodeFrame,
  words: CoreUiWords['stageMenus']['menu']['disk'],
): MenuEntry[] {
  const entry = (label: string, command: RunCommand): MenuEntry => ({
    label,
    gives: command.type,
    run: () => void cluster.command(command),
    ...(isDiskRewrite(command) && { bad: true, disabledReason: status === 'down' ? null : words.crashFirst }),
  });
  // Only a wipe includes the crash. The other changes can be refused, which would leave the node down for nothing.
  const crashAndWipe = (): void => {
    for (const type of ['crash', 'wipe'] as const) void cluster.command({ type, node });
  };
  const backup = `${node}.bak`;
  const isFull = diskMode === 'full';
  const isHeld = diskMode === 'manual';
  return [
    entry(isFull ? words.free : words.fill, { type: 'nodeDisk', node, mode: isFull ? 'timed' : 'full' }),
    entry(isHeld ? words.release : words.hold, { type: 'nodeDisk', node, mode: isHeld ? 'timed' : 'manual' }),
    ...(isHeld ? [entry(words.complete, { type: 'write', node }), entry(words.fail, { type: 'write', node, fails: true })] : []),
    entry(words.backUp, { type: 'keepDisk', node, as: backup }),
    'separator',
    entry(words.restore, { type: 'restoreDisk', node, from: backup }),
    entry(words.loseWrite, { type: 'loseWrites', node, last: 1 }),
    status === 'down'
      ? entry(words.wipe, { type: 'wipe', node })
      : { label: words.wipe, detail: words.alsoCrashes, gives: 'wipe', bad: true, run: crashAndWipe },
    entry(words.replace, { type: 'replace', node }),
    entry(words.recover, { type: 'recover', node, voters: [node], learners: [] }),
  ];
}
