/** Checks which scenario step each of the fixture's faults sends to the page. */
import type { Page } from '@playwright/test';
import { expect, it, onTestFinished, vi } from 'vitest';
import { RaftCluster } from './raftCluster.ts';

it.each<[step: object, call: (cluster: RaftCluster) => Promise<unknown>]>([
  [{ pause: 'S1' }, (cluster) => cluster.pause('S1')],
  [{ resume: 'S1' }, (cluster) => cluster.resume('S1')],
  [{ restart: 'S1' }, (cluster) => cluster.restart('S1')],
  [{ campaign: 'S1' }, (cluster) => cluster.timeout('S1')],
  [{ wipe: 'S1' }, (cluster) => cluster.wipe('S1')],
  [{ replace: 'S1' }, (cluster) => cluster.replace('S1')],
  [{ keepDisk: { node: 'S1', as: 'old' } }, (cluster) => cluster.keepDisk('S1', 'old')],
  [{ restoreDisk: { node: 'S1', from: 'old' } }, (cluster) => cluster.restoreDisk('S1', 'old')],
  [{ loseWrites: { node: 'S1', last: 2 } }, (cluster) => cluster.loseWrites('S1', 2)],
  [{ recover: { node: 'S1', voters: ['S1'], learners: ['S2'] } }, (cluster) => cluster.recover('S1', ['S1'], ['S2'])],
  [{ disk: { node: 'S1', mode: 'full' } }, (cluster) => cluster.disk('S1', 'full')],
])('sends the step %j', async (step, call) => {
  const evaluate = vi.fn<() => Promise<unknown>>().mockResolvedValue({ value: null });
  await call(new RaftCluster({ url: () => 'open', evaluate } as unknown as Page, ''));
  expect(evaluate).toHaveBeenCalledExactlyOnceWith(expect.any(Function), { method: 'step', args: [step] });
});

it('rejects a condition that is neither a function nor an expectation', async () => {
  await expect(new RaftCluster({} as Page, '').until('leader' as never)).rejects.toThrow("found 'leader'");
  await expect(new RaftCluster({} as Page, '').until(Promise.resolve(false) as never)).rejects.toThrow('found a promise');
});

it('prints the warnings of the page’s driver', async () => {
  vi.stubGlobal('window', { playground: { playToEnd: () => null, takeWarnings: () => ['step 1 checks nothing'] } });
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  onTestFinished(() => {
    warn.mockRestore();
    vi.unstubAllGlobals();
  });
  const evaluate = (call: (given: unknown) => unknown, given: unknown) => call(given);
  await new RaftCluster({ url: () => 'open', evaluate } as unknown as Page, '').playToEnd();
  expect(warn).toHaveBeenCalledExactlyOnceWith('Warning: cluster.playToEnd(): step 1 checks nothing');
});
