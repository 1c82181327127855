/** Panels that are there from the first picture on, and what stands under a phone's. */
import { tellsStory } from '../../session/facts/story/moments.ts';
import { Late } from '../components/Late.tsx';
import { lazyPart } from '../components/lazyPart.ts';
import { ClientBar } from '../features/client/ClientBar.tsx';
import { AutopilotBar } from '../features/faults/AutopilotBar.tsx';
import { StatusLine, useStatusKind } from '../features/statusLine/StatusLine.tsx';
import { StagePanel } from '../features/stage/StagePanel.tsx';
import { useLayout } from '../state/roomStore.ts';
import { useClusterState } from '../state/useClusterState.ts';
import styles from './MobileLayout.module.css';
import { StageExtras } from './StageExtras.tsx';

const StoryStrip = lazyPart(async () => (await import('../features/story/StoryStrip.tsx')).StoryStrip);

export interface PanelProps {
  /** It has half of the page, beside the other cluster of a comparison. */
  readonly half?: boolean;
}

export function StageView() {
  const phone = useLayout() === 'mobile';
  const invited = useStatusKind() === 'invitation';
  const told = useClusterState(tellsStory);
  // There is room for one of them; a phone's menu and a long press have the tools as well.
  return <StagePanel underCaption={<AutopilotBar />} toolbarExtras={<StageExtras />} away={phone && (invited || told)} />;
}

export function ReasonBelow() {
  const told = useClusterState(tellsStory);
  return (
    <>
      <Late>{told && <StoryStrip />}</Late>
      <StatusLine place="phone" />
    </>
  );
}

export function ClientBelow() {
  return (
    <div className={styles.client} data-region="client">
      <ClientBar />
    </div>
  );
}
