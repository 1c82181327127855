/** Defines the text of notifications, the short messages that report the result of an action, and the labels of their buttons. */
import type { NodeId } from '../../raft/types.ts';
import type {
  RunStorageNoticeContent,
  UserNoticeContent,
  NoticeButtonLabel,
  SavedRunName,
  RunCursorPosition,
} from '../../session/contract/notice.ts';
import type { StepUnit } from '../../trace/stepUnit.ts';
import { plainText } from '../text.ts';
import { describeExpectedJson } from './expectedValues.ts';
import { describeRunCommand } from './commandWords.ts';
import { membershipActionWords } from './membershipActionWords.ts';
import { capitalize, countWithNoun, joinWithAnd, nodes, formatTimelinePosition } from './nouns.ts';
import { formatFailureReason, describeCommandRefusal, describeRequestFailure, describeRequestRefusal } from './refusals.ts';
import { describeScenarioStepFailure } from './stepFailures.ts';
import { playbackWords } from './transportWords.ts';

export const noticeWords = {
  label: 'Messages',
  nodeSelected: (node: string) => `${node} is selected.`,
  entrySelected: (node: string, index: number) => `Entry ${index} of ${node} is selected.`,
  speed: playbackWords.speedLabel,
  stepUnit: (unit: StepUnit) => `Step by ${unit}.`,
  close: 'Close this message',
  text: noticeText,
  actionLabel,
  runName,
  runPlace,
  failed: formatFailureReason,
};

function noticeText(fact: UserNoticeContent): string {
  switch (fact.kind) {
    case 'opened':
    case 'recordingStopped':
    case 'fileNotOpened':
    case 'runNotExported':
    case 'scheduleNotExported':
    case 'mismatch':
    case 'stepFailed':
    case 'stepBroke':
    case 'documentRefused':
      return scenarioNotice(fact);
    case 'refused':
      return plainText(describeCommandRefusal(fact.reason));
    case 'refusedByA':
      return `Commands go to both clusters, and A can’t do this one. ${plainText(describeCommandRefusal(fact.reason))}`;
    case 'leftOut':
      return `With this code ${fact.count === 1 ? 'one step doesn’t fit' : `${fact.count} steps don’t fit. The first is`}: ${describeRunCommand(fact.command)}. ${plainText(describeCommandRefusal(fact.reason))}`;
    case 'noLeaderToCrash':
      return `No node leads ${fact.inB ? 'in B ' : ''}right now, so there is no leader to crash.`;
    case 'branched':
      return 'You acted before the run’s end, so this is a new branch. The old future is still there.';
    case 'undone':
    case 'redone':
    case 'nothingToUndo':
    case 'nothingToRedo':
      return undoNotice(fact);
    case 'whereYouWere':
    case 'backIn':
    case 'keptNotOpened':
    case 'playsDifferently':
    case 'notKept':
    case 'runsLetGo':
      return storageNotice(fact);
    case 'assertionsLeftOut':
      return 'Assertions of the story don’t fit this run, and were left out. To keep them, start recording before you change the run.';
    case 'autopilotNeedsTime':
      return 'Nothing happens on its own in this run, so the autopilot can’t do anything.';
    case 'forbiddenByTask':
      return 'This task doesn’t allow that action, so nothing was done.';
    case 'cancelled':
      return 'Cancelled. The run is as it was.';
    case 'freshEngine':
      return 'The engine was started again. You’re at the last moment that it showed.';
    case 'processLost':
      return `${fact.node} stopped: ${fact.reason}. The run goes on without it.`;
    case 'processNotStarted':
      return `${fact.node} didn’t start: ${fact.reason}.`;
    case 'onlyInA':
    case 'crashesFollowerInB':
    case 'twinNotStarted':
    case 'twinLost':
    case 'twinSilent':
      return comparisonNotice(fact);
    case 'outside':
      return nonMemberNotice(fact.nodes);
    case 'notNow':
      return `Not now, ${fact.node}: ${membershipActionWords.whyNot[fact.reason]}.`;
    case 'onBranch':
      return `This is now the branch “${playbackWords.branch(fact)}”.`;
    case 'outcomeUnknown':
      return `${fact.node} can’t say what happened to the request: ${fact.reason === null ? 'it stopped leading' : plainText(describeRequestFailure(fact.reason))}.`;
    case 'requestRefused':
      return plainText(describeRequestRefusal(fact));
    case 'noClientActs':
      return 'No automatic client is running.';
    case 'newerVersion':
      return 'A new version of this page is ready.';
  }
}

function undoNotice(fact: Extract<UserNoticeContent, { kind: 'undone' | 'redone' | 'nothingToUndo' | 'nothingToRedo' }>): string {
  switch (fact.kind) {
    case 'undone':
    case 'redone':
      return `${fact.kind === 'undone' ? 'Undone' : 'Redone'}: ${fact.commands.map(describeRunCommand).join(', ')}`;
    case 'nothingToUndo':
      return 'Nothing was done before this moment, so there is nothing to undo.';
    case 'nothingToRedo':
      return 'There is nothing to redo. You can only redo right after an undo.';
  }
}

