/** What a link holds, in a few words for each part. */
import type { Selection } from '../../../session/contract/cluster.ts';
import type { Page } from '../../../session/contract/page.ts';
import type { AskedWords, FirstWords } from '../../../words/catalogue.ts';
import { type LinkParts, namedOnShow } from '../../state/address/shareable.ts';
import { panelOnShow } from '../../state/uiStore.ts';

export function contentsOf(page: Page, { app }: FirstWords, words: AskedWords['share']): Readonly<Record<keyof LinkParts | 'run', string>> {
  const { setup, title, selection, frame } = page.first.store.getState();
  const { speed, second } = page.store.getState();
  const acts = page.kept()?.branches.find(({ id }) => id === frame.branch)?.commands.length ?? 0;
  const panel = Object.entries(app.panels).find(([id]) => id === panelOnShow())?.[1].label ?? null;
  return {
    run: namedOnShow(page) !== null && title !== null ? words.offered(title) : words.run(setup.seed, setup.cluster.nodes.length, acts),
    branches: words.branches(frame.branches, frame.branch),
    moment: words.moment(frame.eventCount, setup.network.mode === 'manual' ? null : frame.time),
    view: words.view(panel, selection === null ? null : selectedText(selection, words.selected), speed, second !== null),
  };
}

function selectedText(selection: Selection, words: AskedWords['share']['selected']): string {
  switch (selection.kind) {
    case 'node':
      return words.node(selection.node);
    case 'message':
      return words.message;
    case 'entry':
      return words.entry(selection.index);
    case 'event':
      return words.event(selection.event);
    case 'link':
      return words.link(selection.a, selection.b);
  }
}
