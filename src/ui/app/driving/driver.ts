// The page in the hands of a program: what contract.ts promises.

import type { StoreApi } from 'zustand/vanilla';
import { decodeScenario } from '../../../scenarios/decode/decode.ts';
import type { DocumentValue } from '../../../scenarios/decode/reader.ts';
import { readStep } from '../../../scenarios/decode/readStep.ts';
import type { ScenarioAction } from '../../../scenarios/decodedScenario.ts';
import { matching } from '../../../scenarios/world.ts';
import type { Frame, NodeFrame } from '../../../session/contract/frame.ts';
import type { Page } from '../../../session/contract/page.ts';
import type { ClusterNow, DrivenNode, NewCluster, PlaygroundDriver, RunSource } from '../../../session/driving/drivingContract.ts';
import { leadership, newestLeader, termOnShow } from '../../../session/facts/clusterFacts.ts';
import { whileBusy } from '../../../session/page/busy.ts';
import { frameLoop } from '../../../session/page/frameLoop.ts';
import type { RunCommand } from '../../../trace/command.ts';
import type { VirtualMs } from '../../../trace/names.ts';
import { type Json, SCENARIO_VERSION, type ScenarioDocument, type StepDocument } from '../../../trace/scenario.ts';
import { wording } from '../../../words/en/steps.ts';
import { openAddress } from '../../state/address/openAddress.ts';
import { addressOfRun } from '../../state/address/shareable.ts';
import { loadWords } from '../../state/language.tsx';
import { isIdle } from '../App.tsx';
import { noticeText } from '../noticeText.ts';

const NODES = 5;
/** So long in virtual time a condition may take, unless its caller says otherwise: some thirty elections. */
const WITHIN_MS = 10_000;

export function driverOf(page: Page): PlaygroundDriver {
  const now = (): ClusterNow => nowOf(page.first.store.getState().frame);
  return {
    version: 1,
    async open(source) {
      await settled(page);
      await said(page, () => answering(page, !('link' in source) || source.runCode === true, () => opened(page, source)));
      return now();
    },
    async now() {
      await settled(page);
      return now();
    },
    async step(step) {
      await settled(page);
      await said(page, () => answering(page, true, () => done(page, step)));
      return now();
    },
    async until(condition, withinMs = WITHIN_MS) {
      page.pause();
      await settled(page);
      const last = now().time + withinMs;
      const comesToIt = async (): Promise<boolean> => {
        while (!(await condition(now()))) {
          const { nextEventAt, eventCount, endEvents } = page.first.store.getState().frame;
          if (nextEventAt === null && eventCount === endEvents)
            throw new Error(`It never came to that: nothing more happens by itself.\n${summary(now())}`);
          if ((nextEventAt ?? 0) > last)
            throw new Error(`It didn’t come to that within ${withinMs} ms of virtual time.\n${summary(now())}`);
          if (!(await page.stepTo('event'))) return false;
        }
        return true;
      };
      await said(page, () => unseen(page, comesToIt));
      return now();
    },
    async changeCode(text) {
      await settled(page);
      const { code } = page.first.store.getState().setup.cluster;
      const remake = async (): Promise<boolean> => {
        const end = await (await page.code()).remake(text === null ? null : { ...code, text });
        if (end === 'stopped') page.notify('bad', { kind: 'refused', reason: { kind: 'codeStuck' } });
        return end === 'done';
      };
      await said(page, () => answering(page, true, remake));
      return now();
    },
    async handlerRun(event) {
      await settled(page);
      return page.first.handlerRun({ event });
    },
    async link() {
      await settled(page);
      return addressOfRun(page, { branches: false, moment: true, view: false });
    },
    async scenario() {
      await settled(page);
      return page.first.exportScenario();
    },
  };
}

/** Waits for what the page does of its own accord, such as starting; not for the end of playing. */
function settled({ store }: Page): Promise<void> {
  const owesNothing = (): boolean => isIdle({ ...store.getState(), playing: false });
  return new Promise((resolve) => {
    if (owesNothing()) return resolve();
    const stop = store.subscribe(() => {
      if (!owesNothing()) return;
      stop();
      resolve();
    });
  });
}

/** What the page would tell a person about why it can't be, a program is thrown. */
async function said(page: Page, act: () => Promise<unknown>): Promise<void> {
  const before = new Set(page.store.getState().notices.map(({ id }) => id));
  const outcome = await act();
  await settled(page);
  if (outcome !== false && outcome !== null) return;
  const notices = await loadWords('notices');
  const [why] = page.store.getState().notices.filter(({ id }) => !before.has(id));
  throw new Error(why === undefined ? 'The page refused, and gave no reason.' : noticeText(why, notices));
}

/** A program can't be asked whether code may run, so it has said that beforehand. */
async function answering<T>({ store }: Page, runs: boolean, act: () => Promise<T>): Promise<T> {
  const stop = store.subscribe(({ heldCode }) => (runs ? heldCode?.run() : heldCode?.drop()));
  try {
    return await act();
  } finally {
    stop();
  }
}

function opened(page: Page, source: RunSource): Promise<boolean> {
  if ('link' in source) return openAddress(page, source.link.slice(Math.max(0, source.link.indexOf('#'))));
  const document = 'scenario' in source ? source.scenario : newCluster(source);
  const text = typeof document === 'string' ? document : JSON.stringify(document);
  // Its own words for what is wrong with it are the most exact ones.
  decodeScenario(text);
  return page.openScenario(text, 'the run');
}

