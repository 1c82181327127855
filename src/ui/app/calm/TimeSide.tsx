import { PanelBottom, X } from 'lucide-react';
import { Button } from '../../components/Button.tsx';
import { IconButton } from '../../components/IconButton.tsx';
import { BranchMenu } from '../../features/transport/BranchMenu.tsx';
import { Strip } from '../../features/transport/Strip.tsx';
import { bringPart, choosePart } from '../../state/calmParts.ts';
import { useWords } from '../../state/WordsProvider.tsx';
import { docked, type Panel } from '../panel.ts';
import { PanelView } from '../PanelView.tsx';
import styles from './TimeSide.module.css';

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
  return (
    <div className={styles.lanes}>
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
