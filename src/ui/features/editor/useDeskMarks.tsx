/** All that is marked in the open text: what ran in the step on show, what other features mark, and slips. */
import { useEffect, useEffectEvent, useMemo, useState } from 'react';
import type { HandlerRun } from '../../../session/contract/pageCode.ts';
import { eventAt } from '../../../session/facts/eventWindow.ts';
import { whileBusy } from '../../../session/page/busy.ts';
import type { CodeSlip } from '../../../trace/code.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { type LineMark, useDesk } from '../../state/editor/desk.ts';
import { changedLines } from '../../state/editor/keptTexts.ts';
import { textOfRun, useWriting } from '../../state/editor/writing.ts';
import { useEditorWords } from '../../state/language.tsx';
import { useCluster, useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { hasValues, LineValues, SlipNote } from './LineValues.tsx';
import {
  chiefLine,
  type ChosenRounds,
  firstBreach,
  withSuspect,
  outcomeOf,
  questionOf,
  stoppingEvent,
  subjectOf,
  type TracedLine,
  tracedLines,
} from './tracedLines.ts';

export interface ShownStep extends HandlerRun {
  /** As it was in the run that the trace is of; null: it's far from the cursor. */
  readonly happened: TraceEvent | null;
}

/** The step on show, made again with marks. While the next one is asked for, the last one stays. */
function useHandlerRun(): { readonly run: ShownStep | null; readonly waits: boolean } {
  const page = usePage();
  const cluster = useCluster();
  const playing = usePageState((state) => state.playing);
  const remadeAt = useWriting((state) => state.remadeAt);
  const subject = useClusterState((state) => subjectOf(state, playing, state.frame.eventCount !== remadeAt));
  // Another run has other events under the same numbers.
  const setup = useClusterState((state) => state.setup);
  const branch = useClusterState((state) => state.frame.branch);
  const id = typeof subject === 'object' && subject !== null ? `message ${subject.id}` : subject;
  const asked = useMemo(() => ({ id, setup, branch }), [id, setup, branch]);
  const [answer, setAnswer] = useState<{ readonly asked: unknown; readonly run: ShownStep | null } | null>(null);
  const ask = useEffectEvent(async () => (subject === null ? null : cluster.handlerRun(questionOf(cluster.store.getState(), subject))));
  useEffect(() => {
    let isWanted = true;
    void whileBusy(page.store, async () => {
      // If the engine can't say, the page has told why.
      const run = await ask().catch(() => null);
      if (isWanted) setAnswer({ asked, run: run && { ...run, happened: eventAt(cluster.store.getState().events, run.event) } });
    });
    return () => {
      isWanted = false;
    };
  }, [page, cluster, asked]);
  return { run: answer?.run ?? null, waits: answer?.asked !== asked };
}

export interface DeskMarks {
  /** Null: no step is on show. */
  readonly run: ShownStep | null;
  /** The step ran another text than the editor's. */
  readonly isOther: boolean;
  /** Of that step; none if it ran another text. */
  readonly traced: readonly TracedLine[];
  /** Of those, the one to bring into sight. */
  readonly chief: number | undefined;
  /** By line. */
  readonly marks: readonly LineMark[];
  /** About no single line. */
  readonly general: LineMark['note'];
  /** Shows the round before or after the one that this line shows. */
  readonly turn: (line: number, by: -1 | 1) => void;
}

const NO_ROUNDS: ChosenRounds = {};

export function useDeskMarks(room: 'wide' | 'brief'): DeskMarks {
  const page = usePage();
  const words = useEditorWords();
  const text = useDesk((state) => state.text);
  const given = useDesk((state) => state.marks);
  const checked = useWriting((state) => state.checked);
  const busy = useWriting((state) => state.busy);
  const stopping = useClusterState(stoppingEvent);
  const { run, waits } = useHandlerRun();
  const start = useDesk(({ open }) => open?.start ?? '');
  const breaks = useClusterState((state) => run !== null && firstBreach(state)?.event === run.event);
  const [choice, setChoice] = useState({ run, rounds: NO_ROUNDS });
  const rounds = choice.run === run ? choice.rounds : NO_ROUNDS;

  const fresh = useMemo((): DeskMarks => {
    const trace = run?.trace.text === text ? run.trace : null;
    const all: readonly TracedLine[] = trace === null || [...given.values()].some(({ alone }) => alone) ? [] : tracedLines(trace, rounds);
    const traced = breaks ? withSuspect(all, changedLines(start, text)) : all;
    const outcome = trace === null || traced !== all ? null : outcomeOf(trace);
    const choose = (of: TracedLine, round: number): void =>
      setChoice({ run, rounds: { ...rounds, [of.rounds]: Math.max(1, Math.min(of.rounds, round)) } });
    const ran = traced.map((each): LineMark => {
      const said = trace === null || outcome === null ? null : words.lane.outcome(trace.node, outcome);
      const lane = hasValues(each) ? <LineValues traced={each} outcome={said} room={room} onRound={(to) => choose(each, to)} /> : undefined;
      return { line: each.line, tone: each.decided ? 'decided' : 'ran', lane };
    });
    const slips: LineMark[] = [];
    if (checked?.text === text) {
      if (checked.stuck === true) slips.push(slipMark(null, text, 'blamed', { refused: true }));
      else slips.push(...checked.slips.map((slip) => slipMark(slip, text, 'warn', { refused: !checked.runs })));
    }
    const stop = stopping?.slip !== undefined && textOfRun(page, stopping.node, stopping.id) === text ? stopping : null;
    if (stop?.slip !== undefined && stop.node !== null)
      slips.push(slipMark(stop.slip, text, 'blamed', { stopped: { node: stop.node, isDown: true } }));
    else if (trace !== null && trace.slip !== null)
      slips.push(slipMark(trace.slip, text, 'blamed', { stopped: { node: trace.node, isDown: false } }));
    return {
      run,
      isOther: run !== null && trace === null && !waits,
      traced,
      chief:
        trace === null || all.length === 0 ? undefined : traced === all ? chiefLine(trace) : traced.find(({ decided }) => decided)?.line,
      marks: merged([...ran, ...[...given.values()].flatMap(({ lines }) => lines), ...slips.filter(({ line }) => line > 0)]),
      general: slips.findLast(({ line }) => line === 0)?.note,
      turn: (line, by) => traced.filter((each) => each.line === line).forEach((each) => choose(each, each.round + by)),
    };
  }, [page, words, text, given, checked, stopping, run, waits, rounds, room, breaks, start]);

  // Between a key and the new run's marks, the old ones move with their lines. Taking them away would make the text flicker.
  const [shown, setShown] = useState(fresh);
  const hasNotes = [...shown.marks, ...fresh.marks].some(({ note }) => note !== undefined);
  if (shown !== fresh && !busy && (!waits || hasNotes)) setShown(fresh);
  return shown;
}

/** `line` is 0 where the slip has none. */
function slipMark(
  slip: CodeSlip | null,
  text: string,
  tone: LineMark['tone'],
  more: Omit<Parameters<typeof SlipNote>[0], 'slip'>,
): LineMark {
  const mark = { line: slip?.line ?? 0, tone, note: <SlipNote slip={slip} {...more} /> };
  if (slip?.kind !== 'syntax' || slip.line === null) return mark;
  const from = slip.column - 1;
  const [word = ''] = /^(\w+|\S)/.exec(text.split('\n', slip.line).at(-1)?.slice(from) ?? '') ?? [];
  return { ...mark, columns: word === '' ? [from - 1, from] : [from, from + word.length] };
}

/** One for each line, in their order. A later one has the say, and its lane comes before an earlier one's. */
function merged(marks: readonly LineMark[]): LineMark[] {
  const lines = new Map<number, LineMark>();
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
