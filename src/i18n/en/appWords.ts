// Defines the messages of the application shell: top bar, menus, panel names, engine failures, progress and file handling.

import { formatWithCommas } from '../../base/numberFormat.ts';
import type { NodeId } from '../../raft/types.ts';
import type { SlowRequestProgress } from '../../session/contract/pageState.ts';
import type { DocumentTitleFacts } from '../../session/facts/clusterFacts.ts';
import type { EventId } from '../../trace/ids.ts';
import type { WorkProgress } from '../../trace/workProgress.ts';
import { plainText } from '../text.ts';
import { pluralize, capitalize, spellNumber, nodes, formatTimelinePosition } from './nouns.ts';

// Labels of the top bar, layouts, panels and overlays.

const name = 'Raft Playground';

export const appWords = {
  name,
  documentTitle: formatDocumentTitle,
  logsTitle: `Log files · ${name}`,
  stillLoading: 'Still loading. Your connection may be slow. If nothing appears, reload the page.',
  drop: 'Drop a scenario, a picture of a run, or the logs of a real cluster.',
  why: 'Why',
  /** The link from an embedded run to the full page. */
  embedded: { open: 'Open in Raft Playground', openTitle: 'Open this moment in Raft Playground, in a new tab' },
  /** Placeholder while a view that replaces the run is loading. The titles of those views are in `over`. */
  loading: 'Loading…',
  over: {
    explore: 'Explore',
    write: 'Write Raft',
    teach: 'Teach',
    library: 'Library',
    course: 'Learn',
    foreign: 'Log files of a cluster',
    homework: 'Homework',
    numbers: 'Experiments',
  },
  /** Labels of the top bar. */
  bar: {
    label: 'Places and help',
    places: {
      course: { label: 'Learn', title: 'Lessons that ask before they show (U)' },
      write: { label: 'Write Raft', title: 'Change a working Raft’s code, or write your own' },
      explore: { label: 'Explore', title: 'Stories, known bugs, experiments and everything else' },
    },
    find: 'Find',
    findKeys: 'Ctrl K',
    help: 'Help',
    helpTitle: 'Explain the symbols and the keys (?)',
    everything: { label: 'Show everything', on: 'Everything is shown. Show less (Shift E)', off: 'Show everything (Shift E)' },
    back: 'Back to your run',
    present: 'Present to a room',
    more: 'More',
  },
  /** The names of actions in menus. */
  menu: {
    newRun: 'New run…',
    changeRun: 'Settings of this run…',
    share: 'Share…',
    homework: 'Set as homework…',
    export: 'Download the scenario',
    compare: 'Compare…',
    addNode: 'Add node',
    addClient: 'Add client…',
    members: 'Members…',
    partition: 'Partition…',
    heal: 'Heal the network',
    present: 'Present to a room',
    slice: 'Cut links',
    palette: 'Find…',
    crashLeader: 'Crash the leader',
    hunt: 'Fuzz test',
    record: 'Record a test or edit the steps',
    copy: 'Copy as scenario',
    copyTest: 'Copy as Playwright test',
    clip: 'Clip for slides: GIF or video',
    schedule: 'Download the event schedule',
    undo: 'Undo your last action',
  },
  noNodeAdded: {
    starting: (id: NodeId) => `${id} is starting.`,
    full: (most: number) => `A cluster has at most ${most} nodes.`,
  },
  /** Accessible names of the page's regions, for screen readers. */
  regions: {
    time: 'Time',
    comparison: 'Comparison',
    cluster: (side: 'A' | 'B', title: string) => `Cluster ${side}, ${title}`,
  },
  /** Labels of the draggable dividers between panels, keyed by the size that they change. */
  split: {
    stageShare: { label: 'Width of the stage', title: 'Drag to resize, double-click to reset' },
    inspector: { label: 'Width of the text column', title: 'Drag to resize, double-click to reset' },
    timeline: { label: 'Height of the timeline', title: 'Drag to resize, double-click to reset' },
  },
  /** Names of the panels. `label` names the tab or region, and `part` is the subject of the message "… failed". */
  panels: {
    story: { label: 'Story', part: 'The story' },
    lesson: { label: 'Lesson', part: 'The lesson' },
    task: { label: 'Homework', part: 'The task' },
    stage: { label: 'Cluster', part: 'The stage' },
    logs: { label: 'Logs', part: 'The logs' },
    events: { label: 'Events', part: 'The feed' },
    console: { label: 'Terminals and files', part: 'The panel of terminals and files' },
    clients: { label: 'Clients', part: 'The clients' },
    figure2: { label: 'Figure 2', part: 'Figure 2' },
    hunt: { label: 'Fuzz test', part: 'The fuzz test' },
    timeline: { label: 'Timeline', part: 'The timeline' },
    inspector: { label: 'Inspector', part: 'The inspector' },
  },
  /** Subjects of the message "… failed" for the other parts of the page that can fail independently. */
  parts: {
    transport: 'The transport',
    comparison: 'The comparison',
    view: 'This view',
    explore: 'Explore',
    write: 'Write Raft',
    teach: 'Teach',
    library: 'The library',
    course: 'The list of lessons',
    foreign: 'The view of these logs',
    homework: 'Homework',
    numbers: 'Experiments',
  },
  noLinkCut: 'No link is cut.',
  noPanelInComparison: 'A comparison has no room for this view. It is available in runs with one cluster.',
  ownTimelineInComparison: 'A comparison has its own timeline. This key is for runs with one cluster.',
};

