// The building blocks shared by all views of the inspector (the panel with details of the selected item): the header, the
// explanation, tables of fields, and lists of messages.

import { type ReactNode, useEffect, useRef } from 'react';
import type { Term } from '../../../raft/types.ts';
import type { CauseChainStep, Explanation } from '../../../session/facts/why/whyQuestions.ts';
import type { Envelope } from '../../../trace/event.ts';
import type { EventId, VirtualMs } from '../../../trace/ids.ts';
import type { EventSideEffect } from '../../../i18n/en/events/eventEffects.ts';
import { plainText } from '../../../i18n/text.ts';
import { PaperSectionTag } from '../../components/InlineMarks.tsx';
import { RichTextView } from '../../components/RichTextView.tsx';
import { termColorVars } from '../../components/termColors.ts';
import { useInspectionWords } from '../../state/language.tsx';
import { layoutStore } from '../../state/layoutStore.ts';
import { COUNTER_ANIMATION_PACE, useClockAnimation } from '../../state/motion.ts';
import { useCluster, usePage } from '../../state/PageProvider.tsx';
import { useIsTimed } from '../../state/useIsTimed.ts';
import type { NodeStateTopic } from '../../state/pointedNodeState.ts';
import { showPanel, uiStore, useUiState } from '../../state/uiStore.ts';
import { useWhyRequest, WhyAnnouncement } from './WhyAnnouncement.tsx';
import inspectorStyles from './Inspector.module.css';
import factTableStyles from './FactTable.module.css';
import clausesStyles from './Clauses.module.css';
import styles from './InspectorParts.module.css';

/**
 * Renders an inspector's header: the name of the selected item and its action buttons. `kicker` is the small line
 * above the title. `why` is what screen readers announce when the user asks "Why?".
 */
export function InspectorHeader({
  kicker,
  title,
  meta,
  actions,
  why,
}: {
  kicker: ReactNode;
  title: ReactNode;
  meta?: ReactNode;
  actions?: ReactNode;
  why: Explanation | string;
}) {
  const header = useRef<HTMLElement>(null);
  const request = useWhyRequest();
  // On a phone, the header's buttons fill the panel, and the answer comes after them.
  useEffect(() => {
    if (request !== null && layoutStore.getState().phone) header.current?.nextElementSibling?.scrollIntoView({ block: 'nearest' });
  }, [request]);
  return (
    <>
      <WhyAnnouncement why={why} />
      <header ref={header} className={`${inspectorStyles.block} ${inspectorStyles.head}`}>
        <div className={inspectorStyles.kicker}>{kicker}</div>
        <h2 className={inspectorStyles.title}>{title}</h2>
        {meta !== undefined && <div className={inspectorStyles.meta}>{meta}</div>}
        {actions !== undefined && <div className={inspectorStyles.actions}>{actions}</div>}
      </header>
    </>
  );
}

/** Renders the notice that the selected item doesn't exist at the current moment of the run. */
export function MissingSelectionNotice({ kicker, title, text }: { kicker: string; title: string; text: string }) {
  return (
    <>
      <InspectorHeader kicker={kicker} title={title} why={`${title}: ${text}`} />
      <div className={inspectorStyles.block}>{text}</div>
    </>
  );
}

export interface FieldValueRow {
  readonly label: string;
  /** One value per column. Null is shown as a dash. */
  readonly values: readonly ReactNode[];
  /** An explanation of the field, shown as a tooltip. */
  readonly hint?: string;
}

