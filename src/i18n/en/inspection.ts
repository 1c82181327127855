/** Collects the messages of the inspector and of *Why?*, which aren't needed until the user selects something. */
import { describeRuleDecision } from './events/eventEffects.ts';
import { inspectorWords, whatIfWords } from './inspectorWords.ts';
import { messageDetailWords } from './messageDetails.ts';
import { whyWords } from './why/whyWords.ts';

export const inspectionWords = {
  inspector: inspectorWords,
  messages: messageDetailWords,
  ruleDecision: describeRuleDecision,
  whatIf: whatIfWords,
  why: whyWords,
};
