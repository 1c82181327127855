/** Collects the UI texts that the page needs for its first render. They are preloaded and count towards the page's size budget. */
import { userActionWords, membershipActionWords } from './actionWords.ts';
import {
  appWords,
  freePlayWords,
  simulationWorkerFailureWords,
  fileOpeningWords,
  howToContinueWords,
  eventScheduleExportWords,
  statusLineWords,
  commonWords,
  progressIndicatorWords,
} from './appWords.ts';
import { fatalErrorWords } from './failure.ts';
import { buildClusterStatusHeadline } from './headline.ts';
import { formatPaperCitations } from './citations.ts';
import { playButtonWords } from './playButtonWords.ts';
import { stageWords } from './stageWords.ts';
import { storyWords } from './story.ts';

export const firstRenderWords = {
  actions: userActionWords,
  memberActions: membershipActionWords,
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
