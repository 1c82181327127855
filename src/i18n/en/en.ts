/** Merges the four general parts of the English catalogue into one object, for code that needs them without loading them asynchronously. */
import { asked } from './asked.ts';
import { first } from './first.ts';
import { inLibrary } from './libraryWords.ts';
import { later } from './later.ts';

export const en = { ...first, ...later, ...inLibrary, ...asked };
