/** Checks what the fixture says about mistaken arguments, and that it is silent about correct ones. */
import type { Page } from '@playwright/test';
import { expect, it, vi } from 'vitest';
import { RaftCluster } from './raftCluster.ts';

const page = { url: () => 'open', evaluate: () => Promise.resolve({ value: { nodes: {} } }) } as unknown as Page;

it.each<[method: string, args: unknown[], warnings: string[]]>([
  ['read', ['x', { to: 'S1' }], ["ignores 'to'. Its options are { from, mode, within }."]],
  ['write', ['x', '1', { from: 'S1' }], ["ignores 'from'. Its options are { to, within }."]],
  ['until', [{ agree: [] }, 100], ['ignores 100. Its options are { within }.']],
  ['open', [{ link: '#', seed: 2 }], ["ignores 'seed'. Its options are { link, runCode }."]],
  ['crash', ['S1', 'S2'], ["ignores 'S2'. It takes one node."]],
  ['agreement', ['S1', { within: 5 }], ['compares a single node only with itself. Name another one, or none.']],
  ['agreement', ['S1', 'S2'], []],
  ['startRead', ['x', { from: 'S1', mode: 'lease' }], []],
  ['leader', [], []],
  ['heal', ['S1'], ["ignores 'S1'. It takes no arguments, and heals every link."]],
  ['step', [{ run: 1 }, { within: 1 }], ['ignores { within: 1 }. It takes one step.']],
  ['cutOff', [], ['was given no node, so it cuts nothing.']],
  ['cutOff', ['S1'], []],
  ['partition', [['S1']], ['was given one group, so every other node is alone. To keep the others connected, use cutOff().']],
  ['partition', [['S1'], ['S2']], []],
])('%s with %j warns: %j', async (method, args, warnings) => {
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  const untyped = new RaftCluster(page, '') as unknown as Record<string, (...args: unknown[]) => Promise<unknown>>;
  await untyped[method]?.(...args);
  const printed = warn.mock.calls.flat();
  warn.mockRestore();
  expect(printed).toEqual(warnings.map((text) => `Warning: cluster.${method}() ${text}`));
});

it('warns when a second cutOff reconnects a node, unless the network was healed', async () => {
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  const cluster = new RaftCluster(page, '');
  await cluster.cutOff('S1');
  await cluster.cutOff('S1', 'S2');
  await cluster.heal();
  await cluster.cutOff('S3');
  await cluster.cutOff('S4');
  const printed = warn.mock.calls.flat();
  warn.mockRestore();
  expect(printed).toEqual([expect.stringContaining('cluster.cutOff() reconnects S3.')]);
});

it.each<[method: string, args: unknown[]]>([
  ['crash', [Promise.resolve('S1')]],
  ['cutOff', [Promise.resolve('S1')]],
  ['write', ['x', '1', { to: Promise.resolve('S1') }]],
])('%s names a missing await', async (method, args) => {
  const evaluate = (_: unknown, call: { method: string }) =>
    Promise.resolve(call.method === 'now' ? { value: { nodes: {} } } : { error: 'found nothing' });
  const untyped = new RaftCluster({ url: () => 'open', evaluate } as unknown as Page, '') as unknown as Record<
    string,
    (...args: unknown[]) => Promise<unknown>
  >;
  await expect(untyped[method]?.(...args)).rejects.toThrow('found nothing\nAn argument is a promise. Is an await missing');
});
