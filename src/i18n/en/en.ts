/**
 * Merges the four general parts of the catalogue of English UI texts into one object, for code that needs them without loading
 * them asynchronously.
 */
import { lazyDialogWords } from './onDemand.ts';
import { firstRenderWords } from './first.ts';
import { scenarioLibraryWords } from './libraryWords.ts';
import { afterFirstRenderWords } from './later.ts';

export const englishWords = { ...firstRenderWords, ...afterFirstRenderWords, ...scenarioLibraryWords, ...lazyDialogWords };
