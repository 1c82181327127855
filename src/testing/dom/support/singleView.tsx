/** Renders one view instead of the whole page, for a test that needs a state which is hard to reach through the controls. */
import type { ReactNode } from 'react';
import type { PageController } from '../../../session/contract/page.ts';
import { threeNodeSetup } from '../../../session/engine/page.testkit.ts';
import { loadWords, WordsProvider } from '../../../ui/state/language.tsx';
import { PageProvider } from '../../../ui/state/PageProvider.tsx';
import { finishWork } from './time.ts';
import { openTab, settleAfter } from './page.tsx';

export interface ViewTab {
  readonly page: PageController;
  /** Renders `view` in place of the previous one, and returns the document's body. No timer fires meanwhile. */
  readonly show: (view: ReactNode) => Promise<HTMLElement>;
}

/** Opens an empty tab with a paused run of three nodes. */
export async function openViewTab(): Promise<ViewTab> {
  const { page, root } = openTab();
  const words = await loadWords('first');
  await settleAfter(page.newRun(threeNodeSetup));
  const show = async (view: ReactNode): Promise<HTMLElement> => {
    // A view that waits for its texts is committed later. React calls a new `ref` function when it is.
    await new Promise((committed) =>
      root.render(
        <WordsProvider words={words}>
          <PageProvider page={page}>
            <div ref={committed}>{view}</div>
          </PageProvider>
        </WordsProvider>,
      ),
    );
    await finishWork();
    return document.body;
  };
  return { page, show };
}
