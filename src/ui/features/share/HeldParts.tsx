import { grouped } from '../../../base/grouped.ts';
import type { Selection } from '../../../session/contract/cluster.ts';
import type { Page } from '../../../session/contract/page.ts';
import { RUN_VERSION } from '../../../trace/run.ts';
import type { AskedWords, FirstWords } from '../../../words/catalogue.ts';
import { type LinkParts, namedOnShow } from '../../state/address/shareable.ts';
import { useAskedWords } from '../../state/language.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { panelOnShow } from '../../state/uiStore.ts';
import { useWords } from '../../state/WordsProvider.tsx';
import styles from './HeldParts.module.css';

const order = ['branches', 'moment', 'view'] as const satisfies readonly (keyof LinkParts)[];
const nothing: LinkParts = { branches: false, moment: false, view: false };

interface HeldPartsProps {
  readonly held: LinkParts;
  readonly onChange: (held: LinkParts) => void;
  /** The link names a run that comes with the page, so that nothing can differ. */
  readonly named: boolean;
  /** Of the link that holds these. */
  readonly lengthOf: (held: LinkParts) => number;
}

/** The parts of the run that the link holds, each with the characters it costs; they add up to the link's length. */
export function HeldParts({ held, onChange, named, lengthOf }: HeldPartsProps) {
  const page = usePage();
  const words = useWords();
  const { share } = useAskedWords();
  const { frame } = page.first.store.getState();
  const contents = contentsOf(page, words, share);
  const rows = order.filter((part) => part !== 'branches' || frame.branches.length > 1);
  /** Beside the rows above it; of one that isn't held, beside all that is. */
  const costOf = (part: keyof LinkParts): number => {
    const above = held[part]
      ? { ...nothing, ...Object.fromEntries(order.slice(0, order.indexOf(part)).map((each) => [each, held[each]])) }
      : held;
    return lengthOf({ ...above, [part]: true }) - lengthOf(above);
  };
  return (
    <table className={styles.table}>
      <thead>
        <tr>
          <th scope="col">{share.holds}</th>
          <th scope="col">{share.characters}</th>
        </tr>
      </thead>
      <tbody>
        <Row name={share.parts.run} content={contents.run} cost={grouped(lengthOf(nothing))} checked why={share.always} />
        {rows.map((part) => (
          <Row
            key={part}
            name={share.parts[part]}
            content={contents[part]}
            cost={`+ ${grouped(costOf(part))}`}
            checked={held[part]}
            onChange={(checked) => onChange({ ...held, [part]: checked })}
          />
        ))}
      </tbody>
      {!named && <caption className={styles.core}>{share.core(RUN_VERSION)}</caption>}
    </table>
  );
}

interface HeldPartProps {
  readonly name: string;
  readonly content: string;
  readonly cost: string;
  readonly checked: boolean;
  /** Why it can't be left out. */
  readonly why?: string;
  readonly onChange?: (checked: boolean) => void;
}

function Row({ name, content, cost, checked, why, onChange }: HeldPartProps) {
  return (
    <tr data-held={checked}>
      <td>
        <label className={styles.part} title={why}>
          <input
            type="checkbox"
            checked={checked}
            disabled={onChange === undefined}
            onChange={(event) => onChange?.(event.target.checked)}
          />
          {name}
          <span className={`${styles.content} clip`} title={content}>
            {content}
          </span>
        </label>
      </td>
      <td className={styles.cost}>{cost}</td>
    </tr>
  );
}

// What a link holds, in a few words for each part.

function contentsOf(page: Page, { app }: FirstWords, words: AskedWords['share']): Readonly<Record<keyof LinkParts | 'run', string>> {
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
