/** The hunt as a job of the sandbox. */
import type { Pieces } from '../../base/pieces.ts';
import type { CodeLens } from '../../fuzzer/blame.ts';
import { findAgain } from '../../fuzzer/explainFind.ts';
import { hunt } from '../../fuzzer/hunt.ts';
import type { HuntBudget, HuntFind, HuntProgress, HuntTarget } from '../../fuzzer/huntFind.ts';
import { SAVING_RAFT, SNAPSHOT_RAFT } from '../../userCode/texts/variants.ts';
import { WHOLE_RAFT } from '../../userCode/texts/wholeRaft.ts';
import { traceEvent } from '../../userCode/traceCode.ts';
import type { ClusterCode } from '../../trace/run.ts';

/** `clean`: an earlier version of the code, in which a hunt has found nothing. */
export function codeLens(clean: string | null = null): CodeLens {
  return { trace: traceEvent, rightTexts: [...(clean === null ? [] : [clean]), WHOLE_RAFT, SAVING_RAFT, SNAPSHOT_RAFT] };
}

export interface HuntOrder {
  readonly target: HuntTarget;
  readonly seed: number;
  readonly budget: HuntBudget;
  readonly clean?: string | null;
}

/** Figures that only count up are told this often. */
const TELL_MS = 200;

export function* huntJob({ target, seed, budget, clean }: HuntOrder, now: () => number): Pieces<HuntProgress | null, HuntProgress> {
  const pieces = hunt(target, seed, budget, codeLens(clean));
  let told: { readonly at: number; readonly progress: HuntProgress } | null = null;
  for (let next = pieces.next(); ; next = pieces.next()) {
    if (next.done === true) return next.value;
    const { phase, find } = next.value;
    const isNews: boolean = told === null || now() - told.at >= TELL_MS || phase !== told.progress.phase || find !== told.progress.find;
    if (isNews) told = { at: now(), progress: next.value };
    yield isNews ? next.value : null;
  }
}

export interface FindAgainOrder extends Pick<HuntFind, 'kept' | 'origin'> {
  readonly code: ClusterCode;
  readonly clean: string | null;
}

/** Null: with this code the find's steps break nothing. */
export function findAgainJob(order: FindAgainOrder): ReturnType<typeof findAgain> {
  return findAgain(order, order.code, codeLens(order.clean));
}