/** Formats the browser tab's title. The cluster's state comes first, so that it stays visible in a narrow tab. */
function formatDocumentTitle(title: DocumentTitleFacts): string {
  switch (title.is) {
    case 'starting':
      return name;
    case 'stopped':
      return `Stopped · ${name}`;
    case 'violated':
      return `${title.property} violated · ${name}`;
    case 'leads':
      return `${plainText(nodes(title.leaders))} ${pluralize(title.leaders.length, 'leads', 'lead')} term ${title.term}${title.hindered ? ', can’t commit' : ''} · ${name}`;
    case 'leaderless':
      return `No node leads ${title.term === 0 ? 'yet' : `term ${title.term}`} · ${name}`;
  }
}

/** Messages shown when an action has no node to act on. */
export const missingNodeWords = {
  /** Endings for the `selectFirst` message, which says why a node has to be selected. */
  purposes: {
    follow: 'follow its events',
    member: 'do that',
    pause: 'freeze it',
    timeout: 'make it time out',
  },
  selectFirst: (purpose: string) => `Select a node first to ${purpose}. Click the node, or press its number.`,
  noSuchNode: (number: string) => `This cluster has no node ${number}.`,
};

// Labels shared by many parts of the page.

export const commonWords = {
  copy: 'Copy',
  download: 'Download',
  /** Formats a position on the timeline: `12.480 s` or `event 12`. */
  place: formatTimelinePosition,
  cancel: 'Cancel',
  close: 'Close',
  /** Marks the currently selected choice in a menu. */
  inForce: 'selected',
  forbiddenByTask: 'not allowed in this task',
};

// Messages and recovery buttons shown when the simulation worker stops or doesn't respond.

export const simulationWorkerFailureWords = {
  label: 'Engine',
  silent: (seconds: number) => `The engine hasn’t responded for ${seconds} seconds.`,
  maybe: 'It may be busy, or it may have crashed.',
  died: 'The engine stopped.',
  kept: (event: EventId) => `Your run is saved up to what you see, event ${event}.`,
  details: 'Details',
  wait: 'Keep waiting',
  goBack: 'Go back to the last moment',
  newRun: 'New run',
};

// Titles of long-running engine operations, shown with their progress.

const workTitles: Readonly<Partial<Record<SlowRequestProgress['op'], string>>> = {
  scenario: 'Opening the scenario',
  seekTime: 'Going to that moment',
  seekEvent: 'Going to that moment',
  branch: 'Going to the other branch',
  step: 'Going to the next event',
  twin: 'Replaying the run with the change',
  follow: 'Bringing the second cluster to this moment',
};

