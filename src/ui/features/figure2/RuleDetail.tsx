import { ArrowLeft, ArrowRight } from 'lucide-react';
import { useEffect, useMemo, useState } from 'react';
import { seconds } from '../../../base/figures.ts';
import type { Bug } from '../../../bugs/zoo.ts';
import { ruleBook, type RuleId } from '../../../raft/ruleBook.ts';
import { ruleRuns } from '../../../scenarios/ruleRuns.ts';
import { eventAt } from '../../../session/facts/events.ts';
import { bugsOf } from '../../../session/facts/figure2.ts';
import { axisOf } from '../../../session/facts/timeline/timeline.ts';
import { Latest } from '../../../session/page/channel/latest.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { fires, type Firing } from '../../../trace/firedRules.ts';
import type { EventId } from '../../../trace/names.ts';
import { Button } from '../../components/Button.tsx';
import { IconButton } from '../../components/IconButton.tsx';
import { Said } from '../../components/Said.tsx';
import { SectionTag } from '../../components/SectionTag.tsx';
import { useAskedWords } from '../../state/language.ts';
import { openOffered } from '../../state/offered.ts';
import { useCluster, usePage } from '../../state/PageProvider.tsx';
import { useClusterState } from '../../state/useClusterState.ts';
import { usePageState } from '../../state/usePageState.ts';
import { useAllWords } from '../../state/WordsProvider.tsx';
import styles from './RuleDetail.module.css';

/** One rule: its sentence, what it last decided and by which numbers, and what would come without it. */
export function RuleDetail({ rule, chosen }: { rule: RuleId | null; chosen: boolean }) {
  const words = useAskedWords().figure2;
  const firing = useClusterState(({ frame }) => (rule === null ? null : (frame.firings[rule] ?? null)), 'shallow');
  if (rule === null) return <footer className={styles.foot}>{words.begin}</footer>;
  const { sentence, section } = ruleBook[rule];
  return (
    <footer className={styles.foot} aria-label={sentence}>
      <p className={styles.sentence}>
        {sentence} <SectionTag sections={[section]} />
      </p>
      <div className={styles.halves} data-chosen={chosen}>
        <div>{firing === null ? <Never rule={rule} /> : <Last rule={rule} firing={firing} />}</div>
        <RuleOff rule={rule} firing={firing} />
      </div>
    </footer>
  );
}

function Never({ rule }: { rule: RuleId }) {
  const page = usePage();
  const words = useAllWords();
  const { figure2 } = useAskedWords();
  const run = ruleRuns[rule];
  return (
    <>
      <p className={styles.label}>{figure2.neverYet}</p>
      {run !== undefined && <Button onClick={() => void openOffered(page, words, run)}>{figure2.showRun}</Button>}
    </>
  );
}

/** The last time that it decided something, with the way to the times before and after. */
function Last({ rule, firing: { event: id, time } }: { rule: RuleId; firing: Firing }) {
  const page = usePage();
  const cluster = useCluster();
  const words = useAskedWords().figure2;
  const { ruled } = useAllWords();
  const events = useClusterState((state) => state.events);
  const timed = useClusterState((state) => axisOf(state) === 'time');
  const eventCount = useClusterState(({ frame }) => frame.eventCount);
  const event = eventAt(events, id);
  const told = event === null ? null : ruled(event, rule);
  // Where the playhead stands after it, the time before is this one.
  const before = id < eventCount ? id : (events.findLast((each) => each.id < id && fires(each, rule))?.id ?? null);
  const after = events.find((each) => each.id > eventCount && fires(each, rule))?.id ?? null;
  const go = (to: number | null) => () => {
    if (to === null) return;
    page.pause();
    cluster.seekEvent(to);
  };
  return (
    <>
      <p className={styles.label}>
        <IconButton label={words.before} disabledReason={before === null ? words.noneBefore : null} onClick={go(before)}>
          <ArrowLeft size={14} />
        </IconButton>
        <span className={styles.time}>{words.at(timed ? seconds(time) : null, id)}</span>
        <IconButton label={words.after} disabledReason={after === null ? words.noneAfter : null} onClick={go(after)}>
          <ArrowRight size={14} />
        </IconButton>
      </p>
      {told === null ? (
        <p>{words.notAtHand}</p>
      ) : (
        <p>
          {told.numbers !== null && <strong className={styles.numbers}>{told.numbers}</strong>}
          <Said text={told.text} />
        </p>
      )}
    </>
  );
}

/** Real implementations that had this rule wrong: what the same moment would have been with each, and the run that it breaks. */
function RuleOff({ rule, firing }: { rule: RuleId; firing: Firing | null }) {
  const words = useAskedWords().figure2;
  const bugs = bugsOf(rule);
  if (bugs.length === 0) return null;
  const label = firing === null ? words.wrong : words.off;
  return (
    <section className={styles.off} aria-label={label}>
      <p className={styles.label}>{label}</p>
      <ul>
        {bugs.map((bug) => (
          <OneBug key={bug.name} bug={bug} event={firing?.event ?? null} />
        ))}
      </ul>
    </section>
  );
}

function OneBug({ bug, event }: { bug: Bug; event: EventId | null }) {
  const page = usePage();
  const words = useAllWords();
  const { figure2 } = useAskedWords();
  const on = useClusterState(({ setup }) => setup.cluster.bugs);
  const alone = usePageState(({ second }) => second === null);
  const isOn = on.includes(bug.name);
  const other = useEventWith(isOn ? null : event, bug.name);
  return (
    <li className={styles.bug}>
      <p>
        {figure2.bug(bug.number, bug.does)} {words.zoo.breaksSentence(bug.breaks)}
      </p>
      {isOn && <p className={styles.here}>{figure2.offAlready}</p>}
      {other !== undefined && <p className={styles.here}>{other === null ? figure2.offSame : <Said text={words.happened(other)} />}</p>}
      <p className={styles.buttons}>
        <Button onClick={() => void openOffered(page, words, { bug: bug.name })}>{figure2.openBug}</Button>
        {!isOn && alone && <Button onClick={() => void page.compare({ bugs: [...on, bug.name] })}>{figure2.sideBySide}</Button>}
      </p>
    </li>
  );
}

/** What the event would have been with this bug; null: the same. Undefined: nobody has said yet. */
function useEventWith(event: EventId | null, bug: string): TraceEvent | null | undefined {
  const cluster = useCluster();
  const playing = usePageState((state) => state.playing);
  const branch = useClusterState(({ frame }) => frame.branch);
  const [told, setTold] = useState<{ readonly key: string; readonly other: TraceEvent | null } | null>(null);
  const key = `${branch} ${event}`;
  const latest = useMemo(
    () =>
      new Latest<{ readonly key: string; readonly event: EventId }, TraceEvent | null>(
        (asked) => cluster.eventWith(asked.event, bug),
        (asked, other) => {
          setTold({ key: asked.key, other });
        },
      ),
    [cluster, bug],
  );
  useEffect(() => {
    if (event !== null && !playing) latest.want({ key, event });
  }, [latest, key, event, playing]);
  return told?.key === key ? told.other : undefined;
}
