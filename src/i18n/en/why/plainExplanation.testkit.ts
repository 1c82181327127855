/** Converts explanations to the plain text that the user would see, so that tests can compare them. */
import type { Explanation } from '../../../session/facts/why/whyQuestions.ts';
import { plainText, type RichText } from '../../text.ts';
import { whyWords as words } from './whyWords.ts';

/** Renders every part of an explanation as a plain string. Optional parts that are empty become null. */
export function renderPlainExplanation(why: Explanation) {
  const { question, answer, checks, remark } = words.format(why);
  const plainChecks = checks.map(({ text, section, value, state, paper }) => ({
    text: plainText(text),
    section,
    value: orNull(value),
    state,
    paper: orNull(paper),
  }));
  return {
    question: plainText(question),
    answer: plainText(answer),
    checks: plainChecks,
    remark: orNull(remark),
    chain: why.chain.map((link) => ({
      time: link.time,
      text: plainText(words.link(link)),
      state: link.state,
      event: link.kind === 'event' ? link.event.id : null,
      message: 'envelope' in link ? link.envelope.id : null,
    })),
    /** One line for each checked rule, with its state, section and comparison: `decides P5.1 2 < 4`. */
    ladder: plainChecks
      .filter(({ state }) => state !== 'fact')
      .map(({ state, section, value }) => `${state} ${section ?? ''} ${value ?? '–'}`),
    facts: plainChecks.filter(({ state }) => state === 'fact').map(({ text, value }) => [text, value]),
  };
}

function orNull(text: RichText): string | null {
  return text.length === 0 ? null : plainText(text);
}
