import { PanelBottom, X } from 'lucide-react';
import { useState } from 'react';
import { grains } from '../../../trace/grain.ts';
import { Button } from '../../components/Button.tsx';
import { IconButton } from '../../components/IconButton.tsx';
import { BranchMenu } from '../../features/transport/BranchMenu.tsx';
import { GrainChoice } from '../../features/transport/GrainControl.tsx';
import { SpeedControl } from '../../features/transport/SpeedControl.tsx';
import { StepBackButton, StepOnButton } from '../../features/transport/StepButtons.tsx';
import { Strip } from '../../features/transport/Strip.tsx';
import { bringPart, choosePart } from '../../state/calmParts.ts';
import { useWords } from '../../state/WordsProvider.tsx';
import { docked, type Panel } from '../panel.ts';
import { PanelView } from '../PanelView.tsx';
import styles from './TimeSide.module.css';
import { ContextMenu } from '../../components/Menu.tsx';
import type { MenuEntry } from '../../components/menuEntry.ts';
import { setGrain, useGrain } from '../../state/stepping.ts';
import { messageFilters, setMessageFilter, useTimelineState } from '../../state/timelineStore.ts';
import type { Point } from '../../viz/point.ts';

/** The run in one line, and the way to its lanes. */
export function TimeStrip() {
  const { timeline: words } = useWords().calm;
  return (
    <div className={styles.strip}>
      {/* Once the pointer lets go: the strip has to stay while it's dragged. */}
      <div className={styles.line} data-mark="time" onPointerUp={() => bringPart('timeline')}>
        <Strip />
      </div>
      <BranchMenu />
      <Button look="quiet" title={words.openTitle} onClick={() => choosePart('timeline', true)}>
        {words.open}
        <PanelBottom size={15} aria-hidden />
      </Button>
    </div>
  );
}

/** Every node's lane, with the messages between them. */
export function TimeLanes({ panels }: { panels: readonly Panel[] }) {
  const { timeline: words } = useWords().calm;
  const [menuAt, setMenuAt] = useState<Point | null>(null);
  const kinds = useKinds();
  return (
    <div
      className={styles.lanes}
      onContextMenu={(event) => {
        event.preventDefault();
        setMenuAt({ x: event.clientX, y: event.clientY });
      }}
    >
      <ContextMenu at={menuAt} label={words.kinds} entries={kinds} onClose={() => setMenuAt(null)} />
      {docked(panels, 'time').map((panel) => (
        <PanelView key={panel.id} panel={panel} />
      ))}
      <div className={styles.corner}>
        <BranchMenu />
        <IconButton label={words.close} shortcut="Shift+T" onClick={() => choosePart('timeline', false)}>
          <X size={16} aria-hidden />
        </IconButton>
      </div>
    </div>
  );
}

/** Which messages the lanes show, and how far a step goes. */
function useKinds(): MenuEntry[] {
  const { ui, transport } = useWords();
  const filter = useTimelineState((state) => state.filter);
  const grain = useGrain();
  return [
    ...messageFilters.map((each) => ({
      label: ui.messages.filters[each].label,
      checked: each === filter,
      run: () => setMessageFilter(each),
    })),
    'separator',
    ...grains.map((each) => ({ label: transport.grain.by(each), checked: each === grain, run: () => setGrain(each) })),
  ];
}

/** Beside the play button. */
export function StepsAndSpeed() {
  return (
    <div className={styles.steps}>
      <StepBackButton />
      <StepOnButton />
      <span className={styles.space} />
      <SpeedControl inWords more={<GrainChoice />} />
    </div>
  );
}
