import { PanelRight } from 'lucide-react';
import { useEffect } from 'react';
import { Button } from '../../components/Button.tsx';
import { lazyPart } from '../../components/lazyPart.ts';
import { StageField } from '../../features/stage/StagePanel.tsx';
import { CalmPage } from '../../state/calmPage.ts';
import { choosePart, followParts, useCalmPart } from '../../state/calmParts.ts';
import type { LayoutName } from '../../state/pageRoom.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { useClusterState } from '../../state/useClusterState.ts';
import { usePageState } from '../../state/usePageState.ts';
import { useWords } from '../../state/WordsProvider.tsx';
import { docked, type Panel } from '../panel.ts';
import { usePresent } from '../usePresent.ts';
import { CalmBar } from './CalmBar.tsx';
import { CalmFrame } from './CalmFrame.tsx';
import styles from './CalmLayout.module.css';
import { Foot } from './Foot.tsx';
import { LogsSide } from './LogsSide.tsx';
import { NowColumn } from './NowColumn.tsx';
import { TimeLanes, TimeStrip } from './TimeSide.tsx';

const Told = lazyPart(async () => (await import('../told/ToldLayout.tsx')).ToldLayout);

interface CalmProps {
  readonly layout: Exclude<LayoutName, 'mobile'>;
  readonly panels: readonly Panel[];
}

/** The page that grows with its user: what isn't needed yet isn't there, and has its name in sight. */
export function CalmLayout(props: CalmProps) {
  const page = usePage();
  useEffect(() => followParts(page), [page]);
  const told = usePresent(docked(props.panels, 'left')).length > 0;
  return <CalmPage value>{told ? <Told {...props} /> : <FreePlay {...props} />}</CalmPage>;
}

/** Nobody tells anything: the reader plays. */
function FreePlay({ layout, panels }: CalmProps) {
  const playing = usePageState((state) => state.playing);
  const first = useClusterState(({ frame }) => frame.eventCount === 0) && !playing;
  const logs = useCalmPart('logs');
  const lanes = useCalmPart('timeline') && !first;
  return (
    <CalmFrame
      layout={layout}
      bare={first}
      lanes={lanes}
      bar={<CalmBar />}
      column={<NowColumn first={first} />}
      foot={<Foot first={first} />}
      stage={
        <>
          <StageField />
          {!logs && !first && <LogsButton />}
        </>
      }
      logs={logs ? <LogsSide panels={panels} /> : null}
      time={first ? null : lanes ? <TimeLanes panels={panels} /> : <TimeStrip />}
    />
  );
}

function LogsButton() {
  const { logs: words } = useWords().calm;
  return (
    <Button look="quiet" className={styles.logs} title={words.openTitle} onClick={() => choosePart('logs', true)}>
      {words.open}
      <PanelRight size={15} aria-hidden />
    </Button>
  );
}
