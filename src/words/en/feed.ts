/** The list of events: what stands around their sentences. */
import { counted } from './nouns.ts';

export const feed = {
  label: 'Events',
  ofNode: 'Events of one node',
  all: 'All',
  which: 'Which events',
  decisions: 'Only decisions',
  decisionsTitle: 'Show only what the nodes decided, and what was done to them',
  heartbeats: 'Heartbeats',
  heartbeatsTitle: 'Show every heartbeat instead of folding them',
  unfold: 'Show every heartbeat',
  nothingYet: 'Nothing has happened yet. Press play.',
  nothingFits: 'No event matches these filters.',
  toCursor: 'To the cursor',
  /** Beats where a leader sent some; else the messages of a beat that began before. */
  fold: ({ beats, events }: { beats: number; events: number }) =>
    beats > 0 ? counted(beats, 'heartbeat') : counted(events, 'heartbeat message'),
  lost: (count: number) => `, ${count} lost`,
};
