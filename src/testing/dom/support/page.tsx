/** Opens the whole page in the simulated browser, with a real engine on this thread. */
import { configure } from '@testing-library/dom';
import { createRoot, type Root } from 'react-dom/client';
import { expect, vi } from 'vitest';
import { allowUserCode } from '../../../hosts/nodeProgram.ts';
import type { NumberedEngineRequest } from '../../../session/contract/engineProtocol.ts';
import type { PageController } from '../../../session/contract/page.ts';
import type { PlaygroundDriver } from '../../../session/driving/drivingContract.ts';
import { FakeEngineWorker } from '../../../session/page/fakeBrowser.testkit.ts';
import { openInitialRun } from '../../../session/page/initialRun.ts';
import { createPlaygroundPage } from '../../../session/page/playgroundPage.ts';
import { AutosaveBrowser } from '../../../session/page/storage/autosave.testkit.ts';
import { getAutosaver } from '../../../session/page/storage/autosave.ts';
import * as runStorage from '../../../session/page/storage/runStorage.ts';
import type { SandboxThreadFactory } from '../../../session/sandbox/sandboxThread.ts';
import { App } from '../../../ui/app/App.tsx';
import { createAutomationDriver } from '../../../ui/app/driving/driver.ts';
import { openInitialUrlHash } from '../../../ui/app/routes/routes.ts';
import { loadWords } from '../../../ui/state/language.tsx';
import { setLayoutPreferences } from '../../../ui/state/layoutStore.ts';
import { uiStore } from '../../../ui/state/uiStore.ts';
import { createUserCodeProgram } from '../../../userCode/userCodeProgram.ts';
import { isolateEditorState, stopFuzzers } from './editorState.ts';
import { resetModuleStores } from './loadModules.ts';
import { createPlaybackFrames, drawFrame, drawFramesUntil } from './time.ts';

interface Tab {
  readonly page: PageController;
  readonly root: Root;
  /** Removes the listeners that the page has added to the window. */
  readonly listeners: AbortController;
  /** What the page has thrown or logged as an error. */
  readonly errors: unknown[];
}

let tab: Tab | null = null;

export interface PageOptions {
  /** What follows the site's address, such as `#lesson=figure-8`. */
  readonly address?: string;
  /** Turns *Show everything* on. It is off for a new visitor. */
  readonly everything?: boolean;
  readonly phone?: boolean;
}

export interface OpenPage {
  readonly page: PageController;
  /** The driver behind the Playwright fixture, to arrange a run and read its state. Each call ends once the page has rendered. */
  readonly cluster: PlaygroundDriver;
}

const startSandboxThread: SandboxThreadFactory = (_role, { onMessage }) => {
  const worker = new FakeEngineWorker();
  worker.onReply(onMessage);
  return { send: (call) => worker.send(call as NumberedEngineRequest), terminate: () => worker.close() };
};

/** Opens an empty tab, for a test that renders something other than the usual page into it. */
export function openTab({ address = '', everything = false, phone = false }: PageOptions = {}): Pick<Tab, 'page' | 'root'> {
  if (tab !== null) throw new Error('A page is already open. Call closePage first.');
  const listeners = new AbortController();
  const errors: unknown[] = [];
  const listen = addEventListener;
  vi.stubGlobal('addEventListener', (...call: Parameters<typeof addEventListener>) => {
    listen(...call);
    listeners.signal.addEventListener('abort', () => removeEventListener(...call));
  });
  addEventListener('error', ({ error }) => errors.push(error));
  vi.spyOn(console, 'error').mockImplementation((...message) => void errors.push(message));
  Object.assign(globalThis, phone ? { innerWidth: 390, innerHeight: 844 } : { innerWidth: 1440, innerHeight: 900 });
  history.pushState(null, '', `/${address}`);
  setLayoutPreferences({ everything });
  vi.spyOn(runStorage, 'createIndexedDbStorage').mockReturnValue(new AutosaveBrowser().storage);
  allowUserCode(createUserCodeProgram);
  isolateEditorState();
  const engine = (): FakeEngineWorker => new FakeEngineWorker();
  const page = createPlaygroundPage({ engine, thread: startSandboxThread, frames: createPlaybackFrames(), beats: () => undefined });
  tab = { page, root: createRoot(document.body.appendChild(document.createElement('div'))), listeners, errors };
  return tab;
}

