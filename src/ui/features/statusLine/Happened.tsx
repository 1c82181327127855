import { ChevronRight } from 'lucide-react';
import type { ClusterState } from '../../../session/contract/cluster.ts';
import { eventAt } from '../../../session/facts/events.ts';
import { whyEvent } from '../../../session/facts/why/event.ts';
import { isOldLeader, nodeOf } from '../../../session/facts/clusterFacts.ts';
import { isAsked } from '../../../session/facts/story/moments.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { EventId } from '../../../trace/names.ts';
import { plain } from '../../../words/text.ts';
import { Button } from '../../components/Button.tsx';
import { Kbd } from '../../components/Kbd.tsx';
import { RoleMark } from '../../components/RoleMark.tsx';
import { Said } from '../../components/Said.tsx';
import { SectionTag } from '../../components/SectionTag.tsx';
import { Spoken } from '../../components/Spoken.tsx';
import { useCluster } from '../../state/PageProvider.tsx';
import { useAllWords } from '../../state/WordsProvider.tsx';
import { violationHere } from '../../state/statusLineStore.ts';
import { showTab } from '../../state/uiStore.ts';
import { useClusterState } from '../../state/useClusterState.ts';
import { usePageState } from '../../state/usePageState.ts';
import { SkipWait } from './SkipWait.tsx';
import styles from './StatusLine.module.css';

const QUIET_MS = 1000;

function atPlayhead({ events, frame }: ClusterState): TraceEvent | null {
  return eventAt(events, frame.eventCount);
}

/** The event at the playhead in a sentence, with the rule that decided, its cause, and the way to more. */
export function Happened({ touch }: { touch: boolean }) {
  const cluster = useCluster();
  const words = useAllWords();
  const event = useClusterState(atPlayhead);
  const asked = useClusterState(isAsked);
  const playing = usePageState((state) => state.playing);
  const why = (id: EventId) => () => {
    cluster.select({ kind: 'event', event: id });
    showTab('phone', 'inspector');
  };
  if (event === null || asked) {
    return touch ? (
      <SkipWait />
    ) : (
      <div className={styles.line} role="group" aria-label={words.statusLine.label}>
        <span className={`${styles.sentence} clip`}>{asked ? words.statusLine.asked : words.statusLine.nothingYet}</span>
        <span className={styles.space} />
        <SkipWait />
      </div>
    );
  }
  const {
    answer,
    checks: [rule],
    sections,
  } = words.why.told(whyEvent([], event));
  // While time runs the headline is what is read out.
  const spoken = playing ? null : <Spoken text={plain(answer)} quietMs={QUIET_MS} />;
  if (touch) {
    return (
      <div className={styles.strip}>
        <button type="button" className={styles.touch} onClick={why(event.id)}>
          <span className={styles.two}>
            <span className={`${styles.what} clip`}>
              <Said text={answer} still />
            </span>
            {rule !== undefined && (
              <span className={`${styles.rule} clip`}>
                <Said text={rule.text} still />
              </span>
            )}
          </span>
          <span className={styles.why}>
            {words.app.why} <ChevronRight size={14} aria-hidden />
          </span>
        </button>
        <SkipWait />
        {spoken}
      </div>
    );
  }
  return (
    <div className={styles.line} role="group" aria-label={words.statusLine.label}>
      <Actor event={event} />
      <FoldedViolation />
      <span className={`${styles.sentence} clip`} title={plain(answer)}>
        <Said text={answer} />
      </span>
      <SectionTag sections={sections} />
      <span className={styles.space} />
      <SkipWait />
      <Cause event={event} />
      <Button look="quiet" title={words.statusLine.whyTitle} onClick={why(event.id)}>
        {words.app.why} <Kbd>W</Kbd>
      </Button>
      {spoken}
    </div>
  );
}

/** The form of the node that acted, as it is now. */
function Actor({ event: { node: id } }: { event: TraceEvent }) {
  const node = useClusterState(({ frame }) => (id === null ? null : nodeOf(frame, id)));
  const old = useClusterState(({ frame }) => node !== null && isOldLeader(node, frame));
  return node === null ? null : <RoleMark node={node} oldLeader={old} />;
}

/** Its bar was put away: the name stays. */
function FoldedViolation() {
  const broken = useClusterState((state) => {
    const here = violationHere(state);
    return here === null ? null : (state.frame.invariants.find(({ violation }) => violation?.event === here)?.property ?? null);
  });
  return broken === null ? null : <span className={styles.broken}>{broken}</span>;
}

function Cause({ event }: { event: TraceEvent }) {
  const { briefly, statusLine } = useAllWords();
  const cause = useClusterState(({ events }) => eventAt(events, event.cause));
  if (cause === null) return null;
  const text = plain(briefly(cause));
  return (
    <span className={`${styles.cause} clip`} title={text}>
      {statusLine.causedBy} <Said text={[{ text, names: { event: cause.id } }]} />
    </span>
  );
}
