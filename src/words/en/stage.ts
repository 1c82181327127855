/** The stage: the ring of nodes, links and messages, and what can be done to them. */
import { seconds } from '../../base/figures.ts';
import type { ClientId, NodeId } from '../../raft/types.ts';
import type { ClientDoing, ClientView } from '../../session/facts/clients.ts';
import type { RequestRecord } from '../../trace/event.ts';
import type { VirtualMs } from '../../trace/names.ts';
import { asks as askedFor, resultMark } from './clientAsks.ts';
import { counted } from './nouns.ts';
import { asked } from './requests.ts';
import { stageMessages } from './stageMessages.ts';
import { rateText, stageNodes } from './stageNodes.ts';

export const stage = {
  cluster: (size: number) => `Cluster of ${counted(size, 'node')}`,
  nodes: 'Nodes',
  messages: 'Messages',
  node: stageNodes,
  message: stageMessages,
  toolbar: 'Stage tools',
  moreTools: 'More tools',
  /** What the pointer does. */
  tools: {
    select: { name: 'Select', title: 'Click to select. Right-click, or press and hold, for actions' },
    slice: { name: 'Slice', title: 'Drag a line over links to cut them (X, or Alt-drag)' },
    client: { name: 'Client', title: 'Send a command as a client (S)' },
  },
  cut: {
    drag: 'Drag to change the cut',
    since: (at: VirtualMs) => `cut at ${seconds(at)}`,
    /** How many of the links that a line crosses are cut. */
    links: (cut: number, crossed: number) => (cut === crossed ? counted(cut, 'link') : `${cut} of ${crossed} links`),
  },
  /** A request that somebody sent by hand, beside the node that was asked. */
  request: { asked, outcome },
  client: { label: clientLabel, asks, doing },
  menu: {
    ofNode: (id: NodeId) => `Actions on ${id}`,
    ofClient: (id: ClientId) => `Actions on ${id}`,
    ofMessage: 'Actions on this message',
    ofLink: (a: NodeId, b: NodeId) => `Link ${a}–${b}`,
    ofCut: 'This cut',
    crash: 'Crash',
    restart: 'Restart',
    pause: 'Pause',
    resume: 'Resume',
    heartbeat: 'Send heartbeats now',
    campaign: 'Trigger timeout',
    isolate: 'Isolate',
    reconnect: 'Reconnect',
    send: 'Send a command…',
    clock: (rate: number) => (rate === 1 ? 'Clock at normal speed' : `Clock at ${rateText(rate)}`),
    slow: 'Make it slow…',
    slowOf: (id: NodeId) => `How slow ${id} is`,
    slowKinds: { none: 'Normal speed', disk: 'Slow disk', pauses: 'Process that pauses', busy: 'Busy machine' },
    handOver: 'Hand over leadership…',
    deliver: 'Deliver now',
    hold: 'Hold',
    delay: (byMs: number) => `Delay by ${byMs} ms`,
    duplicate: 'Duplicate',
    drop: 'Drop',
    altClick: 'Alt click',
    cutBoth: 'Cut both ways',
    cutOnly: (from: NodeId, to: NodeId) => `Cut ${from} → ${to} only`,
    heal: 'Heal',
    healThese: 'Heal these links',
    inspect: 'Inspect',
    history: 'Show its history',
    stop: 'Stop',
  },
  /** Why something can't be done now. */
  reasons: {
    down: 'it’s down',
    paused: 'it’s paused',
    noVote: 'it has no vote',
    alone: 'it’s the only node',
    noSuccessor: 'no other voter',
    waits: 'it’s already held',
    cut: 'cut',
    whole: 'it isn’t cut',
    stopped: 'it has stopped',
  },
};

/** A read tells its value, no more of it than `short` leaves; one that asked nobody says so. T6.4 */
function outcome(request: RequestRecord, short: (value: string) => string, plain = false): string {
  switch (request.status) {
    case 'pending':
      return 'waiting';
    case 'refused':
      return request.leader === null || request.leader === request.to ? 'refused' : `refused: ask ${request.leader}`;
    case 'unknown':
      return 'outcome unknown';
    case 'ok':
      break;
  }
  switch (request.op) {
    case 'propose':
    case 'change':
      return plain ? 'heard OK' : 'committed';
    case 'transfer':
      return `${request.target} leads`;
    case 'read': {
      const { result } = request;
      const value = result === null ? 'not there' : `= ${short(Array.isArray(result) ? `[${result.join(', ')}]` : String(result))}`;
      return request.mode === 'local' ? `${value}, may be stale` : value;
    }
  }
}

function clientLabel(view: ClientView): string {
  return `Client ${view.id}: ${[asks(view), doing(view)].filter((part) => part !== '').join(', ')}`;
}

/** `append list←c1.3`; empty: nothing yet. */
function asks({ operation }: ClientView): string {
  return operation === null ? '' : askedFor(operation.asks);
}

/** A few words: `asks S2, try 3`. */
function doing({ doing: what, operation }: ClientView): string {
  switch (what.kind) {
    case 'begins':
      return 'begins';
    case 'done':
      if (operation?.outcome === 'gaveUp') return 'gave up';
      return ['done', operation === null ? '' : resultMark(operation)].filter((part) => part !== '').join(' ');
    case 'stopped':
      return 'stopped';
    case 'sessionExpired':
      return 'session expired';
    case 'next':
      return `${what.late ? 'timed out; ' : ''}${what.node} next`;
    case 'asks':
      return `${what.redirected ? 'redirected to' : 'asks'} ${what.node}${nth(what)}`;
    case 'waits':
      return `waits for ${what.node}${nth(what)}`;
    case 'requestLost':
      return `request lost${nth(what)}`;
    case 'answerLost':
      return `answer lost${nth(what)}`;
    case 'hears':
      return `${what.node} ${what.good ? 'answers' : 'says no'}`;
  }
}

function nth({ attempt }: Extract<ClientDoing, { attempt: number }>): string {
  return attempt > 1 ? `, try ${attempt}` : '';
}
