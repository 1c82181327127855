import { Window } from 'happy-dom';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { isChunkLoadError } from '../../base/downloadError.ts';
import { loadChunk } from './chunkLoading.ts';

const IMPORTER = 'https://site.test/assets/index.js';

beforeEach(() => {
  const { document } = new Window();
  // A template's content fetches nothing, so the tests decide when a style sheet arrives.
  const head = document.createElement('template').content;
  vi.stubGlobal('document', { head, createElement: () => document.createElement('link'), querySelectorAll: () => head.children });
});
afterEach(() => vi.unstubAllGlobals());

const links = () => [...document.head.querySelectorAll('link')];
const fileNames = () => links().map(({ href }) => href.split('/').at(-1));
const finish = (index: number, type: 'load' | 'error') => links()[index]?.[`on${type}`]?.(new Event(type));
const load = (...files: string[]) => loadChunk(() => Promise.resolve('chunk'), files, IMPORTER);

test('two chunks add their shared style sheet once, and both depend on its download', async () => {
  const results = Promise.allSettled([load('./shared.css'), load('./shared.css')]);
  expect(fileNames()).toEqual(['shared.css']);
  finish(0, 'error');
  expect((await results).map((result) => result.status === 'rejected' && isChunkLoadError(result.reason))).toEqual([true, true]);
});

test('a style sheet of the HTML isn’t added again or waited for', async () => {
  document.head.append(Object.assign(document.createElement('link'), { href: new URL('index.css', IMPORTER).href }));
  expect(await load('./index.css')).toBe('chunk');
  expect(fileNames()).toEqual(['index.css']);
});

test('a style sheet that failed is requested again, and keeps its place in the cascade', async () => {
  const failed = load('./first.css', './second.css');
  const [failedLink] = links();
  finish(0, 'error');
  finish(1, 'load');
  await expect(failed).rejects.toThrow('first.css');

  const retried = load('./first.css', './second.css');
  expect(fileNames()).toEqual(['first.css', 'second.css']);
  expect(links()[0]).not.toBe(failedLink);
  finish(0, 'load');
  expect(await retried).toBe('chunk');
});
