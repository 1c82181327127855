/**
 * Collects the messages that can load after the first render: descriptions of events, and the labels of lazily
 * loaded panels.
 */
import { clientRequestFormWords } from './clientWords.ts';
import { faultInjectionWords, invariantWords, knownBugWords } from './faultWords.ts';
import { playbackWords } from './transportWords.ts';
import { logMatrixWords } from './logWords.ts';
import { keyValuePanelWords, printedHandoutWords, frameWords, suggestedActionWords } from './sidePanelWords.ts';
import { describeEventBriefly, describeEvent } from './events/describeEvent.ts';
import { stageMenuWords } from './stageMenuWords.ts';
import { timelineWords } from './timelineWords.ts';
import { explainViolationInRun } from './violations.ts';
import { rangeWords } from './rangeWords.ts';
import { timelineLegendWords } from './timelineLegendWords.ts';
import { membershipActionWords } from './membershipActionWords.ts';

/**
 * The UI text that is loaded after the first render. `happened` describes an event in full and `briefly` in short. `breach`
 * explains a violation, and `frame` holds the labels of the frame's parts that the first screen doesn't have.
 */
export const afterFirstRenderWords = {
  logs: logMatrixWords,
  briefly: describeEventBriefly,
  dict: keyValuePanelWords,
  handout: printedHandoutWords,
  happened: describeEvent,
  memberActions: membershipActionWords,
  stageMenus: stageMenuWords,
  timeline: timelineWords,
  timelineLegend: timelineLegendWords,
  ranges: rangeWords,
  frame: frameWords,
  breach: explainViolationInRun,
  client: clientRequestFormWords,
  faults: faultInjectionWords,
  invariants: invariantWords,
  transport: playbackWords,
  zoo: knownBugWords,
  yourTurn: suggestedActionWords,
};
