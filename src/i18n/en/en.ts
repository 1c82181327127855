/** English whole: the first catalogue, and the shape of every other. */
import { asked } from './asked.ts';
import { first } from './first.ts';
import { inLibrary } from './libraryWords.ts';
import { later } from './later.ts';

export const en = { ...first, ...later, ...inLibrary, ...asked };