/** Opens the page as a new visitor gets it. It is closed after the test, which fails if the page has thrown or logged an error. */
export async function openPage(options: PageOptions = {}): Promise<OpenPage> {
  const { page, root } = openTab(options);
  void openInitialRun(page, [async () => location.hash.length > 1 && openInitialUrlHash(page, location.hash)]).then(() =>
    getAutosaver(page),
  );
  root.render(<App page={page} words={await loadWords('first')} />);
  await settle();
  const cluster = new Proxy(createAutomationDriver(page), {
    get:
      (driver, name: Exclude<keyof PlaygroundDriver, 'version'>) =>
      (...args: unknown[]) =>
        settleAfter(Reflect.apply(driver[name], driver, args) as Promise<unknown>),
  });
  return { page, cluster };
}

/** While a dialog loads, React keeps the previous one in the document, but hides it. */
function showsDialog(): boolean {
  return [...document.querySelectorAll('[role=dialog]')].some((dialog) => dialog.closest('[style*="display: none"]') === null);
}

/** Draws frames until the page has no work left. A run that is playing stays where it is. */
export async function settle(): Promise<void> {
  const isBusy = (): boolean => {
    // A dialog that is still loading doesn't count as pending work.
    if (uiStore.getState().dialog !== null && !showsDialog()) return true;
    const state = tab?.page.store.getState();
    return state !== undefined && !state.codeAwaitingConsent && (state.phase === 'boot' || state.pending > 0);
  };
  do {
    await drawFramesUntil(() => !isBusy());
    await drawFrame();
  } while (isBusy());
}

/** Draws frames until `work` has ended and the page has settled. Use it for a call that may wait for a frame or a timer. */
export async function settleAfter<T>(work: Promise<T>): Promise<T> {
  let hasEnded = false;
  void Promise.allSettled([work]).then(() => (hasEnded = true));
  await drawFramesUntil(() => hasEnded);
  await settle();
  return work;
}

/** Long enough for the page's debounce timers, which would otherwise fire in the next test. */
const CLOSING_MS = 10_000;

export async function closePage(): Promise<void> {
  if (tab === null) return;
  const { page, root, listeners, errors } = tab;
  tab = null;
  root.unmount();
  page.pause();
  stopFuzzers();
  listeners.abort();
  resetModuleStores();
  await drawFrame();
  await vi.advanceTimersByTimeAsync(CLOSING_MS);
  await drawFrame();
  resetModuleStores();
  document.body.replaceChildren();
  localStorage.clear();
  sessionStorage.clear();
  expect(errors, 'errors of the page').toEqual([]);
}

/** Testing Library lists each element with its markup, in a thousand lines. This keeps one line of names for each role. */
function summarizeQueryError(message: string): string {
  const [problem = '', ...roles] = message.split(/(?:^ {2}|-{50})(?=\w+:$)/m);
  const namesIn = (role: string): string => [...role.matchAll(/Name (".+"):/g)].map(([, name]) => name).join(' ');
  return [problem.trim(), ...roles.map((role) => `  ${role.slice(0, role.indexOf('\n'))} ${namesIn(role)}`)].join('\n');
}

configure({
  // Every action of `user` ends once the page has settled, so a test needs only the synchronous queries.
  asyncWrapper: (action) => settleAfter((action as () => Promise<unknown>)()),
  getElementError: (message) => new Error(summarizeQueryError(message ?? '')),
});
