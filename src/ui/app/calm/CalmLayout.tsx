import { PanelRight } from 'lucide-react';
import { useEffect, useState } from 'react';
import { Button } from '../../components/Button.tsx';
import { Late } from '../../components/Late.tsx';
import { StageField } from '../../features/stage/StagePanel.tsx';
import { CalmPage } from '../../state/calmPage.ts';
import { choosePart, followParts, useCalmPart } from '../../state/calmParts.ts';
import type { LayoutName } from '../../state/pageRoom.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { useClusterState } from '../../state/useClusterState.ts';
import { usePageState } from '../../state/usePageState.ts';
import { useWords } from '../../state/WordsProvider.tsx';
import { ToldLayout } from '../lazyParts.ts';
import { docked, type Panel } from '../panel.ts';
import { usePresent } from '../usePresent.ts';
import { CalmBar } from './CalmBar.tsx';
import { CalmFrame } from './CalmFrame.tsx';
import styles from './CalmLayout.module.css';
import { Foot } from './Foot.tsx';
import { LogsSide, preloadCalmParts, TimeLanes, TimeStrip } from './laterParts.ts';
import { NowColumn } from './NowColumn.tsx';

interface CalmProps {
  readonly layout: Exclude<LayoutName, 'mobile'>;
  readonly panels: readonly Panel[];
}

/** The page that grows with its user: what isn't needed yet isn't there, and has its name in sight. */
export function CalmLayout(props: CalmProps) {
  const page = usePage();
  const told = usePresent(docked(props.panels, 'left')).length > 0;
  useEffect(preloadCalmParts, []);
  // What is told opens the parts that it needs.
  useEffect(() => (told ? undefined : followParts(page)), [page, told]);
  return <CalmPage value>{told ? <ToldLayout {...props} /> : <FreePlay {...props} />}</CalmPage>;
}

/** Nobody tells anything: the reader plays. */
function FreePlay({ layout, panels }: CalmProps) {
  const first = useFirstScreen();
  // With the client in hand, a click on a node says whom to ask.
  const typing = usePageState((state) => state.tool === 'client');
  const [over = null] = usePresent(docked(panels, 'over'));
  const answer = typing ? null : over;
  const logs = useCalmPart('logs');
  const lanes = useCalmPart('timeline');
  return (
    <CalmFrame
      layout={layout}
      bare={first && !logs && !lanes && answer === null}
      lanes={lanes}
      bar={<CalmBar />}
      column={<NowColumn first={first} answer={answer} />}
      foot={<Foot first={first} />}
      stage={
        <>
          <StageField />
          {!logs && !first && <LogsButton />}
        </>
      }
      logs={
        logs ? (
          <Late>
            <LogsSide panels={panels} />
          </Late>
        ) : null
      }
      time={<Late>{lanes ? <TimeLanes panels={panels} /> : !first && <TimeStrip />}</Late>}
    />
  );
}

/** New nodes whose timers are about to run, until the reader starts them. A pause doesn't bring it back. */
function useFirstScreen(): boolean {
  const setup = useClusterState((state) => state.setup);
  const playing = usePageState((state) => state.playing);
  const untouched = useClusterState(
    ({ frame }) => frame.endEvents === 0 && frame.nextEventAt !== null && frame.nodes.every(({ currentTerm }) => currentTerm === 0),
  );
  const [started, setStarted] = useState<typeof setup | null>(null);
  if (playing && started !== setup) setStarted(setup);
  return untouched && !playing && started !== setup;
}

function LogsButton() {
  const { logs: words } = useWords().calm;
  return (
    <Button look="quiet" className={styles.logs} title={words.openTitle} onClick={({ detail }) => detail < 2 && choosePart('logs', true)}>
      {words.open}
      <PanelRight size={15} aria-hidden />
    </Button>
  );
}
