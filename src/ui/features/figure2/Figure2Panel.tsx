// Renders the panel that lists the rules of the Raft paper's Figure 2 with their activity in the current run, and explains one
// rule in detail.

import { ArrowLeft, ArrowRight } from 'lucide-react';
import { memo, useEffect, useMemo, useRef, useState } from 'react';
import { formatMsAsSeconds } from '../../../base/numberFormat.ts';
import type { KnownRaftBug } from '../../../bugs/zoo.ts';
import { ruleDescriptions, type RuleId } from '../../../raft/ruleDescriptions.ts';
import { exampleScenariosByRule } from '../../../scenarios/ruleExamples.ts';
import {
  rulesBeyondFigure2,
  bugsOverridingRule,
  figure2Boxes,
  isFigure2Rule,
  rulesWithExampleRun,
} from '../../../session/facts/ruleFacts.ts';
import { eventAt } from '../../../session/facts/eventWindow.ts';
import { timelineAxisOf } from '../../../session/facts/timeline/timelineData.ts';
import { LatestOnlyQueue } from '../../../session/page/channel/latestOnlyQueue.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { EventId } from '../../../trace/ids.ts';
import { citedRuleOfEvent } from '../../../trace/citedRule.ts';
import { didRuleAffectEvent, type RuleFiringStats } from '../../../trace/ruleFirings.ts';
import { Button } from '../../components/Button.tsx';
import { IconButton } from '../../components/Controls.tsx';
import { PaperSectionTag } from '../../components/InlineMarks.tsx';
import { RichTextView } from '../../components/RichTextView.tsx';
import { translateToPageLanguage, useAllWords, useInspectionWords, useLazyDialogWords } from '../../state/language.tsx';
import { navigateToBuiltInRun } from '../../state/builtInRuns.ts';
import { useCluster, useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { useIsTimed } from '../../state/useIsTimed.ts';
import { highlightRuleEvents, useTimelineState } from '../../state/timelineStore.ts';
import styles from './Figure2Panel.module.css';
import { useEnabledBugs } from '../../state/useEnabledBugs.ts';
import { useElementSize } from '../../state/useElementSize.ts';

/** Shows one rule in detail: its wording, its latest decision with the values compared, and what happens if it is implemented wrongly. */
function RuleDetail({ rule, chosen }: { rule: RuleId | null; chosen: boolean }) {
  const words = useLazyDialogWords().figure2;
  const firing = useClusterState(({ frame }) => (rule === null ? null : (frame.firings[rule] ?? null)), 'shallow');
  if (rule === null) return <footer className={styles.foot}>{words.begin}</footer>;
  const { section } = ruleDescriptions[rule];
  const sentence = translateToPageLanguage(ruleDescriptions[rule].sentence);
  return (
    <footer className={styles.foot} aria-label={sentence}>
      <p className={styles.sentence}>
        {sentence} <PaperSectionTag sections={[section]} />
      </p>
      <div className={styles.halves} data-chosen={chosen}>
        <div>{firing === null ? <NeverFired rule={rule} /> : <LastFiring rule={rule} firing={firing} />}</div>
        <RuleBugs rule={rule} firing={firing} />
      </div>
    </footer>
  );
}

function NeverFired({ rule }: { rule: RuleId }) {
  const page = usePage();
  const words = useAllWords();
  const { figure2 } = useLazyDialogWords();
  const run = exampleScenariosByRule[rule];
  return (
    <>
      <p className={styles.label}>{figure2.neverYet}</p>
      {run !== undefined && <Button onClick={() => void navigateToBuiltInRun(page, words, run)}>{figure2.showRun}</Button>}
    </>
  );
}

/** Shows the rule's latest decision, with buttons to go to the previous and next one. */
function LastFiring({ rule, firing: { event: id, time } }: { rule: RuleId; firing: RuleFiringStats }) {
  const page = usePage();
  const cluster = useCluster();
  const words = useLazyDialogWords().figure2;
  const { ruleDecision } = useInspectionWords();
  const events = useClusterState((state) => state.events);
  const timed = useIsTimed();
  const eventCount = useClusterState(({ frame }) => frame.eventCount);
  const event = eventAt(events, id);
  const result = event === null ? null : ruleDecision(event, rule);
  // If the cursor is past this decision, "previous" goes to this decision itself.
  const before = id < eventCount ? id : (events.findLast((each) => each.id < id && didRuleAffectEvent(each, rule))?.id ?? null);
  const after = events.find((each) => each.id > eventCount && didRuleAffectEvent(each, rule))?.id ?? null;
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
        <span className={styles.time}>{words.at(timed ? formatMsAsSeconds(time) : null, id)}</span>
        <IconButton label={words.after} disabledReason={after === null ? words.noneAfter : null} onClick={go(after)}>
          <ArrowRight size={14} />
        </IconButton>
      </p>
      {result === null ? (
        <p>{words.notLoaded}</p>
      ) : (
        <p>
          {result.numbers !== null && <strong className={styles.numbers}>{result.numbers}</strong>}
          <RichTextView text={result.text} />
        </p>
      )}
    </>
  );
}

