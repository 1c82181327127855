// The messages of the recorder.

import type { ScenarioStepProblem, VacuousPart } from '../../../scenarios/runner.ts';
import type { RecordedStepResult } from '../../../session/contract/recording.ts';
import type { RefusalOrErrorMessage } from '../../../session/contract/refusalReason.ts';
import type { NodeObstacle } from '../../../session/facts/recorder/failingNodes.ts';
import type { RecordingEdit } from '../../../session/facts/recorder/recordingEdit.ts';
import type { RecordingVerdict } from '../../../session/facts/recorder/recordingFacts.ts';
import type { SuggestedAction } from '../../../session/facts/suggestions.ts';
import type { ExpectationDocument, ScenarioDocument } from '../../../trace/scenario.ts';
import type { StoryPlaybackPosition } from '../../../trace/story.ts';
import { editableToPlainText, phrase } from '../../editableText.ts';
import { plainText } from '../../text.ts';
import { capitalize, countWithNoun, formatKeyValueWrite, formatMs, pluralize, spellNumber } from '../nouns.ts';
import { formatFailureReason } from '../refusals.ts';
import { describeIneffectiveScenarioStep } from '../scenarioReasons.ts';
import { describeVacuousPart } from '../scenarioReport.ts';
import { describeScenarioStepFailure } from '../stepFailures.ts';
import { describeDifference, describeExpectation, editableValue, formatStepNode, labelDifference } from './conditions.ts';
import { describeScenarioStep } from './steps.ts';

export const recorderWords = {
  name: 'Recorder',
  stop: 'Stop recording',
  tabs: { steps: 'Steps', json: 'JSON', playwright: 'Playwright' },
  verdict: describeVerdict,
  showStep: (number: number) => `Show step ${number}`,
  action: labelAction,
  empty: 'Write to the leader, crash it or partition it. Press Play to let time pass, so that the nodes can elect one and react.',
  start: 'Start',
  nodeCount: (count: number) => countWithNoun(count, 'node'),
  settings: 'Change the cluster’s settings',
  seedAndName: ({ seed = 1, name }: ScenarioDocument) =>
    phrase`with ${editableValue(seed, ['seed'], `seed ${seed}`)} · ${editableValue(name ?? '', ['name'], name || 'unnamed')}`,
  assert: 'Assert',
  step: describeScenarioStep,
  condition: (expectation: ExpectationDocument) => editableToPlainText(describeExpectation(expectation, [])),
  node: formatStepNode,
  namedNodes: (names: RecordedStepResult['names']) =>
    names.length === 0 ? '' : `${names.map(([, id]) => id ?? 'no node').join(', ')} in this run`,
  moment: ({ event, time }: StoryPlaybackPosition, isManual: boolean) => (isManual ? `event ${event}` : `${(time / 1000).toFixed(3)} s`),
  statuses: {
    passes: 'passes',
    vacuous: 'has a check that can’t fail',
    fails: 'fails',
    done: 'done',
    noEffect: 'no effect',
    notReached: 'not reached',
  },
  problem: describeProblem,
  vacuous: (part: VacuousPart) =>
    part.mistake === 'notWritten'
      ? 'No earlier step writes that, so it is always absent. Was the write edited or moved?'
      : `${describeVacuousPart(part, 'This step')}.`,
  nodeLabel: labelDifference,
  obstacle: describeObstacle,
  earlierValue: (edit: RecordingEdit) => {
    const value = findChangedValue(edit);
    return value && `was ${value.before}`;
  },
  passedBefore: (number: number, edit: RecordingEdit) => {
    if (edit.replaced === null) return `Step ${number} passed before your last change.`;
    const value = findChangedValue(edit);
    return `Step ${number} passed until you changed step ${edit.replaced.index + 1}${value ? ` from ${value.before} to ${value.after}` : ''}.`;
  },
  moreDifferences: (problem: ScenarioStepProblem) =>
    problem.kind === 'mismatch' && problem.differences.length > 1
      ? `${capitalize(spellNumber(problem.differences.length - 1))} more ${pluralize(problem.differences.length - 1, 'value differs', 'values differ')}.`
      : '',
  passesAfter: (ms: number | null, electionBefore?: number) =>
    electionBefore !== undefined
      ? `Step ${electionBefore + 1} comes before the other nodes have elected a leader. With a wait there and here, the assertion passes.`
      : ms === null
        ? 'Waiting 10 s here wouldn’t help, so an earlier step or the assertion has to change.'
        : `The assertion would pass ${formatMs(ms)} later.`,
  waitForElection: 'Add both waits',
  waitUntil: 'Wait until it passes',
  refused: (reason: RefusalOrErrorMessage) => `Nothing was changed. ${describeRefusal(reason)}`,
  stepNumber: (number: number) => `Step ${number}`,
  stepMenu: (number: number) => `Change step ${number}`,
  handle: 'Show this moment. Drag or press Alt ↑ ↓ to move the step',
  edit: 'Change this value',
  newValue: (old: string) => `New value for ${old}`,
  otherNode: 'Choose another node',
  moveUp: { label: 'Move up', shortcut: 'Alt ↑' },
  moveDown: { label: 'Move down', shortcut: 'Alt ↓' },
  remove: { label: 'Delete', shortcut: 'Del' },
  editJson: 'Edit as JSON',
  save: 'Save',
  cancel: 'Cancel',
  undo: { label: 'Undo', shortcut: 'Ctrl Z' },
  redo: { label: 'Redo', shortcut: 'Ctrl Shift Z' },
  nothingToUndo: 'There’s nothing to undo.',
  earlierSteps: 'Earlier steps',
  laterSteps: 'Later steps',
  addStep: 'Add a step',
  diskSteps: (node: string) => `${node}’s disk…`,
  addAssertion: 'Add assertion',
  picker: {
    title: (after: number | null) =>
      after === null ? 'Assert that…' : `${after === 0 ? 'At the start' : `After step ${after}`}, assert that…`,
    hint: 'For more, click a node, an entry, a value or the headline.',
    exact: 'exact',
    unmet: 'not true now',
  },
  chapter: {
    add: 'Add a chapter text',
    edit: 'Edit this chapter',
    remove: 'Delete the chapter',
    name: 'Chapter title',
    text: 'What the reader sees after this step',
  },
  exports: {
    label: 'Export as',
    scenario: { label: 'Scenario', detail: '.json' },
    test: { label: 'Playwright test', detail: '.spec.ts' },
    clip: { label: 'Clip for slides', detail: 'GIF or video' },
  },
};

