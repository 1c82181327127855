/** Tests the driver's waiting methods: how long they wait, and their error messages when they time out. */
import { beforeEach, describe, expect, it } from 'vitest';
import type { PlaygroundDriver } from '../session/driving/drivingContract.ts';
import type { StepDocument } from '../trace/scenario.ts';
import {
  createPageWithAutomation,
  ELECT_S1_SCENARIO_STEPS,
  rejectionMessageOf,
  injectIntoTimeoutHandler,
  TIMEOUT_HANDLER_SOURCE_LINE,
} from './driverFixtures.ts';
import { onlyInFullTier } from './sweep.ts';

let driver: PlaygroundDriver;
beforeEach(async () => {
  ({ driver } = await createPageWithAutomation());
  await driver.open({ nodes: 3, options: { heartbeatMs: 100 } });
});

const play = async (...steps: StepDocument[]): Promise<void> => {
  for (const step of steps) await driver.step(step);
};
const cutOff = (node: string): StepDocument => ({ partition: [[node], ['S1', 'S2', 'S3'].filter((id) => id !== node)] });
const within = { within: 500 };

async function expectError(call: Promise<unknown>, ...parts: string[]): Promise<void> {
  const message = await rejectionMessageOf(call);
  for (const part of parts) expect(message).toContain(part);
}

describe('a request to a leader that is cut off', () => {
  beforeEach(() => play(...ELECT_S1_SCENARIO_STEPS, cutOff('S1')));

  it('is pending when `within` has passed', async () => {
    expect(await driver.write('x', '1', { to: 'S1', within: 200 })).toMatchObject({ op: 'propose', to: 'S1', status: 'pending' });
    expect(await driver.read('x', { from: 'S1', within: 300 })).toMatchObject({ op: 'read', to: 'S1', status: 'pending' });
    expect((await driver.now()).time).toBe(500);
    expect(await driver.write('x', '2', { within: 1000 })).toMatchObject({ status: 'ok' });
  });

  it('is an error without `within`, which names the request, the node and the cut', async () => {
    await play({ crash: 'S2' }, { crash: 'S3' });
    await expectError(driver.write('x', '1', { to: 'S1' }), '["x","1"]} at S1', '10000 ms', 'S1 is cut off from S2, S3', 'within: ms');
    await expectError(driver.answer(within), 'Request 1', 'at S1', 'S1 can’t reach a majority');
  });
});

onlyInFullTier(it)('a read returns its own status even after hundreds of later requests', async () => {
  await play(...ELECT_S1_SCENARIO_STEPS, { pause: 'S2' });
  for (const client of ['a', 'b', 'c'])
    await play({ startClient: { client, reads: 'local', does: 'mixed', thinkMs: [0, 0], latencyMs: [0.1, 0.1], timeoutMs: 1 } });
  expect(await driver.read('mine', { from: 'S2', within: 100 })).toMatchObject({ op: 'read', to: 'S2', status: 'pending' });
  expect((await driver.now()).requests).toHaveLength(200);
});

describe('driver.agreement', () => {
  beforeEach(() => play(...ELECT_S1_SCENARIO_STEPS));

  it.each<[StepDocument, string]>([
    [cutOff('S3'), 'S3 is cut off from S1, S2'],
    [{ cut: { from: 'S1', to: 'S3' } }, 'from S1 to S3 is cut'],
    [{ crash: 'S3' }, 'S3 is down'],
    [{ pause: 'S3' }, 'S3 is frozen'],
  ])('names the lagging node and the fault after %j', async (fault, cause) => {
    await play(fault);
    await driver.write('x', '1');
    await expectError(driver.agreement(['S1', 'S3'], { within: 60 }), 'agreement of S1, S3', '60 ms', 'S3’s log ends at index 1', cause);
  });

  it('of all members names the one that is cut off', async () => {
    await play(cutOff('S3'));
    await driver.write('x', '1');
    await expectError(driver.agreement([], within), 'S3’s log ends at index 1', 'S3 is cut off from S1, S2');
  });

  it('names a write that is not on disk', async () => {
    await play({ disk: { mode: 'manual' } }, { propose: { to: 'S1', noop: true } });
    await expectError(driver.agreement([], { within: 60 }), 'on disk 1', 'disks are manual');
  });

  it('fails for logs with the same last index and term but different entries', async () => {
    const node = (id: string, value: string) => ({ id, log: [{ term: 1, set: ['x', value] as const }], commitIndex: 1 });
    await driver.open({ nodes: [node('S1', 'a'), node('S2', 'b')], network: { mode: 'manual' } });
    await expectError(driver.agreement(['S1', 'S2']), 'S2 has another entry at index 1');
  });
});

describe('driver.leader', () => {
  it('names the line and the error when the code throws', async () => {
    await driver.open({ nodes: 3, code: { text: injectIntoTimeoutHandler("throw new Error('boom');") } });
    await expectError(driver.leader(), 'a leader', 'S3 stopped', `line ${TIMEOUT_HANDLER_SOURCE_LINE}`, 'boom');
  });

  it.each<[StepDocument[], ...string[]]>([
    [[{ crash: 'S1' }, { crash: 'S2' }], 'none can reach a majority', 'S1, S2 are down'],
    [
      [{ crash: 'S3' }, { link: { from: 'S1', to: 'S2', loss: 1 } }],
      'none can reach a majority',
      'The link from S1 to S2 loses every message',
    ],
    [[...ELECT_S1_SCENARIO_STEPS, { partition: [] }], 'S1 thinks it leads term 1', 'S2 is cut off from S3'],
    [[{ network: { loss: 1 } }], 'loses 100 %'],
    [
      [{ crash: 'S3' }, { link: { from: 'S1', to: 'S2', loss: 0.5, latencyMs: [900, 900] } }],
      'The link from S1 to S2 loses 50 %',
      'A message from S1 to S2 takes up to 900 ms',
    ],
    [[{ network: { latencyMs: [400, 400] } }], 'round trip takes up to 800 ms'],
  ])('explains why there is no leader after %j', async (steps, ...parts) => {
    await play(...steps);
    await expectError(driver.leader(within), 'within 500 ms', ...parts);
    await expectError(driver.write('x', '1', within), 'a leader', 'within 500 ms');
  });

  it('says that a manual network waits for steps', async () => {
    await driver.open({ nodes: 3, network: { mode: 'manual' } });
    await play({ campaign: 'S1' });
    await expectError(driver.leader(), 'nothing more happens by itself', '2 in flight', 'settle');
  });
});

it('until includes its condition in the timeout error', async () => {
  await expectError(
    driver.until((now) => now.term === 42, 100),
    'now.term === 42',
  );
});

it('an unknown node, invalid `within` or invalid link throws before any event runs', async () => {
  await expectError(driver.agreement(['S1', 'S9']), '"S9"', '"S3"');
  await expectError(driver.write('x', '1', { to: 'S9' }), '"S9"');
  await expectError(driver.read('x', { from: 'S9' }), '"S9"');
  await expectError(driver.leader({ within: NaN }), 'within', 'NaN');
  await expectError(driver.write('x', '1', { to: 'S1', within: -1 }), 'within', '-1');
  await expectError(driver.open({ link: 'nonsense' }), '"nonsense"');
  expect(await driver.now()).toMatchObject({ event: 0, time: 0 });
});
