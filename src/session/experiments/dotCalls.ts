/** What the page asks of a thread that makes dots, and what it answers. */
import { type AskDot, type AskPlan, type DotBatch, dotsOf, playDot, type PlayedDot } from '../../experiments/askDots.ts';

/** A dot by its place. */
export type DotPlace = Pick<AskDot, 'column' | 'number'>;

export type DotCall = { readonly plan: AskPlan } & ({ readonly batch: DotBatch } | { readonly play: DotPlace });
export type DotAnswer = { readonly dots: readonly AskDot[]; readonly isLast: boolean } | { readonly played: PlayedDot };

/** `isDue`: whether the page should get the dots that are made so far. */
export function* answerCall(call: DotCall, isDue: () => boolean): Generator<DotAnswer, void, undefined> {
  if ('play' in call) {
    yield { played: playDot(call.plan, call.play.column, call.play.number) };
    return;
  }
  const dots: AskDot[] = [];
  for (const dot of dotsOf(call.plan, call.batch)) {
    dots.push(dot);
    if (isDue()) yield { dots: dots.splice(0), isLast: false };
  }
  yield { dots, isLast: true };
}
