/**
 * Collects all annotations for the code in the editor: the lines that ran in the step being shown, marks from other features, and
 * diagnostics.
 *
 * The annotations arrive asynchronously. After a keystroke, the run is replayed with the new code, and the simulation worker is
 * then asked to trace the step being shown. A trace is only used if it was made from exactly the text in the editor, since its
 * line numbers would otherwise be wrong. Until the new trace arrives, the hook keeps returning the previous marks, and CodeMirror
 * moves them with their lines. For example, inserting a line above a highlighted `if` moves the highlight down at once, and the
 * values beside it update after the replay. If a diagnostic note is involved, the marks update without waiting for the trace.
 */
import { useEffect, useEffectEvent, useMemo, useState } from 'react';
import type { HandlerExecutionTrace } from '../../../session/contract/pageCode.ts';
import { eventAt } from '../../../session/facts/eventWindow.ts';
import { runAsPendingOperation } from '../../../session/page/busy.ts';
import type { Diagnostic } from '../../../trace/userCodeReport.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { type EditorLineMark, useEditorState } from '../../state/editor/editorStore.ts';
import { changedLineNumbers } from '../../../base/lineDiff.ts';
import { useEditorSyncState } from '../../state/editor/editorSync.ts';
import { codeRunningOnNode } from '../../state/editor/runningCode.ts';
import { useEditorWords } from '../../state/language.tsx';
import { useCluster, useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { hasInlineValues, InlineLineValues } from './InlineLineValues.tsx';
import { DiagnosticNote } from './DiagnosticNote.tsx';
import {
  lineToScrollTo,
  type ChosenLoopIterations,
  firstViolation,
  blameEditedLine,
  handlerOutcomeOf,
  handlerTraceQueryOf,
  findCodeErrorEvent,
  chooseEventToAnnotate,
  type TracedLine,
  buildTracedLines,
} from './tracedLines.ts';

/** The recorded execution of a handler in user code that the editor shows, with the event in which it ran. */
export interface DisplayedHandlerTrace extends HandlerExecutionTrace {
  /** The event as it was in the traced run. Null if it is too far from the cursor to be available. */
  readonly traceEvent: TraceEvent | null;
}

/** Asks the engine to replay the step being shown with tracing. The previous result stays visible until the new one arrives. */
function useHandlerRun(): { readonly run: DisplayedHandlerTrace | null; readonly waits: boolean } {
  const page = usePage();
  const cluster = useCluster();
  const playing = usePageState((state) => state.playing);
  const remadeAt = useEditorSyncState((state) => state.rerunAtEvent);
  const subject = useClusterState((state) => chooseEventToAnnotate(state, playing, state.frame.eventCount !== remadeAt));
  // Event ids are only unique within a run and branch, so both are part of the request's identity.
  const setup = useClusterState((state) => state.setup);
  const branch = useClusterState((state) => state.frame.branch);
  const id = typeof subject === 'object' && subject !== null ? `message ${subject.id}` : subject;
  const asked = useMemo(() => ({ id, setup, branch }), [id, setup, branch]);
  const [answer, setAnswer] = useState<{ readonly asked: unknown; readonly run: DisplayedHandlerTrace | null } | null>(null);
  const ask = useEffectEvent(async () =>
    subject === null ? null : cluster.handlerRun(handlerTraceQueryOf(cluster.store.getState(), subject)),
  );
  useEffect(() => {
    let isWanted = true;
    void runAsPendingOperation(page.store, async () => {
      // If the engine fails, the page has already reported the error.
      const run = await ask().catch(() => null);
      if (isWanted) setAnswer({ asked, run: run && { ...run, traceEvent: eventAt(cluster.store.getState().events, run.event) } });
    });
    return () => {
      isWanted = false;
    };
  }, [page, cluster, asked]);
  return { run: answer?.run ?? null, waits: answer?.asked !== asked };
}

/** Everything that the editor shows in addition to the code itself. */
export interface EditorAnnotations {
  /** The step being shown, or null if there is none. */
  readonly run: DisplayedHandlerTrace | null;
  /** True if the step ran different code from what is in the editor. */
  readonly ranOtherCode: boolean;
  /** The lines that the step ran. Empty if it ran different code. */
  readonly traced: readonly TracedLine[];
  /** The number of the line to scroll to. */
  readonly mainLine: number | undefined;
  /** The annotations, sorted by line, at most one per line. */
  readonly marks: readonly EditorLineMark[];
  /** A note for a diagnostic that has no line. */
  readonly generalNote: EditorLineMark['note'];
  /** Shows the previous (-1) or next (1) loop iteration of a line. */
  readonly stepIteration: (line: number, by: -1 | 1) => void;
}

const NO_ROUNDS: ChosenLoopIterations = {};

/** Returns the annotations for the open code. `density` limits how many values are shown beside each line. */
export function useEditorAnnotations(density: 'wide' | 'brief'): EditorAnnotations {
  const page = usePage();
  const words = useEditorWords();
  const text = useEditorState((state) => state.text);
  const given = useEditorState((state) => state.marks);
  const checked = useEditorSyncState((state) => state.checked);
  const busy = useEditorSyncState((state) => state.busy);
  const stopping = useClusterState(findCodeErrorEvent);
  const { run, waits } = useHandlerRun();
  const start = useEditorState(({ open }) => open?.start ?? '');
  const breaks = useClusterState((state) => run !== null && firstViolation(state)?.event === run.event);
  const [choice, setChoice] = useState({ run, rounds: NO_ROUNDS });
  const rounds = choice.run === run ? choice.rounds : NO_ROUNDS;

  const fresh = useMemo((): EditorAnnotations => {
    const trace = run?.trace.text === text ? run.trace : null;
    const all: readonly TracedLine[] =
      trace === null || [...given.values()].some(({ alone }) => alone) ? [] : buildTracedLines(trace, rounds);
    const traced = breaks ? blameEditedLine(all, changedLineNumbers(start, text)) : all;
    const outcome = trace === null || traced !== all ? null : handlerOutcomeOf(trace);
    const choose = (of: TracedLine, round: number): void =>
      setChoice({ run, rounds: { ...rounds, [of.rounds]: Math.max(1, Math.min(of.rounds, round)) } });
    // If a failed test or a counterexample points to a line, a highlight on another would accuse correct code.
    const suspect = [...given.values()].findLast(({ suspectLine }) => suspectLine !== undefined)?.suspectLine;
    const ran = traced.map((each): EditorLineMark => {
      const outcomeText = trace === null || outcome === null ? null : words.lane.outcome(trace.node, outcome);
      const lane = hasInlineValues(each) ? (
        <InlineLineValues traced={each} outcome={outcomeText} density={density} onRound={(to) => choose(each, to)} />
      ) : undefined;
      return { line: each.line, tone: each.decided && suspect === undefined ? 'decided' : 'ran', lane };
    });
    const diagnosticMarks: EditorLineMark[] = [];
    if (checked?.text === text) {
      const sandboxError = checked.failure?.is === 'failed' ? checked.failure.error : undefined;
      if (checked.failure) diagnosticMarks.push(diagnosticMark(null, text, 'blamed', { refused: true, sandboxError }));
      else diagnosticMarks.push(...checked.slips.map((slip) => diagnosticMark(slip, text, 'warn', { refused: !checked.runs })));
    }
    const stop = stopping?.slip !== undefined && codeRunningOnNode(page, stopping.node, stopping.id) === text ? stopping : null;
    const { slip, node } = stop ?? trace ?? {};
    // If a failed test or a counterexample blames another line, the line that threw only suffered the consequence.
    const tone = suspect !== undefined && suspect !== slip?.line ? 'warn' : 'blamed';
    if (slip && node) diagnosticMarks.push(diagnosticMark(slip, text, tone, { stopped: { node, isDown: stop !== null } }));
    return {
      run,
      ranOtherCode: run !== null && trace === null && !waits,
      traced,
      mainLine:
        suspect ??
        (trace !== null && all.length > 0 && traced === all ? lineToScrollTo(trace) : traced.find(({ decided }) => decided)?.line),
      marks: mergeMarksByLine([
        ...ran,
        ...[...given.values()].flatMap(({ lines }) => lines),
        ...diagnosticMarks.filter(({ line }) => line > 0),
      ]),
      generalNote: diagnosticMarks.findLast(({ line }) => line === 0)?.note,
      stepIteration: (line, by) => traced.filter((each) => each.line === line).forEach((each) => choose(each, each.round + by)),
    };
  }, [page, words, text, given, checked, stopping, run, waits, rounds, density, breaks, start]);

  // Between a keystroke and the marks of the new run, keep the old marks, which move with their lines. Removing them would cause flicker.
  const [shown, setShown] = useState(fresh);
  const hasNotes = [...shown.marks, ...fresh.marks].some(({ note }) => note !== undefined);
  if (shown !== fresh && !busy && (!waits || hasNotes)) setShown(fresh);
  return shown;
}

/** Builds the line mark for a diagnostic. The mark's `line` is 0 if the diagnostic has no line. */
function diagnosticMark(
  slip: Diagnostic | null,
  text: string,
  tone: EditorLineMark['tone'],
  more: Omit<Parameters<typeof DiagnosticNote>[0], 'slip'>,
): EditorLineMark {
  const mark = { line: slip?.line ?? 0, tone, note: <DiagnosticNote slip={slip} {...more} /> };
  if (slip?.kind !== 'syntax' || slip.line === null) return mark;
  const from = slip.column - 1;
  const [word = ''] = /^(\w+|\S)/.exec(text.split('\n', slip.line).at(-1)?.slice(from) ?? '') ?? [];
  return { ...mark, columns: word === '' ? [from - 1, from] : [from, from + word.length] };
}

/**
 * Merges marks into one per line, sorted by line. A later mark's tone and note take precedence, and its values come before those
 * of an earlier mark.
 */
function mergeMarksByLine(marks: readonly EditorLineMark[]): EditorLineMark[] {
  const lines = new Map<number, EditorLineMark>();
  for (const mark of marks) {
    const before = lines.get(mark.line);
    const tone = mark.tone === 'ran' ? (before?.tone ?? 'ran') : mark.tone;
    const lane =
      mark.lane === undefined || before?.lane === undefined ? (
        (mark.lane ?? before?.lane)
      ) : (
        <>
          {mark.lane}
          {before.lane}
        </>
      );
    lines.set(mark.line, { ...mark, tone, lane, note: mark.note ?? before?.note });
  }
  return [...lines.values()].toSorted((a, b) => a.line - b.line);
}
