/** A new run's form. */
import type { Failure } from '../../session/contract/refused.ts';
import { agree, capital, inWords } from './nouns.ts';
import { failed } from './refusals.ts';

export const run = {
  title: 'New run',
  howMany: 'How many nodes?',
  gives,
  more: 'More settings',
  changed: (settings: number) => `${settings} changed`,
  stays: 'Your current run stays in the Library, under Recent.',
  /** In place of the logs, until they have an entry. */
  emptyLogs: {
    sentence: (noOp: boolean) => `The logs are empty. The first entry will come with the first ${noOp ? 'leader' : 'write'}.`,
    settings: 'This run',
    change: 'Change',
    ms: (low: number, high = low) => (low === high ? `${low} ms` : `${low}–${high} ms`),
    percent: (share: number) => `${Math.round(share * 10_000) / 100} %`,
  },
  start: 'Start',
  notValid: 'Some fields aren’t valid yet.',
  broken: (fields: number) => (fields === 1 ? 'One field needs a look.' : `${fields} fields need a look.`),
  notStarted: (why: Failure) => `The new run didn’t start: ${failed(why)}`,
  timing: 'Timing',
  timingPreset: 'Timing preset',
  network: 'Network',
  raft: 'Raft',
  anotherSeed: 'Another seed',
  /** What a field is called, and what it sets. */
  fields: {
    size: { label: 'Nodes' },
    seed: { label: 'Seed', sentence: 'The same seed and the same actions give the same run, event by event.' },
    election: {
      label: 'Election timeout',
      sentence:
        'How long a follower waits to hear from a leader. Each wait has a new, random length, so one node usually asks first. Slow links make split votes more likely (§5.2).',
    },
    heartbeat: { label: 'Heartbeat', sentence: 'How often the leader tells the others that it’s still there.' },
    latency: { label: 'Latency', sentence: 'How long a message takes, one way.' },
    fsync: { label: 'Disk write', sentence: 'How long it takes until a write is safe on disk. A crash loses what isn’t there yet.' },
    loss: { label: 'Loss', sentence: 'How many messages never arrive.' },
    duplicate: { label: 'Duplication', sentence: 'How many messages arrive twice.' },
    reorder: { label: 'Reordering', sentence: 'A later message may overtake an earlier one on the same link.' },
  },
  presets: {
    playground: { label: 'Playground', sentence: 'The links are slow enough to follow every message.' },
    paper: {
      label: 'Paper',
      sentence: 'As measured in §9.3: 15 ms for a round trip, and heartbeats twice in the shortest election timeout.',
    },
    raftos: {
      label: 'raftos',
      sentence: 'The lab’s Python library on one machine: a node takes seconds to notice that its leader is gone.',
    },
    custom: { label: 'Custom', sentence: 'Your own timings.' },
  },
  /** What is allowed and yet likely not meant. Times in ms. */
  warnings: {
    rareHeartbeat: (heartbeat: number, shortest: number) =>
      `Followers will time out between heartbeats: ${heartbeat} ms is at least as long as the shortest election timeout, ${shortest} ms.`,
    lateHeartbeat: (heartbeat: number, latency: number, shortest: number) =>
      `A slow heartbeat can come too late: ${heartbeat} ms between heartbeats plus ${latency} ms on the way can use up the shortest election timeout, ${shortest} ms.`,
    sameTimeouts: 'All nodes will time out at the same moment, so votes will split again and again.',
    slowVotes: (round: number, longest: number) =>
      `Asking for a vote can take ${round} ms, longer than any election timeout (${longest} ms): most elections will fail (§5.6).`,
    nothingArrives: 'No message will ever arrive, so no node can be elected.',
  },
  bugs: {
    title: 'Bugs',
    on: (count: number) => (count === 0 ? 'none on: the paper’s rules' : `${count} on`),
    sentence: 'Each one replaces a rule, in every node, with a mistake that real implementations have made.',
    detail: (does: string, breaks: string) => `A node that ${does}. Can break ${breaks}.`,
  },
};

/** What this many nodes give you. */
function gives(nodes: number): string {
  if (nodes === 1) return 'One node decides alone. When it’s down, everything stops.';
  if (nodes === 2) return 'Two nodes stop working as soon as one is down.';
  const spare = Math.floor((nodes - 1) / 2);
  const like = nodes % 2 === 0 ? `, just like ${inWords(nodes - 1)}` : '';
  return `${capital(inWords(nodes))} nodes keep working while ${inWords(spare)} ${agree(spare, 'is', 'are')} down${like}.`;
}
