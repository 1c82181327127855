/** Converts explanations to the plain text that the user would see, so that tests can compare them. */
import type { Why } from '../../../session/facts/why/whyQuestions.ts';
import { plain, type Text } from '../../text.ts';
import { why as words } from './whyWords.ts';

/** Renders every part of an explanation as a plain string. Optional parts that are empty become null. */
export function said(why: Why) {
  const { question, answer, checks, remark } = words.told(why);
  const told = checks.map(({ text, section, value, state, paper }) => ({
    text: plain(text),
    section,
    value: orNull(value),
    state,
    paper: orNull(paper),
  }));
  return {
    question: plain(question),
    answer: plain(answer),
    checks: told,
    remark: orNull(remark),
    chain: why.chain.map((link) => ({
      time: link.time,
      text: plain(words.link(link)),
      state: link.state,
      event: link.kind === 'event' ? link.event.id : null,
      message: 'envelope' in link ? link.envelope.id : null,
    })),
    /** One line for each checked rule, with its state, section and comparison: `decides P5.1 2 < 4`. */
    ladder: told.filter(({ state }) => state !== 'fact').map(({ state, section, value }) => `${state} ${section ?? ''} ${value ?? '–'}`),
    facts: told.filter(({ state }) => state === 'fact').map(({ text, value }) => [text, value]),
  };
}

function orNull(text: Text): string | null {
  return text.length === 0 ? null : plain(text);
}
