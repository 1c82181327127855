// Builds the table of metrics for a side-by-side comparison of two clusters, and finds the settings in which they differ.

import type { NodeId, Term } from '../../raft/types.ts';
import type { RunSetup } from '../../trace/run.ts';
import type { Frame } from '../contract/frame.ts';
import { committedIndex, highestTerm, isHindered, leadersOf, termOnShow } from './clusterFacts.ts';
import { differingOptions, type OptionEntry } from './optionBook.ts';

/** Identifies a row of the comparison table. The ids are listed in table order. */
export type FigureId = 'term' | 'leader' | 'elections' | 'leaders' | 'leaderless' | 'messages' | 'refusals' | 'rollbacks' | 'committed';

export type FigureValue =
  | { readonly kind: 'count'; readonly count: number }
  /** A duration in whole virtual ms. */
  | { readonly kind: 'ms'; readonly ms: number }
  | { readonly kind: 'term'; readonly term: Term }
  /** `hindered` means that the leader cannot commit. There are several leaders only if Election Safety is violated. */
  | { readonly kind: 'leader'; readonly leaders: readonly NodeId[]; readonly term: Term; readonly hindered: boolean }
  | { readonly kind: 'nobody' };

export interface ComparedFigure {
  readonly id: FigureId;
  readonly a: FigureValue;
  readonly b: FigureValue;
  readonly differs: boolean;
}

const count = (value: number): FigureValue => ({ kind: 'count', count: value });

const figures: Readonly<Record<FigureId, (frame: Frame) => FigureValue>> = {
  term: (frame) => ({ kind: 'term', term: highestTerm(frame) }),
  leader: (frame) => {
    const leaders = leadersOf(frame).map(({ id }) => id);
    return leaders.length === 0 ? { kind: 'nobody' } : { kind: 'leader', leaders, term: termOnShow(frame), hindered: isHindered(frame) };
  },
  elections: ({ metrics: { elections } }) => count(elections),
  leaders: ({ metrics: { leaders } }) => count(leaders),
  leaderless: ({ metrics: { leaderlessMs } }) => ({ kind: 'ms', ms: Math.round(leaderlessMs) }),
  messages: ({ metrics: { messages } }) => count(messages),
  refusals: ({ metrics: { refusals } }) => count(refusals),
  rollbacks: ({ metrics: { rollbacks } }) => count(rollbacks),
  committed: (frame) => count(committedIndex(frame)),
};

const ids = Object.keys(figures) as FigureId[];

/** Serialises one cluster's metrics into a string that changes exactly when they do, so that the table is re-rendered only then. */
export function figuresKey(frame: Frame): string {
  return JSON.stringify(ids.map((id) => figures[id](frame)));
}

/** Returns the rows of the comparison table: every metric for both clusters, and whether the values differ. */
export function comparedFigures(a: Frame, b: Frame): ComparedFigure[] {
  return ids.map((id) => {
    const [left, right] = [figures[id](a), figures[id](b)];
    return { id, a: left, b: right, differs: measure(left) !== measure(right) };
  });
}

/**
 * Reduces a metric to the value that decides whether two clusters differ. Leaders are compared by id and ability to commit,
 * ignoring the term.
 */
function measure(value: FigureValue): number | string | null {
  switch (value.kind) {
    case 'count':
      return value.count;
    case 'ms':
      return value.ms;
    case 'term':
      return value.term;
    case 'leader':
      return `${value.leaders.join()} ${value.hindered}`;
    case 'nobody':
      return null;
  }
}

// The settings in which the two clusters of a comparison differ.

export interface Differences {
  readonly options: readonly OptionEntry[];
  /** True if they have different bugs switched on. */
  readonly bugs: boolean;
  /** True if they run user code on different sets of nodes. */
  readonly code: boolean;
}

export function differencesOf(a: RunSetup, b: RunSetup): Differences {
  return {
    options: differingOptions(a.cluster.options, b.cluster.options),
    bugs: a.cluster.bugs.join() !== b.cluster.bugs.join(),
    code: a.cluster.code?.nodes?.join() !== b.cluster.code?.nodes?.join(),
  };
}
