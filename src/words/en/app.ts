/** The page around its features: bars, layouts, panels, and what floats above them. */
import type { NodeId } from '../../raft/types.ts';
import type { DocumentTitle } from '../../session/facts/documentTitle.ts';
import { plain } from '../text.ts';
import { agree, nodes } from './nouns.ts';

const name = 'Raft Playground';

export const app = {
  name,
  documentTitle,
  starting: 'Starting the cluster: one worker per node.',
  drop: 'Drop a scenario, a picture of a run, or the logs of a real cluster.',
  why: 'Why',
  /** What is on show in place of the run. */
  loading: 'Loading…',
  over: { library: 'Library', course: 'Course', foreign: 'Logs of a cluster', homework: 'Homework' },
  facts: {
    label: 'Facts',
    term: 'term',
    leader: 'leader',
    nobody: 'none',
    /** After the leader’s name. */
    hindered: 'can’t commit',
    /** `believer`: whose it is, where it isn’t the cluster’s. */
    commitIndex: (believer: NodeId | null) => (believer === null ? 'commit index' : `${believer}’s commitIndex`),
    commitIndexShort: 'commit',
  },
  /** The bar at the top, and a phone's menu. */
  bar: {
    label: 'Run and page',
    run: 'Run',
    buttons: {
      newRun: { label: 'New run', title: 'New run (N)' },
      course: { label: 'Course', title: 'Lessons that ask before they show (U)' },
      open: { label: 'Library', title: 'Stories, the bug zoo, comparisons, files (O)' },
      compare: { label: 'Compare', title: 'Compare with a second cluster (V)' },
      share: { label: 'Share', title: 'A link to this run at this moment (Shift S)' },
    },
    back: 'Back to the run',
    present: 'Present to a room',
    export: 'Export',
    help: 'Keys and help',
    more: 'More',
  },
  /** What menus call an action, where that is shorter than its name. */
  menu: {
    newRun: 'New run…',
    course: 'Course',
    open: 'Library',
    share: 'Share…',
    homework: 'Set as homework…',
    export: 'Download the scenario',
    compare: 'Compare…',
    addNode: 'Add node',
    addClient: 'Add client…',
    members: 'Members…',
    partition: 'Partition…',
    heal: 'Heal all links',
    palette: 'All actions…',
  },
  noNodeAdded: {
    starting: (id: NodeId) => `${id} is starting.`,
    full: (most: number) => `A cluster has at most ${most} nodes.`,
  },
  theme: {
    label: 'Theme',
    choices: { system: 'As the system', light: 'Light', dark: 'Dark' },
    /** Among other things. */
    named: { system: 'Theme: as the system', light: 'Theme: light', dark: 'Theme: dark' },
  },
  /** Regions of the page, for who can't see them. */
  regions: {
    left: 'At the left',
    leftTabs: 'What the left side shows',
    right: 'Logs, events and console',
    rightTabs: 'What the right side shows',
    time: 'Time',
    views: 'Views',
    bothTimes: 'Time of both clusters',
    comparison: 'Comparison',
    cluster: (side: 'A' | 'B', title: string) => `Cluster ${side}, ${title}`,
  },
  whichCluster: 'Which cluster',
  downloadB: 'Download B',
  /** Lines between panels, by what they size. */
  split: {
    stageShare: { label: 'Width of the stage', title: 'Drag to resize, double-click to reset' },
    inspector: { label: 'Width of the inspector', title: 'Drag to resize, double-click to reset' },
    timeline: { label: 'Height of the timeline', title: 'Drag to resize, double-click to reset' },
  },
  /** Panels that are put away, and brought back. */
  fold: {
    right: 'Fold logs, events and console',
    rightBack: 'Unfold logs, events and console',
    timeline: 'Fold the timeline',
    timelineBack: 'Unfold the timeline',
  },
  /** How large the page’s type is. */
  textSize: {
    label: 'Text size',
    choices: { 100: '100 %', 125: '125 %', 150: '150 %' },
    /** Among other things. */
    named: { 100: 'Text size: 100 %', 125: 'Text size: 125 %', 150: 'Text size: 150 %' },
  },
  /** A panel's tab or region, how the sentence begins that says that it failed, and what a phone calls it if not the same. */
  panels: {
    story: { label: 'Story', part: 'The story' },
    lesson: { label: 'Lesson', part: 'The lesson' },
    task: { label: 'Homework', part: 'The task' },
    stage: { label: 'Cluster', part: 'The stage', phone: { label: 'Stage', name: 'Cluster' } },
    logs: { label: 'Logs', part: 'The logs', phone: { label: 'Logs', name: 'Logs and dictionary' } },
    events: { label: 'Events', part: 'The feed' },
    console: { label: 'Console', part: 'The console' },
    clients: { label: 'Clients', part: 'The clients' },
    figure2: { label: 'Figure 2', part: 'Figure 2' },
    timeline: { label: 'Timeline', part: 'The timeline' },
    inspector: { label: 'Inspector', part: 'The inspector', phone: { label: 'Why', name: 'Why' } },
    figures: { label: 'Comparison', part: 'The comparison', phone: { label: 'Figures', name: 'Comparison' } },
  },
  /** Other parts of the page that can fail by themselves. */
  parts: {
    transport: 'The transport',
    comparison: 'The comparison',
    view: 'This view',
    library: 'The library',
    course: 'The course',
    foreign: 'The view of these logs',
    homework: 'Homework',
    window: 'The window',
    presentation: 'The presentation',
  },
};

/** What is said first can be read in a narrow tab. */
function documentTitle(title: DocumentTitle): string {
  switch (title.is) {
    case 'starting':
      return name;
    case 'stopped':
      return `Stopped · ${name}`;
    case 'violated':
      return `${title.property} violated · ${name}`;
    case 'leads':
      return `${plain(nodes(title.leaders))} ${agree(title.leaders.length, 'leads', 'lead')} term ${title.term}${title.hindered ? ', can’t commit' : ''} · ${name}`;
    case 'leaderless':
      return `No node leads ${title.term === 0 ? 'yet' : `term ${title.term}`} · ${name}`;
  }
}
