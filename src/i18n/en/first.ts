/** Collects the UI texts that the page needs for its first render. They are preloaded and count towards the page's size budget. */
import {
  appWords,
  freePlayWords,
  simulationWorkerFailureWords,
  fileOpeningWords,
  howToContinueWords,
  eventScheduleExportWords,
  statusLineWords,
  commonWords,
  missingNodeWords,
  progressIndicatorWords,
} from './appWords.ts';
import { fatalErrorWords } from './failure.ts';
import { buildClusterStatusHeadline } from './headline.ts';
import { formatPaperCitations } from './citations.ts';
import { playButtonWords } from './playButtonWords.ts';
import { stageWords } from './stageWords.ts';
import { storyWords } from './story.ts';

export const firstRenderWords = {
  missingNode: missingNodeWords,
  playButton: playButtonWords,
  app: appWords,
  freePlay: freePlayWords,
  engine: simulationWorkerFailureWords,
  failure: fatalErrorWords,
  files: fileOpeningWords,
  headline: buildClusterStatusHeadline,
  moments: howToContinueWords,
  schedule: eventScheduleExportWords,
  sections: formatPaperCitations,
  statusLine: statusLineWords,
  stage: stageWords,
  story: storyWords,
  ui: commonWords,
  work: progressIndicatorWords,
};
