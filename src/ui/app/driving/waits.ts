/**
 * Implements the test driver's waits, which play the run until a condition holds. When a wait fails, its error says what it
 * waited for and what may have prevented it.
 */
import { assertDefined } from '../../../base/assert.ts';
import { escapeAndTruncate } from '../../../base/quote.ts';
import type { NodeId, RequestId } from '../../../raft/types.ts';
import { describeValue, readKnownNodeId } from '../../../scenarios/decode/reader.ts';
import type { CommandResult } from '../../../session/contract/engineProtocol.ts';
import type { Frame } from '../../../session/contract/frame.ts';
import type { Page } from '../../../session/contract/page.ts';
import type { Answer, ClusterNow } from '../../../session/driving/drivingContract.ts';
import { inspectEngine } from '../../../session/driving/engineAccess.ts';
import type { RequestRecord } from '../../../trace/event.ts';
import type { VirtualMs } from '../../../trace/names.ts';
import { agree, disagreementLines } from './agreement.ts';
import { answerOf, frameOf, nowOf, workingLeader } from './clusterNow.ts';
import { faultLines, noLeaderLine, pendingLines, requestName, summary } from './obstacles.ts';
import { said, settled, unseen } from './pageCalls.ts';

/** Default timeout of a wait in virtual ms, enough for about thirty elections. */
const WITHIN_MS = 10_000;
/** Maximum characters of a condition's source in an error message. */
const NAME_MAX = 200;

interface Goal {
  /** Completes the sentence "Waited for …". */
  readonly name: string;
  isReached(frame: Frame): boolean | Promise<boolean>;
  /** Describes what is still missing when the wait gives up. */
  missing(frame: Frame): readonly string[] | Promise<readonly string[]>;
}

export function waitForCondition(
  page: Page,
  condition: (now: ClusterNow) => boolean | Promise<boolean>,
  name: string,
  within?: VirtualMs,
): Promise<void> {
  const source = escapeAndTruncate(name.replace(/\s+/g, ' '), NAME_MAX);
  return waitFor(page, { name: `the condition ${source}`, isReached: (frame) => condition(nowOf(frame)), missing: () => [] }, within);
}

export async function waitForLeader(page: Page, within?: VirtualMs): Promise<NodeId> {
  const isReached = (frame: Frame): boolean => workingLeader(frame) !== null;
  await waitFor(page, { name: 'a leader that can commit', isReached, missing: (frame) => [noLeaderLine(frame)] }, within);
  return assertDefined(workingLeader(frameOf(page)), 'a leader').id;
}

export function waitForAgreement(page: Page, nodes: readonly NodeId[], within?: VirtualMs): Promise<void> {
  const ids = frameOf(page).nodes.map(({ id }) => id);
  for (const node of nodes) readKnownNodeId({ path: 'agreement', value: node }, ids);
  const goal: Goal = {
    name: `agreement of ${nodes.length === 0 ? 'all members that run' : nodes.join(', ')}`,
    isReached: (frame) => agree(frame, nodes),
    missing: (frame) => disagreementLines(frame, nodes),
  };
  return waitFor(page, goal, within);
}

export async function waitForAnswers(page: Page, within?: VirtualMs): Promise<Answer> {
  /** A frame holds only the latest requests, so ask the engine about older ones. */
  const pending = async ({ requests }: Frame): Promise<RequestRecord[]> => {
    const shown = requests.filter(({ status }) => status === 'pending');
    const older = shown.length > 0 || (requests[0]?.id ?? 1) === 1 ? null : await inspectEngine(page, 'request', null);
    return older === null ? shown : [older];
  };
  const goal: Goal = {
    name: 'the answers to all requests',
    isReached: async (frame) => (await pending(frame)).length === 0,
    missing: async (frame) => pendingLines(frame, await pending(frame)),
  };
  await waitFor(page, goal, within);
  const newest = frameOf(page).requests.at(-1);
  if (newest === undefined) throw new Error('No client has asked for anything.');
  return answerOf(newest);
}

/**
 * Calls `send` with `node`, or with the leader if `node` is undefined, and waits for the reply. The timeout `within` includes the
 * wait for a leader. If it is given, the result may have the status "pending"; otherwise a missing reply throws.
 */
export async function request(
  page: Page,
  node: NodeId | undefined,
  within: VirtualMs | undefined,
  send: (to: NodeId) => Promise<CommandResult | null>,
): Promise<Answer> {
  const deadline = within === undefined ? null : frameOf(page).time + checked(within);
  const id: RequestId = assertDefined((await send(node ?? (await waitForLeader(page, within))))?.request, 'a request');
  const record = async ({ requests }: Frame): Promise<RequestRecord> =>
    requests.findLast((each) => each.id === id) ?? assertDefined(await inspectEngine(page, 'request', id), 'the request');
  const goal: Goal = {
    name: `the answer to ${requestName(await record(frameOf(page)))}`,
    isReached: async (frame) => (await record(frame)).status !== 'pending',
    missing: async (frame) => [
      ...pendingLines(frame, [await record(frame)]),
      'With { within: ms } the call gives status "pending" instead.',
    ],
  };
  if (deadline === null) await waitFor(page, goal);
  else if ((await playUntil(page, goal, deadline)) !== 'reached' && deadline !== Infinity && frameOf(page).network.mode === 'timed') {
    await said(page, () => page.playTo(deadline));
  }
  return answerOf(await record(frameOf(page)));
}

async function waitFor(page: Page, goal: Goal, within = WITHIN_MS): Promise<void> {
  page.pause();
  await settled(page);
  const end = await playUntil(page, goal, frameOf(page).time + checked(within));
  if (end === 'reached') return;
  const frame = frameOf(page);
  const { setup } = page.first.store.getState();
  const obstacles = [...(await goal.missing(frame)), ...faultLines(frame, setup, await inspectEngine(page, 'faults', null))];
  const why = end === 'atRest' ? 'nothing more happens by itself' : `it didn’t come within ${within} ms of virtual time`;
  throw new Error([`Waited for ${goal.name}, but ${why}.`, ...obstacles.map((line) => `- ${line}`), summary(frame)].join('\n'));
}

/** Plays one event at a time until the goal is reached. Otherwise stops at the last event that isn't later than `deadline`. */
async function playUntil(page: Page, { isReached }: Pick<Goal, 'isReached'>, deadline: VirtualMs): Promise<'reached' | 'atRest' | 'late'> {
  let end: 'reached' | 'atRest' | 'late' = 'reached';
  const play = async (): Promise<boolean> => {
    while (!(await isReached(frameOf(page)))) {
      const { nextEventAt, eventCount, endEvents } = frameOf(page);
      if (nextEventAt === null && eventCount === endEvents) end = 'atRest';
      else if ((nextEventAt ?? 0) > deadline) end = 'late';
      if (end !== 'reached') break;
      if (!(await page.stepTo('event'))) return false;
    }
    return true;
  };
  await said(page, () => unseen(page, play));
  return end;
}

/** Validates a timeout. Tests in JavaScript can pass any value, and a wait of NaN ms would never end. */
function checked(within: unknown): VirtualMs {
  if (typeof within === 'number' && within >= 0) return within;
  throw new Error(`within: expected a number of milliseconds of at least 0, found ${describeValue(within)}`);
}
