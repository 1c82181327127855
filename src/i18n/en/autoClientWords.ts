/**
 * Defines the UI texts about automatic clients (simulated clients that keep sending requests): the panel that shows their
 * operations as intervals, and the form that adds a client (paper §8, dissertation §6.3).
 */
import type { ClientId, NodeId } from '../../raft/types.ts';
import type { RequestAttempt } from '../../session/facts/requestAttempts.ts';
import type { ClientOperation, AutoClientSettings } from '../../trace/client.ts';
import { formatMsAsSeconds } from '../../base/numberFormat.ts';
import { clientOperationLabels, formatClientOperation } from './operationWords.ts';
import { countWithNoun, formatMs } from './nouns.ts';
import { plainText } from '../text.ts';
import { describeRequestFailure } from './refusals.ts';

export const autoClientWords = {
  labels: clientOperationLabels,
  add: 'Add client',
  stopAll: 'Stop all',
  timeShown: 'Time shown',
  span: (ms: number) => ({ label: `${ms / 1000} s`, title: `Show the last ${ms / 1000} s` }),
  nobody:
    'There are no automatic clients yet. An automatic client sends one request after another, follows redirects, and tries another node when ' +
    'no reply comes. Each request is a bar here, from when it was first sent to its reply.',
  lanes: 'Operations as intervals',
  laneTitle: (id: ClientId, { does, key }: Pick<AutoClientSettings, 'does' | 'key'>) => `${id}: ${does} on ${key}`,
  stopped: 'stopped',
  session: (on: boolean) => (on ? 'session' : 'no session'),
  stop: (id: ClientId) => `Stop ${id}`,
  interval: describeInterval,
  choose: 'Each bar runs from the first request to the final reply. Choose a bar to see its tries.',
  chosen: 'Chosen operation',
  operation: formatClientOperation,
  story: summarizeOperation,
  tries: 'Tries',
  took: formatMs,
  try: describeAttempt,
  openEvent: 'Why? Open the event',
  form: {
    title: 'Add a client',
    detail: 'An automatic client sends one request after another, follows redirects, and tries another node when no reply comes.',
    manual: 'In a manual run nothing happens on its own.',
    invalid: 'Some fields aren’t valid yet.',
    cancel: 'Cancel',
    name: { label: 'Name', sentence: 'Shown on the stage and in the values that it writes.' },
    writes: 'Writes',
    does: {
      append: { label: 'appends', sentence: 'Adds its next value to the end of a list, so you can see when a command ran twice.' },
      set: { label: 'sets', sentence: 'Gives a key its next value.' },
      mixed: { label: 'all', sentence: 'Appends to a list, sets a key and deletes it, in random order.' },
    },
    key: { label: 'Key', sentence: 'Several clients can use the same key.' },
    reads: 'Reads',
    readings: { never: 'never', log: 'log', readIndex: 'ReadIndex', lease: 'lease', follower: 'follower', local: 'local' },
    onlyWrites: 'It only writes.',
    everySecond: 'Every second operation reads.',
    session: {
      label: 'Session',
      sentence: 'Its commands are numbered, so that a retry takes effect only once. Without a session a retry is a new command.',
    },
    think: { label: 'Rest', sentence: 'How long it rests between a reply and its next request.' },
    timeout: { label: 'Timeout', sentence: 'How long it waits for a reply before it asks another node.' },
    latency: { label: 'Latency', sentence: 'How long its messages take, one way.' },
    loss: { label: 'Loss', sentence: 'How many of its requests, and of their replies, never arrive.' },
    length: (where: string, most: number, found: number) =>
      `${where}: expected 1 to ${most} characters, found ${found === 0 ? 'nothing' : found}.`,
    nodeName: (name: string) => `Name: ${name} is a node. Choose another name.`,
    standsStill: 'Rest: expected a rest, or messages that take time, of 0.001 ms at least; with neither, time could not advance.',
    alwaysLate: (ms: number) => `A reply can take ${ms} ms or more, so requests will time out even when all is well.`,
    actsAlready: (name: string) => `${name} is already running, and continues with these settings.`,
  },
};

/** Describes the outcome of one attempt of a request: `S2 is not the leader; ask S5`. */
function describeAttempt({ outcome, endedAt, reason }: Pick<RequestAttempt, 'outcome' | 'endedAt' | 'reason'>): string {
  switch (outcome) {
    case 'waits':
      return 'waiting';
    case 'lost':
      return endedAt === null ? 'the request is lost' : 'the request is lost: timed out';
    case 'timesOut':
      return 'no reply: timed out';
    case 'ok':
      return 'got OK';
    case 'redirect':
    case 'refused':
    case 'unknown':
      return reason === null ? 'no' : plainText(describeRequestFailure(reason));
  }
}

const outcomes: Record<ClientOperation['outcome'], string> = { open: 'still waiting', ok: 'got OK', gaveUp: 'given up' };

function describeInterval(of: ClientOperation): string {
  const { client, number, outcome, attempts } = of;
  return `${client} #${number}: ${formatClientOperation(of)}, ${outcomes[outcome]}, ${countWithNoun(attempts, 'try', 'tries')}`;
}

/** Summarises an operation's timing, attempts and outcome. `nodes` are the nodes that the client contacted. */
function summarizeOperation({ begunAt, endedAt, outcome, attempts, requests }: ClientOperation, nodes: readonly NodeId[]): string {
  const tries = attempts === 1 ? 'one try' : `${attempts} tries`;
  const arrived = `${requests.length === 1 ? 'one request' : `${requests.length} requests`} reached a node`;
  const asked = nodes.length === 0 ? '' : `, ${nodes.join(', ')} asked`;
  const attemptSummary = `${tries}${asked}, ${arrived}`;
  if (endedAt === null)
    return `Since ${formatMsAsSeconds(begunAt)} s, no reply yet: ${attemptSummary}. It may or may not have taken effect.`;
  const took = `${formatMsAsSeconds(begunAt)} s to ${formatMsAsSeconds(endedAt)} s, ${formatMs(endedAt - begunAt)}`;
  return outcome === 'ok'
    ? `Got OK, ${took}: ${attemptSummary}.`
    : `Given up, ${took}: ${attemptSummary}. The client never learned whether it took effect.`;
}
