/** Collects the messages that the page needs for its first render. They are preloaded and count towards the page's size budget. */
import { actionWords, memberActionWords } from './actionWords.ts';
import {
  appWords,
  calmLayoutWords,
  engineWords,
  fileWords,
  formWords,
  promptWords,
  scheduleWords,
  statusLineWords,
  commonWords,
  progressWords,
} from './appWords.ts';
import { clientWords } from './clientWords.ts';
import { failureWords } from './failure.ts';
import { faultWords, invariantWords, knownBugWords } from './faultWords.ts';
import { buildHeadline } from './headline.ts';
import { messageWords } from './messageWords.ts';
import { sectionLabels } from './citations.ts';
import { stageWords } from './stageWords.ts';
import { storyWords } from './story.ts';
import { playbackWords } from './transportWords.ts';

export const firstWords = {
  actions: actionWords,
  app: appWords,
  calm: calmLayoutWords,
  client: clientWords,
  memberActions: memberActionWords,
  engine: engineWords,
  failure: failureWords,
  faults: faultWords,
  files: fileWords,
  forms: formWords,
  headline: buildHeadline,
  invariants: invariantWords,
  messages: messageWords,
  moments: promptWords,
  schedule: scheduleWords,
  sections: sectionLabels,
  statusLine: statusLineWords,
  stage: stageWords,
  story: storyWords,
  transport: playbackWords,
  ui: commonWords,
  work: progressWords,
  zoo: knownBugWords,
};
