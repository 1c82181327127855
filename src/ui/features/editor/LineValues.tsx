/**
 * Renders the annotations of a line of user code: the values that it used, shown beside it, and the explanation of a diagnostic,
 * shown under it.
 */
import { ChevronLeft, ChevronRight } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Message } from '../../../raft/messages.ts';
import type { NodeId } from '../../../raft/types.ts';
import { messageKind } from '../../../session/facts/messageKind.ts';
import type { CodeTracePoint, Diagnostic, TracedValue } from '../../../trace/userCodeReport.ts';
import { Button } from '../../components/Button.tsx';
import { MessageShape } from '../../components/StageShapes.tsx';
import { termColors, termColorVars } from '../../components/termColors.ts';
import { useEditorState } from '../../state/editor/editorStore.ts';
import { useEditorWords } from '../../state/language.tsx';
import { useCluster } from '../../state/PageProvider.tsx';
import styles from './UserCodeEditor.module.css';
import type { TracedLine } from './tracedLines.ts';

/** Renders a message's icon in the colour of its term. */
export function MessageIcon({ message }: { message: Message }) {
  return (
    <svg className={styles.glyph} width={16} height={16} viewBox="-10 -10 20 20" style={termColorVars(message.term)} aria-hidden>
      <MessageShape kind={messageKind(message)} />
    </svg>
  );
}

function Value({ value: { text, term } }: { value: TracedValue }) {
  return term === undefined ? text : <b style={{ color: termColors(term).ink }}>{text}</b>;
}

/** Returns whether a value is a boolean, for which showing "yes" or "no" is enough. */
const isBoolean = ({ text }: TracedValue): boolean => text === 'true' || text === 'false';

const operatorSymbols: Readonly<Record<string, string>> = { '===': '=', '==': '=', '!==': '≠', '!=': '≠', '<=': '≤', '>=': '≥' };

function Mark({ mark, alone, outcome }: { mark: CodeTracePoint; alone: boolean; outcome: string | null }): ReactNode {
  const { lane: words } = useEditorWords();
  const word = (text: string) => <span className={styles.word}>{text}</span>;
  switch (mark.kind) {
    case 'called':
      return (
        <span>
          <span className={styles.sign}>{'{ '}</span>
          {mark.values.map((value, i) => (
            <span key={value.name} title={value.name}>
              {i > 0 && ', '}
              <Value value={value} />
            </span>
          ))}
          <span className={styles.sign}>{' }'}</span>
        </span>
      );
    case 'compared':
      return (
        <span>
          <Value value={mark.left} /> <span className={styles.sign}>{operatorSymbols[mark.operator] ?? mark.operator}</span>{' '}
          <Value value={mark.right} /> {word(words.answer(mark.result, outcome))}
        </span>
      );
    case 'tested':
      return (
        <span>
          {isBoolean(mark.value) ? (
            !alone && /^!?\w+$/.test(mark.text) && `${mark.text} `
          ) : (
            <>
              <Value value={mark.value} />{' '}
            </>
          )}
          {word(words.answer(mark.result, outcome))}
        </span>
      );
    case 'set':
      return (
        <span>
          {(!alone || mark.field.includes('.')) && word(`${mark.field.replace(alone ? /^\w+\./ : /^$/, '')} `)}
          <Value value={mark.from} /> <span className={styles.sign}>→</span> <Value value={mark.to} />
        </span>
      );
    case 'sent':
      return (
        <span>
          <MessageIcon message={mark.message} /> {word(words.sent(mark.message.to, messageKind(mark.message)))}
        </span>
      );
    case 'did':
      return word(words.did(mark.what, mark.value?.text ?? null));
    case 'printed':
      return <span>{mark.text}</span>;
    case 'returned':
      return (
        <span>
          {word(words.returns)} <Value value={mark.value} />
        </span>
      );
    case 'branched':
      return null;
  }
}

/** The number of values that fit beside a line. The last ones are shown, since they decided the line's result; the tooltip has all. */
const MAX_INLINE_VALUES = { wide: 2, brief: 1 } as const;

interface LineValuesProps {
  readonly traced: TracedLine;
  /** The step's outcome in words, to show if this is the deciding line. */
  readonly outcome: string | null;
  readonly density: keyof typeof MAX_INLINE_VALUES;
  readonly onRound: (round: number) => void;
}

/** Returns whether there is anything to show beside an executed line. */
export function hasValuesToShow({ marks, rounds }: TracedLine): boolean {
  return rounds > 1 || marks.some((mark) => mark.kind !== 'branched' && (mark.kind !== 'called' || mark.values.length > 0));
}

