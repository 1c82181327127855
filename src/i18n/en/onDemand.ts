/**
 * Collects the messages that are loaded only when the user opens a dialog or panel that needs them: Explore, help, glossary, Figure 2,
 * the forms for new runs, partitions and comparisons, automatic clients, consoles, the event list, and sharing.
 */
import { userActionWords } from './actionWords.ts';
import { autoClientWords } from './autoClientWords.ts';
import { clipWords } from './clipWords.ts';
import { clusterComparisonWords } from './compareWords.ts';
import { nodeConsoleWords, eventListWords } from './consoleWords.ts';
import { exploreWords } from './exploreWords.ts';
import { glossaryWords } from './glossary.ts';
import { figure2Words } from './figure2Words.ts';
import { formValidationWords } from './formWords.ts';
import { commandPaletteWords, helpWords } from './helpWords.ts';
import { partitionDialogWords } from './partitionDialogWords.ts';
import { membershipEditorWords, raftOptionWords, newRunWords } from './runWords.ts';
import { embedWords, imageExportWords, shareWords } from './shareWords.ts';

export const lazyDialogWords = {
  actions: userActionWords,
  clients: autoClientWords,
  clip: clipWords,
  compare: clusterComparisonWords,
  console: nodeConsoleWords,
  embed: embedWords,
  explore: exploreWords,
  feed: eventListWords,
  figure2: figure2Words,
  find: commandPaletteWords,
  forms: formValidationWords,
  glossary: glossaryWords,
  help: helpWords,
  members: membershipEditorWords,
  options: raftOptionWords,
  partition: partitionDialogWords,
  pictures: imageExportWords,
  run: newRunWords,
  share: shareWords,
};
