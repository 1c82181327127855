/** Composition root: makes the page, fetches the words, draws it. */
import { createRoot } from 'react-dom/client';
import type { PlaygroundDriver } from './session/driving/drivingContract.ts';
import { isEmbedded, lastRun } from './session/page/storage/deviceStorage.ts';
import { createPage } from './session/page/browserPage.ts';
import type { Page } from './session/contract/page.ts';
import { frameLoop } from './session/page/frameLoop.ts';
import { App } from './ui/app/App.tsx';
import { Failure } from './ui/app/ErrorBoundary.tsx';
import { preloadFirstLayout } from './ui/app/layouts.ts';
import { address, newAddress } from './ui/state/address/historyEntry.ts';
import { loadTranslation, loadWords, nameMissingParts, pageLanguage } from './ui/state/language.tsx';
import { failure } from './i18n/en/failure.ts';
import './ui/styles/tokens.css';
import './ui/styles/base.css';

const place = document.getElementById('root');
if (place === null) throw new Error('index.html has no #root');
// For the bench, and whoever asks in the console.
Object.assign(window, { frameTimings: () => frameLoop.timings });
document.documentElement.lang = pageLanguage().tag;
nameMissingParts();
void start(place);

/** `await window.playground`: the page in the hands of tests and other programs. Nothing of it is fetched before somebody asks. */
function letProgramsDrive(page: Page): void {
  let driver: Promise<PlaygroundDriver> | null = null;
  const playground = { get: () => (driver ??= import('./ui/app/driving/driver.ts').then(({ driverOf }) => driverOf(page))) };
  Object.defineProperties(window, { playground });
}

/** A function, since a module that awaits at its top can't share a chunk with what it loads later. */
async function start(at: HTMLElement): Promise<void> {
  const root = createRoot(at);
  try {
    await loadTranslation();
    if (isEmbedded) return await (await import('./ui/app/embed/Embed.tsx')).startEmbed(root);
    const notes = new URLSearchParams(location.search).get('notes');
    if (notes !== null) return await (await import('./ui/features/notes/NotesPage.tsx')).startNotes(root, notes);
    // The workers start while the words are on their way.
    const page = createPage([newAddress, lastRun, address]);
    letProgramsDrive(page);
    const [words] = await Promise.all([loadWords('first'), preloadFirstLayout()]);
    root.render(<App page={page} words={words} />);
  } catch (error) {
    // A browser without module workers, or one that forbids them.
    const sentence = error instanceof Error ? error.message : String(error);
    root.render(<Failure what={failure.noStart} sentence={sentence} details={null} words={failure} />);
  }
}