/**
 * Shows the values that an executed line used, with buttons to step through its loop iterations. Hidden from screen readers,
 * which get the same information from `StepAnnouncer`.
 */
export function LineValues({ traced: { marks: all, round, rounds, isChosen, decided }, outcome, density, onRound }: LineValuesProps) {
  const { lane: words } = useEditorWords();
  const marks = all.filter(({ kind }) => kind !== 'branched');
  const settled = marks.findLast(({ kind }) => kind === 'compared' || kind === 'tested');
  const shown = decided && settled !== undefined ? marks.slice(0, marks.indexOf(settled) + 1) : marks;
  const turn = (by: -1 | 1, Icon: typeof ChevronLeft) => (
    <button
      type="button"
      tabIndex={-1}
      title={words.turn(by)}
      disabled={round + by < 1 || round + by > rounds}
      onMouseDown={(event) => event.preventDefault()}
      onClick={() => onRound(round + by)}
    >
      <Icon size={12} />
    </button>
  );
  return (
    <span className={styles.lane} data-decided={decided || undefined} title={words.all(marks)} aria-hidden>
      {shown.slice(decided ? -1 : -MAX_INLINE_VALUES[density]).map((mark, i) => (
        <Mark key={i} mark={mark} alone={marks.length === 1} outcome={decided && mark === settled && density === 'wide' ? outcome : null} />
      ))}
      {rounds > 1 && (
        <span className={styles.rounds}>
          {turn(-1, ChevronLeft)}
          {words.round(isChosen ? round : rounds, rounds)}
          {turn(1, ChevronRight)}
        </span>
      )}
    </span>
  );
}

/** Returns the replacement that fixes a diagnostic, or null if it suggests none. */
function quickFixOf(slip: Diagnostic): { readonly wrong: string; readonly right: string } | null {
  if (slip.kind === 'chance') return slip.name.startsWith('Math.random') ? { wrong: 'Math.random', right: 'node.random' } : null;
  if (slip.kind === 'misspeltField') return { wrong: slip.field, right: slip.near };
  return slip.kind === 'unknownName' && slip.near !== null ? { wrong: slip.name, right: slip.near } : null;
}

interface DiagnosticNoteProps {
  /** The diagnostic, or null if the code hung at an unknown line. */
  readonly slip: Diagnostic | null;
  /** The node that the error stopped, and whether that node is still down. */
  readonly stopped?: { readonly node: NodeId; readonly isDown: boolean };
  /** True if the nodes can't run this code at all. */
  readonly refused?: boolean;
}

/** Explains a diagnostic, with buttons to apply a quick fix, restart the stopped node or undo the last edit. */
export function DiagnosticNote({ slip, stopped, refused = false }: DiagnosticNoteProps) {
  const { slips: words } = useEditorWords();
  const cluster = useCluster();
  const kept = useEditorState((state) => state.open?.kept);
  const [first, ...rest] = (slip === null ? words.stuck : words.sentence(slip)).split(/(?<=[.?!]) (?=[A-Z])/);
  const quickFix = slip === null ? null : quickFixOf(slip);
  const earlier = stopped !== undefined || (refused && slip?.kind !== 'syntax') ? (kept?.beforeLastChange() ?? null) : null;
  const applyFix = ({ wrong, right }: NonNullable<typeof quickFix>): void => {
    const name = new RegExp(`\\b${wrong.replaceAll(/\W/g, '\\$&')}\\b`, 'g');
    const lines = kept?.store.getState().text.split('\n') ?? [];
    kept?.recordEdit(lines.map((line, i) => (i + 1 === slip?.line ? line.replace(name, () => right) : line)).join('\n'));
  };
  return (
    <div className={styles.slip} data-stopped={stopped !== undefined || undefined} data-testid="slip">
      <p>
        <strong>{stopped === undefined ? first : words.stopped(stopped.node)}</strong>{' '}
        {[...(stopped === undefined ? [] : [first]), ...rest, ...(refused ? [words.meanwhile] : [])].join(' ')}
      </p>
      {(quickFix !== null || earlier !== null || stopped?.isDown === true) && (
        <div className={styles.buttons}>
          {quickFix !== null && <Button onClick={() => applyFix(quickFix)}>{words.use(quickFix.right)}</Button>}
          {stopped?.isDown === true && (
            <Button
              look={quickFix === null ? 'plain' : 'quiet'}
              onClick={() => void cluster.command({ type: 'restart', node: stopped.node })}
            >
              {words.restart(stopped.node)}
            </Button>
          )}
          {earlier !== null && (
            <Button look="quiet" onClick={() => kept?.replace(earlier.text, 'version')}>
              {words.undo}
            </Button>
          )}
        </div>
      )}
    </div>
  );
}
