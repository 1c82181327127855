import { expect, it } from 'vitest';
import { Latest } from './engineClient.ts';

function asking() {
  const asked: number[] = [];
  const answers: [number, string][] = [];
  let answer: (text: string | Error) => void = () => undefined;
  const latest = new Latest<number, string>(
    (question) =>
      new Promise((resolve, reject) => {
        asked.push(question);
        answer = (text) => (typeof text === 'string' ? resolve(text) : reject(text));
      }),
    (question, text) => answers.push([question, text]),
  );
  const reply = async (text: string | Error): Promise<void> => {
    answer(text);
    for (let i = 0; i < 5; i += 1) await Promise.resolve();
  };
  return { latest, asked, answers, reply };
}

it('asks one at a time, and of those that wait only the newest', async () => {
  const { latest, asked, answers, reply } = asking();
  for (const question of [1, 2, 3]) latest.want(question);
  expect(asked).toEqual([1]);
  await reply('one');
  expect(asked).toEqual([1, 3]);
  await reply('three');
  expect(answers).toEqual([
    [1, 'one'],
    [3, 'three'],
  ]);
  latest.want(4);
  expect(asked).toEqual([1, 3, 4]);
});

it('goes on after a question that failed', async () => {
  const { latest, asked, answers, reply } = asking();
  latest.want(1);
  latest.want(2);
  await reply(new Error('gone'));
  expect(asked).toEqual([1, 2]);
  await reply('two');
  expect(answers).toEqual([[2, 'two']]);
});
