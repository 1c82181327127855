/**
 * Entry point and composition root of the web page. It creates the `Page`, loads the translated texts and renders the app, or
 * else the embedded view or the presenter's notes if the URL asks for one of them.
 */
import { createRoot, type Root } from 'react-dom/client';
import type { PlaygroundDriver } from './session/driving/drivingContract.ts';
import { isEmbedded } from './session/page/storage/deviceStorage.ts';
import { openLastRun } from './session/page/storage/lastRun.ts';
import { createBrowserPage, startInitialRun } from './session/page/browserPage.ts';
import { CHUNK_ERROR_NAME, isChunkLoadError } from './base/downloadError.ts';
import type { PageController } from './session/contract/page.ts';
import { animationFrameLoop } from './session/page/animationFrameLoop.ts';
import { App } from './ui/app/App.tsx';
import { ErrorPanel } from './ui/app/ErrorBoundary.tsx';
import { preloadFirstScreen } from './ui/app/lazyParts.ts';
import { initialHistoryEntry } from './ui/state/address/historyEntry.ts';
import { loadTranslation, loadWords, pageLanguage } from './ui/state/language.tsx';
import { fatalErrorWords } from './i18n/en/failure.ts';
import { supportBrowserTranslation } from './ui/state/browserTranslation.ts';
import { ignoreHeldShortcuts, ignoreInputMethodKeys } from './ui/state/keyboard.ts';
import './ui/styles/tokens.css';
import './ui/styles/base.css';

const rootElement = document.getElementById('root');
if (rootElement === null) throw new Error('index.html has no #root');
// Used by the benchmarks, and handy in the browser console.
Object.assign(window, { frameTimings: () => animationFrameLoop.timings });
document.documentElement.lang = pageLanguage().tag;
ignoreInputMethodKeys();
ignoreHeldShortcuts();
supportBrowserTranslation();
void start(rootElement);

/**
 * Defines `window.playground`, a promise of the API through which tests and other programs control the page. Its code is loaded
 * on first access.
 */
function exposeDriver(page: PageController): void {
  let driver: Promise<PlaygroundDriver> | null = null;
  const playground = {
    get: () => (driver ??= import('./ui/app/driving/driver.ts').then(({ createAutomationDriver }) => createAutomationDriver(page))),
  };
  Object.defineProperties(window, { playground });
}

/** Opens what the URL's hash names. The routes are loaded only if there is a hash. */
async function openFromUrl(page: PageController): Promise<boolean> {
  const { hash } = location;
  return hash.length > 1 && (await import('./ui/app/routes/routes.ts')).openInitialUrlHash(page, hash);
}

/** Throws if index.html has seen a style sheet fail, without which the page is unusable. */
function checkStyleSheets(): void {
  const failed = document.querySelector<HTMLLinkElement>('link[rel=stylesheet][data-failed]');
  if (failed !== null) throw Object.assign(new Error(failed.href), { name: CHUNK_ERROR_NAME });
}

/** Replaces the page with an error, for example if a script can't be downloaded or the browser forbids module workers. */
function showStartError(root: Root, error: unknown): void {
  const message = error instanceof Error ? error.message : String(error);
  const texts = isChunkLoadError(error) ? { sentence: fatalErrorWords.missing, details: message } : { sentence: message, details: null };
  root.render(<ErrorPanel what={fatalErrorWords.noStart} {...texts} words={fatalErrorWords} />);
}

/**
 * Starts the app. This is a function because a module with top-level `await` can't share a chunk with the modules that it imports
 * lazily.
 */
async function start(container: HTMLElement): Promise<void> {
  const root = createRoot(container);
  try {
    checkStyleSheets();
    await loadTranslation();
    if (isEmbedded) return await (await import('./ui/app/embed/startEmbed.tsx')).startEmbed(root);
    const notes = new URLSearchParams(location.search).get('notes');
    if (notes !== null) return await (await import('./ui/features/notes/NotesPage.tsx')).startSpeakerNotes(root, notes);
    // Create the page first, so that its workers start while the texts are loading.
    const page = createBrowserPage();
    // After a reload, the saved run with the user's changes takes precedence over the URL.
    const opening = startInitialRun(page, initialHistoryEntry === null ? [openFromUrl, openLastRun] : [openLastRun, openFromUrl]);
    exposeDriver(page);
    const downloads = Promise.all([loadWords('first'), preloadFirstScreen()]);
    // Render as soon as the downloads have arrived, unless opening has failed by then.
    const [words] = await Promise.race([downloads, opening.then(() => downloads)]);
    root.render(<App page={page} words={words} />);
    await opening;
  } catch (error) {
    showStartError(root, error);
  }
}