type ScenarioKind =
  | 'opened'
  | 'recordingStopped'
  | 'fileNotOpened'
  | 'runNotExported'
  | 'scheduleNotExported'
  | 'mismatch'
  | 'stepFailed'
  | 'stepBroke'
  | 'documentRefused';

function scenarioNotice(fact: Extract<UserNoticeContent, { kind: ScenarioKind }>): string {
  switch (fact.kind) {
    case 'opened':
      return `Opened ${fact.name === null ? 'the scenario' : `“${fact.name}”`}: ${countWithNoun(fact.events, 'event')}. Play it, or go through it with the arrow keys.`;
    case 'recordingStopped':
      return 'Recording stopped. Record again to edit or export its steps.';
    case 'fileNotOpened':
      return `${fact.name} couldn’t be opened: ${formatFailureReason(fact.reason)}`;
    case 'runNotExported':
      return `The run couldn’t be exported: ${formatFailureReason(fact.reason)}`;
    case 'scheduleNotExported':
      return `The schedule couldn’t be written: ${formatFailureReason(fact.reason)}`;
    case 'mismatch':
      return `Step ${fact.step} expected ${fact.path} to be ${describeExpectedJson(fact.expected)}, but it is ${fact.got}.`;
    case 'stepFailed':
      return `Step ${fact.step} ${plainText(describeScenarioStepFailure(fact.reason))}`;
    case 'stepBroke':
      return `In step ${fact.step} ${fact.node} stopped: ${fact.reason}`;
    case 'documentRefused':
      return `${fact.document}: ${plainText(describeCommandRefusal(fact.reason))}`;
  }
}

type ComparisonKind = 'onlyInA' | 'crashesFollowerInB' | 'twinNotStarted' | 'twinLost' | 'twinSilent';

function comparisonNotice(fact: Extract<UserNoticeContent, { kind: ComparisonKind }>): string {
  switch (fact.kind) {
    case 'onlyInA':
      return `Only A did it: ${describeRunCommand(fact.command)}. In B: ${plainText(describeCommandRefusal(fact.reason))}`;
    case 'crashesFollowerInB': {
      const there = fact.leader === null ? 'no node leads' : `${fact.leader} leads`;
      return `${fact.crashed} crashes in both clusters. In B ${there}, so B doesn’t lose its leader.`;
    }
    case 'twinNotStarted':
      return `The second cluster couldn’t start: ${formatFailureReason(fact.reason)}`;
    case 'twinLost':
      return `The second cluster stopped, and the comparison with it: ${formatFailureReason(fact.reason)}`;
    case 'twinSilent':
      return `The second cluster’s engine hasn’t responded for ${fact.seconds} seconds.`;
  }
}

function nonMemberNotice(ids: readonly NodeId[]): string {
  const several = ids.length > 1;
  return `${plainText(nodes(ids))} ${several ? 'are' : 'is'} outside the configuration: make ${several ? 'them learners or voters' : 'it a learner or a voter'}.`;
}

function actionLabel(of: NoticeButtonLabel): string {
  switch (of.kind) {
    case 'undo':
      return 'Undo';
    case 'share':
      return 'Share';
    case 'startAfresh':
      return 'Start afresh';
    case 'takeNewer':
      return 'Update';
    case 'endComparison':
      return 'End the comparison';
    case 'members':
      return 'Members…';
    case 'restart':
      return `Restart ${of.node}`;
    case 'makeLearner':
      return `Make ${of.node} a learner`;
  }
}

// Notifications about runs saved in this browser.

/** Returns a saved run's display name: `Figure 7`, `Untitled run (2)`. */
function runName({ name, title, copy }: SavedRunName): string {
  const called = name ?? title ?? 'Untitled run';
  return copy === 1 ? called : `${called} (${copy})`;
}

function runPlace(at: RunCursorPosition): string {
  return 'time' in at ? formatTimelinePosition('time', at.time) : formatTimelinePosition('events', at.event);
}

function storageNotice(fact: RunStorageNoticeContent): string {
  switch (fact.kind) {
    case 'whereYouWere': {
      const futures = fact.branches === 1 ? '' : ` ${fact.branches === 2 ? 'Both' : `All ${fact.branches}`} futures are here.`;
      return `Here’s your last run, paused at ${runPlace(fact.at)}.${futures}`;
    }
    case 'backIn':
      return `Back in ${fact.title === null ? 'the run that was open' : `“${fact.title}”`}, where you left it.`;
    case 'keptNotOpened':
      return `Your last run can’t be opened again. It’s saved in the library. ${capitalize(formatFailureReason(fact.reason))}`;
    case 'playsDifferently':
      return `This run plays differently now than when it was saved. The first difference is between events ${fact.after + 1} and ${fact.by}.`;
    case 'notKept':
      return `${fact.why === 'full' ? 'This device is full, so your run isn’t saved.' : 'This browser doesn’t save your run.'} If you reload the page, it’s lost. Share gives you a link to it.`;
    case 'runsLetGo':
      return `There was no more room, so this page deleted your oldest ${fact.runs.length === 1 ? 'run' : 'runs'}: ${plainText(joinWithAnd(fact.runs.map((run) => `“${runName(run)}”`)))}.`;
  }
}
