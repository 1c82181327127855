/** What is said once something has happened, and by panels that come in files of their own. */
import { dict } from './dict.ts';
import { handout } from './handout.ts';
import { briefly, followed, happened, ruled } from './happened/happened.ts';
import { inspector } from './inspector.ts';
import { timeline } from './timeline.ts';
import { told } from './told.ts';
import { whatIf } from './whatIf.ts';
import { why } from './why/why.ts';
import { breach } from './breach.ts';
import { yourTurn } from './yourTurn.ts';

export const later = {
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
