/** Collects the messages that the page needs for its first render. They are preloaded and count towards the page's size budget. */
import { actions, memberActions } from './actionWords.ts';
import { app, calm, engine, files, forms, moments, schedule, statusLine, ui, work } from './appWords.ts';
import { client } from './clientWords.ts';
import { failure } from './failure.ts';
import { faults, invariants, zoo } from './faultWords.ts';
import { headline } from './headline.ts';
import { messages } from './messageWords.ts';
import { sectionLabels } from './nouns.ts';
import { stage } from './stageWords.ts';
import { story } from './story.ts';
import { transport } from './transportWords.ts';

export const first = {
  actions,
  app,
  calm,
  client,
  memberActions,
  engine,
  failure,
  faults,
  files,
  forms,
  headline,
  invariants,
  messages,
  moments,
  schedule,
  sections: sectionLabels,
  statusLine,
  stage,
  story,
  transport,
  ui,
  work,
  zoo,
};
