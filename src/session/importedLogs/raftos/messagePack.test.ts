import { encode } from '@msgpack/msgpack';
import { expect, it } from 'vitest';
import { importNamedTexts, verdictOf } from '../../../importers/read.testkit.ts';
import { unpackArchives } from '../archives.ts';

async function converted(name: string, bytes: Iterable<number>): Promise<string> {
  const [file] = await unpackArchives([{ name, blob: new Blob([Uint8Array.from(bytes)]) }]);
  return (await file?.blob.text()) ?? '';
}
const entry = (term: number, a: unknown): number[] => [...encode({ term, command: { a } }, { useBigInt64: true }), 10];

it.each([
  ['h_1.storage', { term: 13, voted_for: null }],
  ['h_1.storage', { voted_for: 'h:2', term: 10 }],
  ['h_1.state_machine', { é: [1, { b: true }] }],
])('reads %s with %o', async (name, value) => {
  expect(JSON.parse(await converted(name, encode(value)))).toEqual(value);
});

it('reads entries that contain line feeds, and values that JSON lacks', async () => {
  expect(await converted('h_1.log', [...entry(10, '\n'), ...entry(10, [Uint8Array.of(1, 255), 2n ** 60n + 1n, NaN])])).toBe(
    '{"term":10,"command":{"a":"\\n"}}\n{"term":10,"command":{"a":["0x01ff","1152921504606846977","NaN"]}}\n',
  );
});

it('marks the verdict as partial wherever a log’s last entry is truncated', async () => {
  const [first, second] = [entry(1, 'x'), entry(2, 'y')];
  const whole = await converted('h_1.log', [...first, ...second]);
  for (let length = 1; length < second.length - 1; length += 1) {
    const cut = await converted('h_2.log', [...first, ...second.slice(0, length)]);
    const trace = importNamedTexts([
      ['h_1.log', whole],
      ['h_2.log', cut],
    ]);
    expect(verdictOf(trace, 'logMatching')).toMatchObject({ result: 'holds', isPartial: true });
  }
});
