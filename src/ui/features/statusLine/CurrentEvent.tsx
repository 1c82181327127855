// The line above the timeline's lanes: a sentence about the event at the playhead, or the property that this event violated.

import { CircleAlert, FastForward } from 'lucide-react';
import { useState } from 'react';
import { ruleDescriptions } from '../../../raft/ruleDescriptions.ts';
import type { ClusterState } from '../../../session/contract/cluster.ts';
import type { PageState } from '../../../session/contract/pageState.ts';
import { latestViolation, violationAtPlayhead } from '../../../session/facts/brokenInvariants.ts';
import { canPlaybackAdvance, isStaleLeader, findNode } from '../../../session/facts/clusterFacts.ts';
import { eventAt } from '../../../session/facts/eventWindow.ts';
import { isLessonQuestionOpen } from '../../../session/facts/story/storyMoments.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { EventId, VirtualMs } from '../../../trace/ids.ts';
import { citedRuleOfEvent } from '../../../trace/citedRule.ts';
import { plainText } from '../../../i18n/text.ts';
import { Button, Kbd } from '../../components/Button.tsx';
import { RoleIcon, PaperSectionTag } from '../../components/InlineMarks.tsx';
import { RichTextView, LiveAnnouncement } from '../../components/RichTextView.tsx';
import { useAllWords, useWords } from '../../state/language.tsx';
import { COUNTER_ANIMATION_PACE, useClockAnimation } from '../../state/motion.ts';
import { compareWithoutBugs, rerunWithoutBugs } from '../../state/builtInRuns.ts';
import { useCluster, useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { askWhy } from '../../state/uiStore.ts';
import styles from './StatusLine.module.css';
import { bugsOfNodes } from '../../../trace/nodeOverrides.ts';

/** How long playback must run without an event before skipping is offered, in real ms. */
const IDLE_BEFORE_SKIP_MS = 3000;
/** Skipping is offered only if the next event is still at least this far away, in real ms. */
const MIN_SKIPPED_MS = 1500;

/** Renders a button that skips to the next event. It appears only during playback, when nothing has happened for a while. */
export function SkipIdleTimeButton() {
  const page = usePage();
  const { store } = useCluster();
  const words = useWords().statusLine.skip;
  const [offered, setOffered] = useState(false);
  useClockAnimation((now) => {
    const waits = isLongWait(page.store.getState(), store.getState(), now);
    if (waits !== offered) setOffered(waits);
  }, COUNTER_ANIMATION_PACE);
  if (!offered) return null;
  return (
    <Button icon={<FastForward size={14} />} title={words.title} onClick={() => page.skipWait()}>
      {words.label}
    </Button>
  );
}

function isLongWait({ playing, speed }: PageState, { frame: { time, nextEventAt } }: ClusterState, now: VirtualMs): boolean {
  return playing && nextEventAt !== null && (now - time) / speed >= IDLE_BEFORE_SKIP_MS && (nextEventAt - now) / speed >= MIN_SKIPPED_MS;
}

const ANNOUNCE_INTERVAL_MS = 1000;

function eventAtPlayhead({ events, frame }: ClusterState): TraceEvent | null {
  return eventAt(events, frame.eventCount);
}

/** Renders the line above the timeline's lanes. With `showsViolation`, a violation at the playhead replaces the event's description. */
export function CurrentEventLine({ showsViolation }: { showsViolation: boolean }) {
  const isViolation = useClusterState((state) => showsViolation && violationAtPlayhead(state) !== null);
  return isViolation ? <ViolationBar /> : <CurrentEventSummary />;
}

/** Describes the event at the playback position in a sentence, with its cause and a button that opens it in the inspector. */
function CurrentEventSummary() {
  const cluster = useCluster();
  const words = useAllWords();
  const event = useClusterState(eventAtPlayhead);
  const asked = useClusterState(isLessonQuestionOpen);
  const playing = usePageState((state) => state.playing);
  const why = (id: EventId) => () => {
    cluster.select({ kind: 'event', event: id });
    askWhy(cluster);
  };
  if (event === null || asked) {
    return (
      <div className={styles.line} role="group" aria-label={words.statusLine.label}>
        <span className={`${styles.sentence} clip`}>{asked ? words.statusLine.asked : words.statusLine.nothingYet}</span>
      </div>
    );
  }
  const answer = words.happened(event);
  const rule = citedRuleOfEvent(event);
  const sections = rule === null ? [] : [ruleDescriptions[rule].section];
  // During playback, screen readers announce the headline instead.
  const spoken = playing ? null : <LiveAnnouncement text={plainText(answer)} minIntervalMs={ANNOUNCE_INTERVAL_MS} />;
  return (
    <div className={styles.line} role="group" aria-label={words.statusLine.label}>
      <ActingNodeIcon event={event} />
      <span className={`${styles.sentence} clip`} title={plainText(answer)}>
        <RichTextView text={answer} />
      </span>
      <PaperSectionTag sections={sections} compact />
      <span className={styles.space} />
      <Cause event={event} />
      <Button look="quiet" title={words.statusLine.whyTitle} onClick={why(event.id)}>
        {words.app.why} <Kbd>W</Kbd>
      </Button>
      {spoken}
    </div>
  );
}

/** Renders the current role icon of the node at which the event happened. */
function ActingNodeIcon({ event: { node: id } }: { event: TraceEvent }) {
  const node = useClusterState(({ frame }) => (id === null ? null : findNode(frame, id)));
  const old = useClusterState(({ frame }) => node !== null && isStaleLeader(node, frame));
  return node === null ? null : <RoleIcon node={node} oldLeader={old} />;
}

function Cause({ event }: { event: TraceEvent }) {
  const { briefly, statusLine } = useAllWords();
  const cause = useClusterState(({ events }) => eventAt(events, event.cause));
  if (cause === null) return null;
  const text = plainText(briefly(cause));
  return (
    <span className={`${styles.cause} clip`} title={text}>
      {statusLine.causedBy} <RichTextView text={[{ text, names: { event: cause.id } }]} />
    </span>
  );
}

/**
 * Shows which invariant the event at the playhead violated, and how. Offers to explain it, to continue playing, and to run or
 * compare the same scenario without the injected bugs.
 */
export function ViolationBar({ hasButtons = true }: { hasButtons?: boolean }) {
  const page = usePage();
  const cluster = useCluster();
  const { breach, moments, playButton, zoo } = useAllWords();
  const words = moments.violation;
  const violation = useClusterState((state) => latestViolation(state.frame));
  const playing = usePageState((state) => state.playing);
  const bugs = useClusterState((state) => bugsOfNodes(state.setup.cluster, state.frame.nodes).length);
  const more = useClusterState(canPlaybackAdvance);
  const compared = usePageState((state) => state.second !== null);
  if (violation === null) return null;
  const { property, event } = violation;
  const sentence = breach(violation);
  const why = () => {
    cluster.select({ kind: 'event', event });
    askWhy(cluster);
  };
  return (
    <div className={styles.violation} role="group" aria-label={words.label}>
      <CircleAlert size={16} color="var(--bad)" aria-hidden />
      <span className={styles.broken}>{property}</span>
      <span className={styles.sentence}>
        <RichTextView text={sentence} />
      </span>
      <LiveAnnouncement text={`${property}: ${plainText(sentence)}`} minIntervalMs={0} />
      {hasButtons && (
        <span className={styles.buttons}>
          <Button onClick={why}>{words.why}</Button>
          <Button look="strong" disabledReason={more || playing ? null : playButton.atEnd} onClick={() => page.toggle()}>
            {playing ? playButton.pause : words.playOn}
          </Button>
          {bugs > 0 && !compared && (
            <>
              <Button onClick={() => void rerunWithoutBugs(page, cluster, zoo)}>{words.without(bugs)}</Button>
              <Button onClick={() => void compareWithoutBugs(page)}>{words.sideBySide}</Button>
            </>
          )}
        </span>
      )}
    </div>
  );
}