function describeVerdict({ assertions, failing, ineffective, vacuous, isCutShort, violated }: RecordingVerdict): string {
  if (isCutShort) return `${capitalize(describeSteps(failing, 'fails', 'fail'))}.`;
  if (failing.length > 0) {
    const some = `${capitalize(spellNumber(failing.length))} of the ${spellNumber(assertions)} assertions ${pluralize(failing.length, 'fails', 'fail')}.`;
    return assertions === 1 ? 'The assertion fails.' : some;
  }
  if (violated.length > 0) return `The run violates ${violated.join(' and ')}.`;
  if (assertions === 0) return 'Everything you do becomes a step.';
  const pass =
    assertions === 1 ? 'The assertion passes' : `${assertions === 2 ? 'Both' : `All ${spellNumber(assertions)}`} assertions pass`;
  if (vacuous.length > 0) return `${pass} in this run, but ${describeSteps(vacuous, 'has', 'have')} a check that can’t fail.`;
  return `${pass} in this run${ineffective.length === 0 ? '' : `, but ${describeSteps(ineffective, 'has', 'have')} no effect`}.`;
}

/** Names the first step and counts the rest: `step 3 and two more fail`. */
function describeSteps([first = 0, ...rest]: readonly number[], singular: string, plural: string): string {
  return `step ${first + 1} ${rest.length === 0 ? singular : `and ${spellNumber(rest.length)} more ${plural}`}`;
}

/** Null unless the two sentences of an edited step differ in exactly one value. */
function findChangedValue({ replaced }: RecordingEdit): { before: string; after: string } | null {
  if (replaced === null) return null;
  const [old, now] = [describeScenarioStep(replaced.before), describeScenarioStep(replaced.after)];
  const [index = -1, ...others] = [...now.keys()].filter((i) => JSON.stringify(old[i]) !== JSON.stringify(now[i]));
  const [before, after] = [old[index], now[index]];
  const isOneValue = old.length === now.length && others.length === 0 && typeof before === 'object' && typeof after === 'object';
  return isOneValue ? { before: before.text, after: after.text } : null;
}

function describeObstacle(obstacle: NodeObstacle): string {
  const { node } = obstacle;
  switch (obstacle.kind) {
    case 'down':
      return `${node} is down.`;
    case 'paused':
      return `${node} is frozen.`;
    case 'unheard':
      return `${node} doesn’t know who leads.`;
    case 'cutOff':
      return `${node} is cut off from the leader, ${obstacle.leader}.`;
    case 'staleLeader':
      return `${node} hasn’t learned that ${obstacle.leader} leads a later term.`;
  }
}

/** Null stands for free play's label. */
function labelAction(offer: SuggestedAction, staleLeaders: readonly string[]): string | null {
  if (offer.kind === 'cut') return 'Partition the leader';
  if (offer.kind !== 'write' || offer.command?.type !== 'propose') return null;
  return `Write ${formatKeyValueWrite(offer)} to ${staleLeaders.includes(offer.command.to) ? 'old leader' : offer.command.to}`;
}

function describeProblem(problem: ScenarioStepProblem): string {
  switch (problem.kind) {
    case 'mismatch':
      return [
        ...problem.differences.slice(0, 1).map(describeDifference),
        ...(problem.waitedMs === undefined ? [] : [`The step waited ${formatMs(problem.waitedMs)}.`]),
      ].join(' ');
    case 'failed':
      return `This step ${plainText(describeScenarioStepFailure(problem.reason))}`;
    case 'broken':
      return `${problem.node} stopped: ${problem.reason}`;
    case 'idle':
      return `No effect. ${plainText(describeIneffectiveScenarioStep(problem.reason))}`;
  }
}

/** The scenario's reader counts steps from 0 in its paths, and the list from 1. */
function describeRefusal(reason: RefusalOrErrorMessage): string {
  if (typeof reason === 'string' || reason.kind !== 'document') return formatFailureReason(reason);
  // This follows a move or a deletion, after which the error's step number differs from the one on screen.
  const name = /a name from an earlier "let", found "([^"]*)"$/.exec(reason.defect)?.[1];
  if (name !== undefined) return `A step would use the name “${name}” before another step has given it to a node.`;
  return `${capitalize(reason.defect.replace(/^(step|chapter)s\[(\d+)\]\S*:/, (_, what: string, index: string) => `${what} ${Number(index) + 1}:`))}.`;
}
