import { Suspense, useEffect } from 'react';
import { Fetching } from '../../components/Fetching.tsx';
import { lazyPart } from '../../components/lazyPart.ts';
import { endInvitation, statusKind, type StatusKind, useStatusLine } from '../../state/statusLineStore.ts';
import { useClusterState } from '../../state/useClusterState.ts';
import { usePageState } from '../../state/usePageState.ts';
import { Invitation } from './Invitation.tsx';
import styles from './StatusLine.module.css';

// Nothing has happened in the first picture, so they come after it; but they are asked for at once, to be there with the first event.
const happened = import('./Happened.tsx');
const violationBar = import('./ViolationBar.tsx');
const Happened = lazyPart(async () => (await happened).Happened);
const ViolationBar = lazyPart(async () => (await violationBar).ViolationBar);

/** What the line holds of the cluster that is shown here. */
export function useStatusKind(): StatusKind {
  const invites = useStatusLine((state) => state.invites);
  const folded = useStatusLine((state) => state.folded);
  const compared = usePageState((state) => state.second !== null);
  return useClusterState((state) => statusKind(state, { invites, folded }, compared));
}

/**
 * One place in which the page speaks, between stage and time, so that nothing else has to move. `row`: across the page, as
 * high as it is given. `half`: under one of two clusters. `phone`: under the stage.
 */
export function StatusLine({ place = 'row' }: { place?: 'row' | 'half' | 'phone' }) {
  const kind = useStatusKind();
  useBegun();
  return (
    <div className={styles.status} data-slot={kind} data-place={place}>
      <Suspense fallback={<Fetching />}>
        {kind === 'invitation' ? <Invitation /> : kind === 'violation' ? <ViolationBar /> : <Happened touch={place === 'phone'} />}
      </Suspense>
    </div>
  );
}

/** Who has begun in whatever way needs no invitation any more. */
function useBegun(): void {
  const playing = usePageState((state) => state.playing);
  const begun = useClusterState(({ story, frame }) => story !== null || frame.eventCount > 0);
  useEffect(() => {
    if (playing || begun) endInvitation();
  }, [playing, begun]);
}