function newCluster({ nodes = NODES, seed, network, disk, ...cluster }: NewCluster): ScenarioDocument {
  const ids = typeof nodes === 'number' ? Array.from({ length: nodes }, (_, i) => `S${i + 1}`) : nodes;
  return {
    version: SCENARIO_VERSION,
    ...(seed === undefined ? {} : { seed }),
    cluster: { nodes: ids, ...cluster },
    ...(network === undefined ? {} : { network }),
    ...(disk === undefined ? {} : { disk }),
  };
}

async function done(page: Page, document: StepDocument): Promise<unknown> {
  const { frame } = page.first.store.getState();
  const place: DocumentValue = { path: 'step', value: document as Json };
  const action: ScenarioAction = readStep(place, { ids: frame.nodes.map(({ id }) => id), mode: frame.network.mode, time: frame.time });
  switch (action.kind) {
    case 'command':
      return page.first.command(action.command);
    case 'messages': {
      const meant = matching(frame.inFlight, action.filter);
      if (meant.length === 0) throw new Error('No message in flight matches.');
      const { action: type, byMs } = action;
      const commands = meant.map(({ id: message }): RunCommand => (type === 'delay' ? { type, message, byMs } : { type, message }));
      const results = await Promise.all(commands.map((command) => page.first.command(command)));
      return results.includes(null) ? null : results;
    }
    case 'run':
      return page.playTo(frame.time + action.byMs);
    case 'runEvents':
      return unseen(page, async () => {
        for (let i = 0; i < action.count; i += 1) await page.stepTo('event');
        return action.until === null || page.playTo(action.until);
      });
    case 'settle':
    case 'quiesce':
    case 'expect':
      throw new Error(`“${action.kind}” is for scenario files. Here, look at what the page gives back.`);
  }
}

/** For whoever wonders why a condition never held. */
function summary({ time, event, term, leaders, nodes }: ClusterNow): string {
  const each = Object.entries(nodes).map(
    ([id, { up, paused, role, commitIndex }]) => `${id}: ${up ? (paused ? 'paused' : role) : 'down'}, committed ${commitIndex}`,
  );
  const led = leaders.length === 0 ? 'no leader' : `${leaders.join(', ')} ${leaders.length === 1 ? 'thinks it leads' : 'think they lead'}`;
  return `At ${timeText(time)}, event ${event}: term ${term}, ${led}. ${each.join('; ')}.`;
}

function timeText(time: VirtualMs): string {
  return `${(time / 1000).toFixed(3)} s`;
}

// The moment on show as programs read it.

function nowOf(frame: Frame): ClusterNow {
  const { hindrance } = leadership(frame);
  return {
    time: frame.time,
    event: frame.eventCount,
    nodes: Object.fromEntries(frame.nodes.map((node) => [node.id, nodeNow(node)])),
    leader: hindrance === null ? (newestLeader(frame)?.id ?? null) : null,
    leaders: frame.nodes.filter(({ role, status }) => role === 'leader' && status !== 'down').map(({ id }) => id),
    term: termOnShow(frame),
    inFlight: frame.inFlight.map(({ id, message: { type, from, to, term } }) => ({ id, type, from, to, term })),
    requests: frame.requests.map(({ op, to, status, result, reason }) => ({
      op,
      to,
      status,
      result,
      reason: reason === null ? null : wording.reply(reason),
    })),
    violations: frame.invariants.flatMap(({ violation }) =>
      violation === null
        ? []
        : [{ property: violation.property, time: violation.time, event: violation.event, detail: wording.breach(violation.detail) }],
    ),
  };
}

function nodeNow(node: NodeFrame): DrivenNode {
  const { voters, votersOutgoing, learners } = node.config;
  const progress = Object.entries(node.progress);
  return {
    up: node.status !== 'down',
    paused: node.status === 'paused',
    role: node.role,
    term: node.currentTerm,
    votedFor: node.votedFor,
    leader: node.leaderId,
    log: node.entries.map(({ index, term, command }) => ({ index, term, command })),
    logTerms: node.entries.map(({ term }) => term),
    firstIndex: node.snapshotIndex + 1,
    snapshotIndex: node.snapshotIndex,
    snapshotTerm: node.snapshotTerm,
    commitIndex: node.commitIndex,
    lastApplied: node.lastApplied,
    durableIndex: node.durableIndex,
    config: { voters, votersOutgoing, learners },
    state: Object.fromEntries(node.dict),
    votesGranted: Object.keys(node.votes).filter((id) => node.votes[id] === true),
    nextIndex: Object.fromEntries(progress.map(([id, { nextIndex }]) => [id, nextIndex])),
    matchIndex: Object.fromEntries(progress.map(([id, { matchIndex }]) => [id, matchIndex])),
  };
}

// Many steps, of which the page shows where they end: drawing each costs more than playing a hundred.

function unseen<T>(page: Page, work: () => Promise<T>): Promise<T> {
  return whileBusy(page.store, async () => {
    frameLoop.hold(1);
    try {
      return await heardOnce(page.first.store, work);
    } finally {
      frameLoop.hold(-1);
    }
  });
}

/** Whoever listens to `store` hears of all changes in `work` as one, when it is done. Whoever asks it is told how it stands. */
export async function heardOnce<State, Result>(store: StoreApi<State>, work: () => Promise<Result>): Promise<Result> {
  const { getState, setState } = store;
  let state = getState();
  store.getState = () => state;
  store.setState = (change: State | Partial<State> | ((state: State) => State | Partial<State>)) => {
    const changed = typeof change === 'function' ? (change as (state: State) => State | Partial<State>)(state) : change;
    state = { ...state, ...changed };
  };
  try {
    return await work();
  } finally {
    Object.assign(store, { getState, setState });
    if (state !== getState()) setState(state, true);
  }
}
