// Paints any moment of a run on a canvas. The page's own views render a replay of the run off screen, and `domToSvg` converts them
// as it does for a picture.

import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import type { FirstRenderWords } from '../../../../i18n/catalogue.ts';
import type { SavedRun } from '../../../../session/contract/engineProtocol.ts';
import { connectToNewWorker } from '../../../../session/page/browserPage.ts';
import { RunReplay } from '../../../../session/page/runReplay.ts';
import { LazyBoundary } from '../../../components/lazyComponent.tsx';
import { WordsProvider } from '../../../state/language.tsx';
import { PageProvider } from '../../../state/PageProvider.tsx';
import type { Theme } from '../picture/OffscreenImageContent.tsx';
import offscreen from '../picture/OffscreenImageContent.module.css';
import { ClipSheet, type ClipViews } from './ClipSheet.tsx';
import { FramePainter } from './framePainter.ts';

interface ClipFrame {
  readonly position: number;
  readonly lastEvent: number | undefined;
  readonly speed: number;
  readonly theme: Theme;
}

export class ClipRenderer {
  readonly #replay: RunReplay;
  readonly #host = document.createElement('div');
  readonly #root = createRoot(this.#host, { identifierPrefix: 'clip' });
  readonly #ready: Promise<void>;
  readonly #painters = new WeakMap<CanvasRenderingContext2D, FramePainter>();
  #queue: Promise<unknown>;

  /** `end` is the latest position that will be drawn. */
  constructor(run: SavedRun, end: number, views: ClipViews, words: FirstRenderWords) {
    this.#replay = new RunReplay(run, { engine: connectToNewWorker });
    Object.assign(this.#host, { className: offscreen.sheet, inert: true, ariaHidden: 'true' });
    this.#host.style.setProperty('--scale', '1');
    document.body.append(this.#host);
    this.#ready = this.#mount(end, views, words);
    this.#queue = Promise.allSettled([this.#ready]);
  }

  /** Fills the canvas with a frame, after those requested earlier. Rejects without painting if `signal` is aborted by then. */
  draw(context: CanvasRenderingContext2D, frame: ClipFrame, signal: AbortSignal): Promise<void> {
    const drawn = this.#queue.then(async () => {
      signal.throwIfAborted();
      await this.#ready;
      this.#host.dataset['theme'] = frame.theme;
      await this.#replay.seek(frame.position, frame.lastEvent);
      flushSync(() => this.#replay.page.setSpeed(frame.speed));
      await this.#replay.settle();
      await this.#paint(context, frame.theme);
    });
    this.#queue = Promise.allSettled([drawn]);
    return drawn;
  }

  close(): void {
    this.#replay.close();
    this.#host.remove();
    // React can't unmount one root while it commits another.
    queueMicrotask(() => this.#root.unmount());
  }

  async #mount(end: number, views: ClipViews, words: FirstRenderWords): Promise<void> {
    const { page } = this.#replay;
    // A run that stops early can still be drawn up to there. Later frames report the error.
    await this.#replay.seek(end).catch(() => this.#replay.seek(0));
    const pageTerms = (document.documentElement.dataset['terms'] ?? '').split(' ').map(Number);
    flushSync(() =>
      this.#root.render(
        <WordsProvider words={words}>
          <PageProvider page={page}>
            <LazyBoundary>
              <ClipSheet views={views} nodeCount={page.first.store.getState().frame.nodes.length} pageTerms={pageTerms} />
            </LazyBoundary>
          </PageProvider>
        </WordsProvider>,
      ),
    );
  }

  async #paint(context: CanvasRenderingContext2D, theme: Theme): Promise<void> {
    const sheet = this.#host.firstElementChild;
    if (sheet === null) throw new Error('a part of the page could not be loaded');
    const painter = this.#painters.get(context) ?? new FramePainter(context);
    this.#painters.set(context, painter);
    await painter.paint(sheet, theme);
  }
}