/** Formats the progress of a long-running operation: `step 3 of 18, 120,000 events, 4,500 ms of virtual time`. */
export function formatWorkProgress({ step, events, time }: WorkProgress): string {
  const at = step === null ? '' : `step ${formatWithCommas(step.number)} of ${formatWithCommas(step.of)}, `;
  return `${at}${formatWithCommas(events)} ${events === 1 ? 'event' : 'events'}, ${formatWithCommas(Math.round(time))} ms of virtual time`;
}

/** Labels of the progress indicator for long-running operations of the simulation worker. */
export const progressIndicatorWords = {
  label: 'Under way',
  title: (op: SlowRequestProgress['op']) => workTitles[op] ?? 'Working',
  percent: (share: number) => `${Math.floor(share * 100)} %`,
  progress: formatWorkProgress,
  /** The progress announcement for screen readers, repeated from time to time. */
  spoken: (title: string, share: number | null) =>
    `${title}${share === null ? '' : `: ${Math.floor(share * 100)} percent`}. Escape cancels it.`,
  cancel: 'Cancel',
  cancelling: 'Cancelling…',
};

/** Labels for situations in which the user has to choose how to continue: slow playback, a new run, or a violation. */
export const howToContinueWords = {
  /** Shown when the machine can't keep up with the requested playback speed. */
  slower: {
    short: (reached: string) => `(${reached})`,
    long: (reached: string) => `It runs at ${reached}. This machine can’t go faster right now.`,
  },
  newRun: {
    label: 'Start from',
    defaults: 'Defaults',
    present: 'The present run, without bugs',
  },
  violation: {
    label: 'After the violation',
    why: 'Why',
    playOn: 'Keep playing',
    without: (bugs: number) => (bugs === 1 ? 'Without the bug' : 'Without the bugs'),
    sideBySide: 'Compare both',
  },
};

// Messages about opening scenario files and exporting the run as one.

export const fileOpeningWords = {
  pasted: 'Pasted text',
  tooLarge: (name: string, bytes: number) => `${name}: expected a scenario of at most 5 MB, found ${Math.round(bytes / 1e6)} MB.`,
  notHanded: 'The files from the command line can’t be opened. Start raft-playground with them again.',
  cancelled: 'Cancelled. Nothing was written.',
  partial: 'This exports the run only up to the moment shown. For all of it, go to the end first.',
  copied: {
    scenario: 'The scenario is on the clipboard.',
    test: 'The test is on the clipboard. Run it with the package raft-playground.',
  },
  notCopied: 'Your browser blocked the clipboard. Download the scenario instead.',
};

// Messages about exporting a run as a schedule: a scenario in which every delivery, loss, timer and disk write is an explicit step.

export const eventScheduleExportWords = {
  ledTo: 'Only what led to this',
  ledToTitle: 'Download a scenario with only the steps that lead to this event',
  /** Returns the title from which the exported file's name is made. */
  fileTitle: (title: string | null, seed: number, event: EventId | null) =>
    `${title ?? `run seed ${seed}`} ${event === null ? 'by hand' : `event ${event}`}`,
};

// Labels of free play.

export const freePlayWords = {
  name: 'Free play',
  /** The accessible name of the narration column. */
  now: 'Now',
  start: 'Start',
  again: 'Again',
  startTitle: 'Start (Space)',
  first: {
    sentence: (computers: number) =>
      computers === 1
        ? 'One computer is about to elect itself.'
        : `${capitalize(spellNumber(computers))} computers are about to choose a leader.`,
    then: 'After that it’s your turn: store something, then try to make them lose it.',
  },
};

/** Labels of the line above the timeline's lanes, which describes the latest event. */
export const statusLineWords = {
  label: 'What just happened',
  /** Shown while a lesson is paused for the user's prediction. */
  asked: 'Paused for your answer. Or press play and just watch.',
  nothingYet: 'Nothing has happened yet.',
  causedBy: 'caused by:',
  whyTitle: 'Why? (W)',
  skip: { label: 'Skip to the next event', title: 'Nothing happens for a while. Skip to the next event (J)' },
};
