/**
 * Merges the four general parts of the catalogue of English UI texts into one object, for code that needs them without loading
 * them asynchronously.
 */
import { onDemandWords } from './onDemand.ts';
import { firstWords } from './first.ts';
import { libraryWords } from './libraryWords.ts';
import { laterWords } from './later.ts';

export const englishWords = { ...firstWords, ...laterWords, ...libraryWords, ...onDemandWords };
