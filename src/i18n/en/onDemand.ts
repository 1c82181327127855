/**
 * Collects the messages that are loaded only when the user opens a dialog or panel that needs them: help, glossary, Figure 2, the
 * forms for new runs and comparisons, automatic clients, consoles, the event list, and sharing.
 */
import { autoClientWords } from './autoClientWords.ts';
import { compareWords } from './compareWords.ts';
import { consoleWords, eventListWords } from './consoleWords.ts';
import { glossaryWords } from './glossary.ts';
import { figure2Words } from './figure2Words.ts';
import { paletteWords, helpWords } from './helpWords.ts';
import { memberWords, optionWords, newRunWords } from './runWords.ts';
import { embedWords, imageExportWords, shareWords } from './shareWords.ts';

export const onDemandWords = {
  clients: autoClientWords,
  compare: compareWords,
  console: consoleWords,
  embed: embedWords,
  feed: eventListWords,
  figure2: figure2Words,
  find: paletteWords,
  glossary: glossaryWords,
  help: helpWords,
  members: memberWords,
  options: optionWords,
  pictures: imageExportWords,
  run: newRunWords,
  share: shareWords,
};
