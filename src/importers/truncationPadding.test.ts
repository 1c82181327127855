import { expect, it } from 'vitest';
import { decode, importTexts, sampleBytes } from './read.testkit.ts';

const text = decode(sampleBytes('etcd-zap/n1.log'), 'utf-8');
const damaged = (junk: string) => importTexts(text.replace(/^(?=.*became leader|.*elected leader)/m, junk));

it.each([
  ['', 1, ['nulBytes']],
  ['', 4096, ['nulBytes']],
  ['', 9_000_000, ['nulBytes']],
  ['{"level":"in', 4096, ['nulBytes', 'halfLine']],
])('the line after %j and %i NUL bytes is read as in a clean file', (torn, count, kinds) => {
  const [clean, { events, why, warnings }] = [damaged(''), damaged(torn + '\0'.repeat(count))];
  expect(events.map(({ line, time }) => [line, time])).toEqual(clean.events.map(({ line, time }) => [line, time]));
  expect(why).toEqual(clean.why);
  expect(warnings.map(({ kind }) => kind)).toEqual(kinds);
});
