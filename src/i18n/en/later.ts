/**
 * Collects the messages that can load after the first render: descriptions of events, explanations, and the labels of lazily
 * loaded panels.
 */
import { logs } from './logWords.ts';
import { dict, handout, told, yourTurn } from './sideWords.ts';
import { briefly, followed, happened, ruled } from './happened/happened.ts';
import { inspector, whatIf } from './inspectorWords.ts';
import { timeline } from './timelineWords.ts';
import { breach } from './violations.ts';
import { why } from './why/whyWords.ts';

/**
 * In this table, `happened` describes an event in full and `briefly` in short, `followed` lists its side effects, and `ruled`
 * gives one rule's decision in it. `breach` explains a violation, and `told` holds the labels of the guided layout.
 */
export const later = {
  logs,
  briefly,
  dict,
  followed,
  handout,
  happened,
  ruled,
  inspector,
  timeline,
  told,
  whatIf,
  why,
  breach,
  yourTurn,
};
