/** What is said once something has happened, and by panels that come in files of their own. */
import { logs } from './logWords.ts';
import { dict, handout, told, yourTurn } from './sideWords.ts';
import { briefly, followed, happened, ruled } from './happened/happened.ts';
import { inspector, whatIf } from './inspectorWords.ts';
import { timeline } from './timelineWords.ts';
import { breach } from './violations.ts';
import { why } from './why/whyWords.ts';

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
