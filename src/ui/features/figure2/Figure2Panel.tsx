import { memo, useEffect, useRef } from 'react';
import { seconds } from '../../../base/figures.ts';
import { ruleBook, type RuleId } from '../../../raft/ruleBook.ts';
import { eventAt } from '../../../session/facts/events.ts';
import { beyondFigure2, figure2, isOfFigure2, seeable } from '../../../session/facts/figure2.ts';
import { axisOf } from '../../../session/facts/timeline/timeline.ts';
import { rulingOf } from '../../../trace/leadingNote.ts';
import { useAskedWords } from '../../state/language.ts';
import { markRule, useTimelineState } from '../../state/timelineStore.ts';
import { useClusterState } from '../../state/useClusterState.ts';
import { usePageState } from '../../state/usePageState.ts';
import styles from './Figure2Panel.module.css';
import { RuleDetail } from './RuleDetail.tsx';

/** The paper's page of rules: which of them decided the last event, when each last did, and how often. */
export function Figure2Panel() {
  const words = useAskedWords().figure2;
  const chosen = useTimelineState(({ rule }) => rule);
  const playing = usePageState((state) => state.playing);
  const lit = useClusterState(({ events, frame }) => {
    const last = eventAt(events, frame.eventCount);
    return last === null ? null : rulingOf(last);
  });
  const fired = useClusterState(({ frame }) => seeable.filter((rule) => frame.firings[rule] !== undefined).length);
  const list = useRef<HTMLDivElement>(null);
  useEffect(() => () => markRule(null), []);
  useEffect(() => {
    // Who goes step by step sees what decides; who has asked about a rule stays there.
    if (chosen === null && !playing) list.current?.querySelector('[data-lit]')?.scrollIntoView({ block: 'nearest' });
  }, [lit, chosen, playing]);
  const rows = (rules: readonly RuleId[]) =>
    rules.map((rule) => <RuleRow key={rule} rule={rule} lit={rule === lit} chosen={rule === chosen} />);
  return (
    <section className={styles.panel} aria-label={words.title}>
      <div ref={list} className={styles.scroll} role="region" aria-label={words.detail} tabIndex={0}>
        <header className={styles.head}>
          <h2>{words.title}</h2>
          <p className={styles.detail}>{words.detail}</p>
          <p className={styles.count}>{words.seen(fired, seeable.length)}</p>
          <span className={styles.last}>{words.last}</span>
          <span className={styles.times}>{words.times}</span>
        </header>
        <div className={styles.boxes}>
          {[figure2.slice(0, 3), figure2.slice(3)].map((boxes, i) => (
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
          <ul>{rows(beyondFigure2)}</ul>
        </details>
      </div>
      <RuleDetail rule={chosen ?? (playing ? null : lit)} chosen={chosen !== null} />
    </section>
  );
}

interface RuleRowProps {
  readonly rule: RuleId;
  /** It decided what the last event was about. */
  readonly lit: boolean;
  readonly chosen: boolean;
}

/** One rule, and when it last decided something. A click asks more about it. */
const RuleRow = memo(function RuleRow({ rule, lit, chosen }: RuleRowProps) {
  const words = useAskedWords().figure2;
  const times = useClusterState(({ frame }) => frame.firings[rule]?.times ?? 0);
  const last = useClusterState((state) => {
    const { firings, eventCount, time } = state.frame;
    const firing = firings[rule];
    if (firing === undefined) return null;
    if (firing.event === eventCount && firing.time === time) return words.now;
    return axisOf(state) === 'time' ? seconds(firing.time) : `#${firing.event}`;
  });
  return (
    <li>
      <button
        type="button"
        className={styles.row}
        aria-pressed={chosen}
        data-lit={lit || undefined}
        data-never={last === null || undefined}
        onClick={() => markRule(chosen ? null : rule)}
      >
        <span>{isOfFigure2(rule) ? words.rules[rule] : ruleBook[rule].sentence}</span>
        <span className={styles.last}>{last ?? words.never}</span>
        <span className={styles.times} aria-hidden>
          {times > 0 && times}
        </span>
        {times > 0 && <span className="spoken">{words.fired(times)}</span>}
      </button>
    </li>
  );
});