/**
 * Lists the known bugs that get this rule wrong. For each, shows how the same event would have gone, and links to a run that the
 * bug breaks.
 */
function RuleBugs({ rule, firing }: { rule: RuleId; firing: RuleFiringStats | null }) {
  const words = useLazyDialogWords().figure2;
  const bugs = bugsOverridingRule(rule);
  if (bugs.length === 0) return null;
  const label = firing === null ? words.wrong : words.off;
  return (
    <section className={styles.off} aria-label={label}>
      <p className={styles.label}>{label}</p>
      <ul>
        {bugs.map((bug) => (
          <RuleBugItem key={bug.name} bug={bug} event={firing?.event ?? null} />
        ))}
      </ul>
    </section>
  );
}

function RuleBugItem({ bug, event }: { bug: KnownRaftBug; event: EventId | null }) {
  const page = usePage();
  const words = useAllWords();
  const { figure2 } = useLazyDialogWords();
  const on = useEnabledBugs();
  const alone = usePageState(({ second }) => second === null);
  const isOn = on.includes(bug.name);
  const other = useEventWithBug(isOn ? null : event, bug.name);
  return (
    <li className={styles.bug}>
      <p>
        {figure2.bug(bug.number, translateToPageLanguage(bug.does))} {words.zoo.breaksSentence(bug.breaks)}
      </p>
      {isOn && <p className={styles.here}>{figure2.offAlready}</p>}
      {other !== undefined && (
        <p className={styles.here}>{other === null ? figure2.offSame : <RichTextView text={words.happened(other)} />}</p>
      )}
      <p className={styles.buttons}>
        <Button onClick={() => void navigateToBuiltInRun(page, words, { bug: bug.name })}>{figure2.openBug}</Button>
        {!isOn && alone && <Button onClick={() => void page.compare({ bugs: [...on, bug.name] })}>{figure2.sideBySide}</Button>}
      </p>
    </li>
  );
}

/** Returns the event as it would have been with `bug` enabled. Null if it would be the same, and undefined until the engine has replied. */
function useEventWithBug(event: EventId | null, bug: string): TraceEvent | null | undefined {
  const cluster = useCluster();
  const playing = usePageState((state) => state.playing);
  const branch = useClusterState(({ frame }) => frame.branch);
  const [result, setResult] = useState<{ readonly key: string; readonly other: TraceEvent | null } | null>(null);
  const key = `${branch} ${event}`;
  const latest = useMemo(
    () =>
      new LatestOnlyQueue<{ readonly key: string; readonly event: EventId }, TraceEvent | null>(
        (asked) => cluster.eventWithBug(asked.event, bug),
        (asked, other) => {
          setResult({ key: asked.key, other });
        },
      ),
    [cluster, bug],
  );
  useEffect(() => {
    if (event !== null && !playing) latest.submit({ key, event });
  }, [latest, key, event, playing]);
  return result?.key === key ? result.other : undefined;
}

