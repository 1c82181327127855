// Opens the run of an embedded page, and connects it to the host page.

import type { Root } from 'react-dom/client';
import type { PageController } from '../../../session/contract/page.ts';
import { createBrowserPage } from '../../../session/page/browserPage.ts';
import { describesFailedImport, isChunkLoadError } from '../../../base/downloadError.ts';
import { firstVisitSetup } from '../../../session/page/initialRun.ts';
import { fatalErrorWords } from '../../../i18n/en/failure.ts';
import { openUrlHash } from '../routes/routes.ts';
import { App } from '../App.tsx';
import { noticeText } from '../../components/noticeText.ts';
import { parseEmbedOptions } from '../../state/embed/embedOptions.ts';
import { loadWords } from '../../state/language.tsx';
import { Embed, type EmbedOpenResult } from './Embed.tsx';
import { listenToHost, postToHost, reportStateToHost } from './embedMessaging.ts';
import { shareInputWithHost } from './hostInput.ts';

/**
 * Starts the embedded page. It saves nothing and has no global keyboard shortcuts. The cluster starts only when the iframe
 * scrolls into view, so a host page can have many embeds. See docs/teach/embedding.md.
 */
export async function startEmbed(root: Root): Promise<void> {
  const page = createBrowserPage();
  const words = await loadWords('first');
  const { options, error } = parseEmbedOptions(location.search);
  page.setTheme(options.theme);
  const opening = whenVisible().then(() => openRun(page));
  root.render(
    <App page={page} words={words}>
      <Embed opening={opening} panels={options.panels} />
    </App>,
  );
  // When opened outside an iframe, there is no host page to talk to.
  const host = parent === window ? null : parent;
  const hostError = errorForHost(page, opening);
  if (host !== null) {
    shareInputWithHost(host);
    listenToHost(host, page, hostError);
  }
  const openError = await hostError;
  if (openError !== null) {
    if (host !== null) postToHost(host, { type: 'error', error: openError });
    return;
  }
  if (error !== null) page.notify('bad', error);
  if (host !== null) reportStateToHost(host, page, words);
  if (options.autoplay && !matchMedia('(prefers-reduced-motion: reduce)').matches) page.play();
}

/** Resolves to the reason why the run didn't open, or to null if it did. The frame shows the same failures through its error panels. */
async function errorForHost(page: PageController, opening: Promise<EmbedOpenResult>): Promise<string | null> {
  const error = await opening.then(
    (result) => result.error,
    (thrown: unknown) => (isChunkLoadError(thrown) ? fatalErrorWords.missing : String(thrown)),
  );
  const { phase, failure } = page.store.getState();
  if (phase !== 'failed') return error;
  const [reason = ''] = (failure ?? fatalErrorWords.noReason).split('\n');
  return describesFailedImport(reason) ? fatalErrorWords.missing : `${fatalErrorWords.title(fatalErrorWords.noStart)} ${reason}`;
}

/** Resolves when any part of this iframe becomes visible. */
function whenVisible(): Promise<void> {
  return new Promise((resolve) => {
    const observer = new IntersectionObserver((entries) => {
      if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
      observer.disconnect();
      resolve();
    });
    observer.observe(document.documentElement);
  });
}

/** Opens the run named in the URL, or the default run if the URL has no hash. */
async function openRun(page: PageController): Promise<EmbedOpenResult> {
  const { hash } = location;
  if (hash.length <= 1) {
    await page.newRun(firstVisitSetup);
    return { error: null, isFromComparison: false };
  }
  if (await openUrlHash(page, hash)) {
    // An embed has space for only one cluster.
    const isFromComparison = page.store.getState().second !== null;
    page.endComparison();
    // A lesson starts playing by itself.
    page.pause();
    return { error: null, isFromComparison };
  }
  const notice = page.store.getState().notices.at(-1);
  const error =
    notice === undefined ? (await loadWords('asked')).share.trouble({ kind: 'noRun' }) : noticeText(notice, await loadWords('notices'));
  return { error, isFromComparison: false };
}
