import { describe, expect, it, onTestFinished, vi } from 'vitest';
import * as exploration from '../../model/exploration.ts';
import { exhaustivelyTestedBounds } from '../../model/exploration.ts';
import { exploreCommand, EXPLORE_OPTIONS, parseModelCheckBounds } from './explore.ts';
import { runWith } from '../parser/command.testkit.ts';
import { parseArguments } from '../parser/options.ts';
import { UsageError } from '../parser/usageError.ts';

function parseArgs(args: readonly string[]) {
  const { options } = parseArguments(EXPLORE_OPTIONS, args);
  return { bounds: parseModelCheckBounds(options), model: options.model, maxStates: options['max-states'] };
}

describe('the options of explore', () => {
  it('default to the bounds that the tests use', () => {
    expect(parseArgs([]).bounds).toEqual(exhaustivelyTestedBounds);
  });

  it('set bounds and flags', () => {
    const { bounds, model, maxStates } = parseArgs([
      '--terms',
      '3',
      '--slow-disks',
      '--own-messages',
      '--no-op',
      '--model',
      '--max-states',
      '9',
    ]);
    expect(bounds).toEqual({ ...exhaustivelyTestedBounds, terms: 3, slowDisks: true, anyAppends: false, noOp: true });
    expect([model, maxStates]).toEqual([true, 9]);
  });

  it.each([
    ['modelCheckRealRaft', ['--slow-disks', '--no-op', '--own-messages'], { slowDisks: true, noOp: true, anyAppends: false }],
    ['modelCheckAbstractRaft', ['--model'], {}],
  ] as const)('reach %s with %j', async (checker, flags, expected) => {
    const result = exploration.modelCheckAbstractRaft(exhaustivelyTestedBounds, undefined, { maxStates: 1 });
    const check = vi.spyOn(exploration, checker).mockReturnValue(result);
    onTestFinished(() => check.mockRestore());
    await runWith(exploreCommand, ['--nodes', '1', '--terms', '3', '--entries', '0', '--crashes', '2', ...flags], {});
    expect(check.mock.lastCall?.[0]).toMatchObject({ nodes: 1, terms: 3, entries: 0, crashes: 2, ...expected });
  });

  it.each([[['--terms']], [['--terms', 'many']], [['--nodes', '6']], [['--fast']]])('refuses %j', (words) => {
    expect(() => parseArgs(words)).toThrow(UsageError);
  });
});

describe('the verdict', () => {
  async function call(...words: string[]): Promise<{ status: number; said: string }> {
    const lines: string[] = [];
    const status = await runWith(exploreCommand, ['--nodes', '2', '--terms', '1', '--entries', '1', '--crashes', '0', ...words], {
      print: (line) => lines.push(line),
      printError: (line) => lines.push(line),
    });
    return { status, said: lines.join('\n') };
  }

  it.each([[[]], [['--model']]])('is not “holds in all” when the search stops at --max-states: %j', async (words) => {
    const states = Number(/(\d+) states \(/.exec((await call(...words)).said)?.[1]);
    expect(await call(...words)).toEqual({ status: 0, said: expect.stringContaining('holds in all') as string });
    for (const most of [1, states - 2]) {
      expect(await call(...words, '--max-states', `${most}`)).toEqual({
        status: 3,
        said: expect.not.stringContaining('holds in all') as string,
      });
    }
  });

  it('names the options that the model ignores', async () => {
    expect((await call('--model', '--slow-disks')).said).toContain('says nothing about');
    expect((await call('--model')).said).not.toContain('says nothing about');
  });
});