/** Renders a table with one row per field and one or more columns of values. With more than three columns, the labels get less space. */
export function FieldValueTable({
  title,
  columns,
  rows,
  topic,
}: {
  title: string;
  columns: readonly ReactNode[];
  rows: readonly FieldValueRow[];
  /** Lets a story's link scroll to this table. */
  topic?: NodeStateTopic;
}) {
  return (
    <table
      aria-label={title}
      data-topic={topic}
      className={columns.length > 3 ? `${factTableStyles.table} ${factTableStyles.narrow}` : factTableStyles.table}
    >
      <thead>
        <tr>
          <th scope="col" className={factTableStyles.title}>
            {title}
          </th>
          {columns.map((column, i) =>
            column === '' ? (
              <td key={i} />
            ) : (
              <th key={i} scope="col" className={factTableStyles.column}>
                {column}
              </th>
            ),
          )}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={row.label} title={row.hint}>
            <th scope="row" className={factTableStyles.label}>
              {row.label}
            </th>
            {row.values.map((value, i) => (
              <td key={i} className={factTableStyles.value}>
                {value ?? <span className={factTableStyles.muted}>–</span>}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Renders a term number, underlined in the term's colour. */
export function ColoredTermNumber({ term }: { term: Term }) {
  return (
    <span className={factTableStyles.term} style={termColorVars(term)}>
      {term}
    </span>
  );
}

/**
 * Renders a live countdown from the playhead to the virtual time `at`, such as `in 42 ms`. `format` can embed that text in a
 * longer phrase.
 */
export function Countdown({ at, format = (left) => left }: { at: VirtualMs; format?: (left: string) => string }) {
  const { until } = useInspectionWords().inspector;
  return <PlayheadText text={(now) => format(until(at, now))} />;
}

/** Renders the number of virtual milliseconds from `since` to the playhead, updated live. */
export function ElapsedMs({ since, format = String }: { since: number; format?: (ms: number) => string }) {
  return <PlayheadText text={(now) => format(Math.max(0, Math.round(now - since)))} />;
}

/** Renders a text that depends on the playhead's time. The playback clock writes it straight to the DOM, without a React render. */
function PlayheadText({ text }: { text: (now: VirtualMs) => string }) {
  const ref = useRef<HTMLSpanElement>(null);
  useClockAnimation((now) => {
    const written = text(now);
    if (ref.current !== null && ref.current.textContent !== written) ref.current.textContent = written;
  }, COUNTER_ANIMATION_PACE);
  return <span ref={ref} translate="no" />;
}

/** Renders a list of messages, each followed by a short detail. Clicking a row selects its message. */
export function ClickableMessageList({
  title,
  messages,
  renderDetail,
}: {
  title: string;
  messages: readonly Envelope[];
  renderDetail: (envelope: Envelope) => ReactNode;
}) {
  const { messages: words } = useInspectionWords();
  const cluster = useCluster();
  return (
    <>
      <h3 className={clausesStyles.heading}>{title}</h3>
      <ul>
        {messages.map((envelope) => (
          <li key={envelope.id}>
            <button type="button" className={clausesStyles.row} onClick={() => cluster.select({ kind: 'message', message: envelope.id })}>
              <span>{words.title(envelope.message)}</span>
              <span className={clausesStyles.value}>{renderDetail(envelope)}</span>
            </button>
          </li>
        ))}
      </ul>
    </>
  );
}

/** Renders a chain of causes in time order, with expected future steps dashed. Clicking a step shows its moment, or else its message. */
function CauseChain({ why }: { why: Explanation }) {
  const { inspector, why: words } = useInspectionWords();
  const page = usePage();
  const cluster = useCluster();
  const hasClock = useIsTimed();
  const visited = useUiState(({ heldExplanation }) => heldExplanation?.cause);
  const visit = (cause: CauseChainStep, event: EventId | null): void => {
    if (event === null) return 'envelope' in cause ? cluster.select({ kind: 'message', message: cause.envelope.id }) : undefined;
    const about = cluster.store.getState().selection ?? { kind: 'event', event: why.about.kind === 'event' ? why.about.event.id : event };
    page.pause();
    uiStore.setState({ heldExplanation: { about, why, cause } });
    cluster.select(about);
    cluster.seekEvent(event);
  };
  if (why.chain.length === 0) return null;
  return (
    <ol className={styles.chain} aria-label={inspector.howItCame}>
      {why.chain.map((link, i) => {
        const event = link.kind === 'event' ? link.event.id : link.kind === 'sent' ? link.envelope.sentBy : null;
        const Item = event === null && !('envelope' in link) ? 'div' : 'button';
        const isVisited = link === visited;
        return (
          <li key={i} className={styles.row} data-state={link.state}>
            <Item className={styles.item} aria-current={isVisited} autoFocus={isVisited} onClick={() => visit(link, event)}>
              <span className={styles.time}>
                {hasClock ? link.time !== null && inspector.seconds(link.time) : event !== null && `#${event}`}
              </span>
              <span className={styles.dot} aria-hidden />
              <span className={styles.text}>
                {link.state === 'expected' && <span className="spoken">{inspector.expected}</span>}
                <RichTextView text={words.link(link)} noLinks={Item === 'button'} />
              </span>
            </Item>
          </li>
        );
      })}
    </ol>
  );
}

/** Lists the other effects of the same event, each with the numbers that were compared. */
function SideEffectList({ clauses }: { clauses: readonly EventSideEffect[] }) {
  const words = useInspectionWords().inspector;
  return (
    <section aria-label={words.followed}>
      <h3 className={clausesStyles.heading}>{words.sameMoment}</h3>
      <ul>
        {clauses.map((clause, i) => (
          <li key={i} className={clausesStyles.row}>
            <span>
              <RichTextView text={clause.text} />
            </span>
            {clause.numbers !== null && <span className={clausesStyles.value}>{clause.numbers}</span>}
          </li>
        ))}
      </ul>
    </section>
  );
}

/**
 * Renders an explanation: the question, its answer, the rules checked with their values, the chain of causes, and any side
 * effects. Set `answered` to omit the answer when the header already states it.
 */
export function ExplanationView({ why, answered = false }: { why: Explanation; answered?: boolean }) {
  const { inspector, yourTurn, why: words } = useInspectionWords();
  const { question, answer, sections, checks, remark, also } = words.format(why);
  return (
    <section aria-label={plainText(question)} data-testid="why">
      <div className={styles.top}>
        <h3 className={styles.question}>
          <RichTextView text={question} noLinks />
        </h3>
        {sections.some((section) => section.includes('Fig. 2')) ? (
          <button type="button" className={styles.figure} title={yourTurn.showFigure2} onClick={() => showPanel('figure2')}>
            <PaperSectionTag sections={sections} compact />
          </button>
        ) : (
          <PaperSectionTag sections={sections} compact />
        )}
      </div>
      {!answered && (
        <p className={styles.answer}>
          <RichTextView text={answer} />
        </p>
      )}
      {checks.length > 0 && (
        <ul className={styles.checks}>
          {checks.map(({ text, value, state, paper }, i) => (
            <li key={i} className={styles.check} data-state={state}>
              <span>
                <span className="spoken">{inspector.rules[state]}</span>
                <RichTextView text={text} />
                {paper.length > 0 && (
                  <span className={styles.paper}>
                    <RichTextView text={paper} />
                  </span>
                )}
              </span>
              {value.length > 0 && (
                <span className={styles.value}>
                  <RichTextView text={value} />
                </span>
              )}
            </li>
          ))}
        </ul>
      )}
      {remark.length > 0 && (
        <p className={styles.remark}>
          <RichTextView text={remark} />
        </p>
      )}
      <CauseChain why={why} />
      {also.length > 0 && (
        <div className={styles.also}>
          <SideEffectList clauses={also} />
        </div>
      )}
    </section>
  );
}