/** Lists the rules of Figure 2, showing which one decided the last event, when each last fired, and how often. */
export function Figure2Panel() {
  const words = useLazyDialogWords().figure2;
  const chosen = useTimelineState(({ rule }) => rule);
  const playing = usePageState((state) => state.playing);
  const lit = useClusterState(({ events, frame }) => {
    const last = eventAt(events, frame.eventCount);
    if (last === null) return null;
    // An event can cite a rule that didn't fire, as a stale refusal cites backtracking.
    const rule = citedRuleOfEvent(last);
    return rule !== null && didRuleAffectEvent(last, rule) ? rule : null;
  });
  const fired = useClusterState(({ frame }) => rulesWithExampleRun.filter((rule) => frame.firings[rule] !== undefined).length);
  const list = useRef<HTMLDivElement>(null);
  useEffect(() => () => highlightRuleEvents(null), []);
  useEffect(() => {
    // While the user steps through events, scroll to the deciding rule, unless a rule is selected.
    if (chosen !== null || playing) return;
    const row = list.current?.querySelector('[data-lit]');
    (row?.closest('details:not([open])') ?? row)?.scrollIntoView({ block: 'nearest' });
  }, [lit, chosen, playing]);
  const shown = useRef(chosen);
  const listHeight = useElementSize(list)?.height;
  useEffect(() => {
    // The details take their height from the list. During playback they keep changing, and the user may be scrolling.
    if (!playing || shown.current !== chosen) list.current?.querySelector('[aria-pressed=true]')?.scrollIntoView({ block: 'nearest' });
    shown.current = chosen;
  }, [chosen, listHeight, playing]);
  const rows = (rules: readonly RuleId[]) =>
    rules.map((rule) => <RuleRow key={rule} rule={rule} lit={rule === lit} chosen={rule === chosen} />);
  return (
    <section className={styles.panel} aria-label={words.title}>
      <div ref={list} className={styles.scroll} role="region" aria-label={words.detail} tabIndex={0}>
        <header className={styles.head}>
          <h2>{words.title}</h2>
          <p className={styles.detail}>{words.detail}</p>
          <p className={styles.count}>{words.seen(fired, rulesWithExampleRun.length)}</p>
          <span className={styles.last}>{words.last}</span>
          <span className={styles.times}>{words.times}</span>
        </header>
        <div className={styles.boxes}>
          {[figure2Boxes.slice(0, 3), figure2Boxes.slice(3)].map((boxes, i) => (
            <div key={i}>
              {boxes.map(({ box, rules }) => (
                <section key={box} className={styles.box}>
                  <h3>{words.boxes[box]}</h3>
                  <ul>{rows(rules)}</ul>
                </section>
              ))}
            </div>
          ))}
        </div>
        <details className={styles.beyond}>
          <summary>{words.beyond}</summary>
          <ul>{rows(rulesBeyondFigure2)}</ul>
        </details>
      </div>
      <RuleDetail rule={chosen ?? (playing ? null : lit)} chosen={chosen !== null} />
    </section>
  );
}

interface RuleRowProps {
  readonly rule: RuleId;
  /** True if this rule decided the last event. */
  readonly lit: boolean;
  readonly chosen: boolean;
}

/** Renders one rule with when it last fired and how often. A click selects it. */
const RuleRow = memo(function RuleRow({ rule, lit, chosen }: RuleRowProps) {
  const words = useLazyDialogWords().figure2;
  const times = useClusterState(({ frame }) => frame.firings[rule]?.times ?? 0);
  const last = useClusterState((state) => {
    const { firings, eventCount, time } = state.frame;
    const firing = firings[rule];
    if (firing === undefined) return null;
    if (firing.event === eventCount && firing.time === time) return words.now;
    return timelineAxisOf(state) === 'time' ? formatMsAsSeconds(firing.time) : `#${firing.event}`;
  });
  return (
    <li>
      <button
        type="button"
        className={styles.row}
        aria-pressed={chosen}
        data-lit={lit || undefined}
        data-never={last === null || undefined}
        onClick={() => highlightRuleEvents(chosen ? null : rule)}
      >
        <span>{isFigure2Rule(rule) ? words.rules[rule] : translateToPageLanguage(ruleDescriptions[rule].sentence)}</span>
        <span className={styles.last}>{last ?? words.never}</span>
        <span className={styles.times} aria-hidden>
          {times > 0 && times}
        </span>
        {times > 0 && <span className="spoken">{words.fired(times)}</span>}
      </button>
    </li>
  );
});
