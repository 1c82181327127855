// The row of buttons below the stage that acts on the selected node or message.

import { Ellipsis } from 'lucide-react';
import { useContext, useRef, useState } from 'react';
import { findNode } from '../../../session/facts/clusterFacts.ts';
import { Button } from '../../components/Button.tsx';
import { IconMenu } from '../../components/Controls.tsx';
import { ForbiddenCommandsContext } from '../../components/forbiddenCommands.ts';
import { ContextMenu } from '../../components/Menu.tsx';
import type { MenuEntry } from '../../components/menuEntry.ts';
import { type NodeMenuContext, buildMessageMenu, buildNodeMenu, type StageMenu } from '../../features/stage/menus.ts';
import { useAllWords } from '../../state/language.tsx';
import { useCluster, useClusterState, usePage } from '../../state/PageProvider.tsx';
import { useIsTimed } from '../../state/useIsTimed.ts';
import { askWhy } from '../../state/uiStore.ts';
import { pickQuickActions } from './quickActions.ts';
import styles from './StageControls.module.css';

/** Renders the menu of the selected node or message as a row of buttons, so that a task's goals stay visible while the user acts. */
export function SelectionActions() {
  const page = usePage();
  const cluster = useCluster();
  const words = useAllWords();
  const { acts } = words.frame;
  const row = useRef<HTMLDivElement>(null);
  const [next, setNext] = useState<StageMenu | null>(null);
  const isManual = !useIsTimed();
  const selection = useClusterState((state) => state.selection);
  const node = useClusterState(({ frame }) => (selection?.kind === 'node' ? findNode(frame, selection.node) : null)) ?? null;
  const message = useClusterState(({ frame }) =>
    frame.inFlight.find(({ id }) => selection?.kind === 'message' && id === selection.message),
  );
  const tools: NodeMenuContext = {
    words,
    openNext: (label, entries) => setNext({ at: row.current?.getBoundingClientRect() ?? { x: 0, y: 0 }, label, entries }),
  };
  const entries = (): MenuEntry[] =>
    node !== null
      ? buildNodeMenu(page, cluster, node, tools)
      : message === undefined
        ? []
        : buildMessageMenu(cluster, words.stageMenus, message);
  const shown = pickQuickActions(entries(), words.stageMenus.menu, useContext(ForbiddenCommandsContext)?.types ?? []);
  const isChosen = node !== null || message !== undefined;
  return (
    <div ref={row} className={styles.acts} role="group" aria-label={acts.label}>
      {isChosen ? <strong>{node?.id ?? acts.message}</strong> : <p className="clip">{isManual ? acts.chooseManually : acts.choose}</p>}
      {shown.map(({ label, run, gives, disabledReason = null }, i) => (
        <Button
          key={i}
          aria-label={node === null ? undefined : acts.onNode(label, node.id)}
          gives={gives}
          disabledReason={disabledReason}
          onClick={run}
        >
          {label}
        </Button>
      ))}
      {isChosen && <IconMenu label={acts.more} icon={<Ellipsis size={16} />} entries={entries} />}
      {selection !== null && (
        <Button look="quiet" onClick={() => askWhy(cluster)}>
          {acts.why}
        </Button>
      )}
      {next !== null && <ContextMenu {...next} onClose={() => setNext(null)} />}
    </div>
  );
}
