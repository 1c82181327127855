// Two clusters side by side in figures, row by row.

import type { NodeId, Term } from '../../raft/types.ts';
import type { RunSetup } from '../../trace/run.ts';
import type { Frame } from '../contract/frame.ts';
import { committedIndex, highestTerm, isHindered, leadersOf, termOnShow } from './clusterFacts.ts';
import { differingOptions, type OptionEntry } from './optionBook.ts';

/** What is counted, in the order of the table. */
export type FigureId = 'term' | 'leader' | 'elections' | 'leaders' | 'leaderless' | 'messages' | 'refusals' | 'rollbacks' | 'committed';

export type FigureValue =
  | { readonly kind: 'count'; readonly count: number }
  /** Virtual time, in whole ms. */
  | { readonly kind: 'ms'; readonly ms: number }
  | { readonly kind: 'term'; readonly term: Term }
  /** `hindered`: it can’t commit. Several lead only where a property is broken. */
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
  elections: ({ figures: { elections } }) => count(elections),
  leaders: ({ figures: { leaders } }) => count(leaders),
  leaderless: ({ figures: { leaderlessMs } }) => ({ kind: 'ms', ms: Math.round(leaderlessMs) }),
  messages: ({ figures: { messages } }) => count(messages),
  refusals: ({ figures: { refusals } }) => count(refusals),
  rollbacks: ({ figures: { rollbacks } }) => count(rollbacks),
  committed: (frame) => count(committedIndex(frame)),
};

const ids = Object.keys(figures) as FigureId[];

/** One cluster's figures as a key: the same key, the same table. */
export function figuresKey(frame: Frame): string {
  return JSON.stringify(ids.map((id) => figures[id](frame)));
}

/** Every figure of both, in one order. */
export function comparedFigures(a: Frame, b: Frame): ComparedFigure[] {
  return ids.map((id) => {
    const [left, right] = [figures[id](a), figures[id](b)];
    return { id, a: left, b: right, differs: measure(left) !== measure(right) };
  });
}

/** What is compared: of a leader who it is and whether it can commit, whatever its term. */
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

// In what the two sides of a comparison differ.

export interface Differences {
  readonly options: readonly OptionEntry[];
  /** They don't have the same bugs. */
  readonly bugs: boolean;
  /** Somebody's code runs on other nodes. */
  readonly code: boolean;
}

export function differencesOf(a: RunSetup, b: RunSetup): Differences {
  return {
    options: differingOptions(a.cluster.options, b.cluster.options),
    bugs: a.cluster.bugs.join() !== b.cluster.bugs.join(),
    code: a.cluster.code?.nodes?.join() !== b.cluster.code?.nodes?.join(),
  };
}
