import { beforeEach, expect, it } from 'vitest';
import { threeNodeSetup } from '../engine/page.testkit.ts';
import type { Page } from '../contract/page.ts';
import { createPageWith } from './playgroundPage.ts';
import { Bench } from './bench.testkit.ts';
import { firstRun, openFirst, type Source } from './opening.ts';

const nothing: Source = () => Promise.resolve(false);
const run: Source = async (page) => {
  await page.newRun(threeNodeSetup);
  return true;
};
let page: Page;
const opened = () => page.first.store.getState().setup;

beforeEach(() => {
  page = createPageWith(new Bench());
});

it('a page opens with what the first source has, and asks no other', async () => {
  const never = () => {
    throw new Error('asked for nothing');
  };
  await openFirst(page, [nothing, run, never]);
  expect(opened()).toEqual(threeNodeSetup);
});

it('with nothing anywhere it is the run for a newcomer', async () => {
  await openFirst(page, []);
  expect(opened()).toEqual(firstRun);
});

it('a source that fails is none, and what it said of that stays', async () => {
  const broken: Source = (to) => {
    to.notify('bad', 'The link ends in the middle.');
    return Promise.reject(new Error('boom'));
  };
  await openFirst(page, [broken]);
  expect(opened()).toEqual(firstRun);
  expect(page.store.getState().notices.map(({ message }) => message)).toEqual(['The link ends in the middle.']);
});
