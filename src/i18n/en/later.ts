/**
 * Collects the messages that can load after the first render: descriptions of events, explanations, and the labels of lazily
 * loaded panels.
 */
import { logMatrixWords } from './logWords.ts';
import { dictWords, handoutWords, guidedLayoutWords, suggestionWords } from './sidePanelWords.ts';
import { describeEventBriefly, listSideEffects, describeEvent, describeRuleDecision } from './events/describeEvent.ts';
import { inspectorWords, whatIfWords } from './inspectorWords.ts';
import { timelineWords } from './timelineWords.ts';
import { explainViolation } from './violations.ts';
import { whyWords } from './why/whyWords.ts';

/**
 * In this table, `happened` describes an event in full and `briefly` in short, `followed` lists its side effects, and `ruled`
 * gives one rule's decision in it. `breach` explains a violation, and `told` holds the labels of the guided layout.
 */
export const laterWords = {
  logs: logMatrixWords,
  briefly: describeEventBriefly,
  dict: dictWords,
  followed: listSideEffects,
  handout: handoutWords,
  happened: describeEvent,
  ruled: describeRuleDecision,
  inspector: inspectorWords,
  timeline: timelineWords,
  told: guidedLayoutWords,
  whatIf: whatIfWords,
  why: whyWords,
  breach: explainViolation,
  yourTurn: suggestionWords,
};
