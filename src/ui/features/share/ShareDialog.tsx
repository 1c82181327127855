// Renders the Share dialog: a link to the run, a choice of what the link includes, a QR code, an image export and the HTML for embedding.

import { Clapperboard } from 'lucide-react';
import { useEffect, useId, useMemo, useRef, useState } from 'react';
import { formatWithCommas } from '../../../base/numberFormat.ts';
import type { ClusterSelection } from '../../../session/contract/cluster.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { isShareLinkFragment } from '../../../session/links/link.ts';
import { RUN_VERSION } from '../../../trace/run.ts';
import type { LazyDialogWords, FirstRenderWords } from '../../../i18n/catalogue.ts';
import { Button } from '../../components/Button.tsx';
import { Dialog, type DialogCoveredArea } from '../../components/Dialog.tsx';
import { LazyBoundary } from '../../components/lazyComponent.tsx';
import { CopyableLinkField, CopyButton } from '../../components/CopyableLinkField.tsx';
import { browserHistoryWriter } from '../../state/address/historyWriter.ts';
import { findOwnStory } from '../../state/address/ownStory.ts';
import { currentShortUrlHash, currentSidePanel, shareUrlHashOf, type ShareLinkOptions } from '../../state/address/shareLinks.ts';
import { useEditorState } from '../../state/editor/editorStore.ts';
import { codeRunningOnNode } from '../../state/editor/runningCode.ts';
import { buildEmbedSnippet, type EmbedPanel, embedPanels, defaultEmbedOptions } from '../../state/embed/embedOptions.ts';
import { useLazyDialogWords, useWords } from '../../state/language.tsx';
import { useClusterState, usePage } from '../../state/PageProvider.tsx';
import { layoutStore } from '../../state/layoutStore.ts';
import { useMode } from '../../state/mode.ts';
import { openDialog } from '../../state/uiStore.ts';
import { ImageExport } from './picture/ImageExport.tsx';
import type { ExportableViews } from './picture/OffscreenImageContent.tsx';
import { QrCode, MAX_QR_BYTES } from './QrCode.tsx';
import styles from './ShareDialog.module.css';

/** The longest link that every chat and mail program accepts. */
const MAX_LINK_LENGTH = 2000;

/**
 * Shows the link's length against the limit. `withoutBranches` is its length without the other branches, or null if there are
 * none to leave out.
 */
function LinkLengthMeter({ link, withoutBranches }: { link: string; withoutBranches: number | null }) {
  const words = useLazyDialogWords().share.length;
  const long = link.length > MAX_LINK_LENGTH;
  const said = long ? words.tooLong : link.length <= MAX_QR_BYTES ? words.fits : null;
  return (
    <p className={styles.length} data-long={long || undefined}>
      <meter className={styles.bar} aria-label={words.label} min={0} max={MAX_LINK_LENGTH} value={Math.min(MAX_LINK_LENGTH, link.length)} />
      <span>
        <strong>{formatWithCommas(link.length)}</strong> {words.of(MAX_LINK_LENGTH)}
        {said !== null && `: ${said}`}
        {long && withoutBranches !== null && `; ${words.without(withoutBranches)}`}
      </span>
    </p>
  );
}

/** Shows the HTML that embeds this run in another page, and lets the user choose its panels. */
function EmbedSnippet({ link }: { link: string }) {
  const { app } = useWords();
  const words = useLazyDialogWords().embed;
  const title = useClusterState((state) => state.title) ?? app.name;
  const [panels, setPanels] = useState(defaultEmbedOptions.panels);
  const field = useRef<HTMLTextAreaElement>(null);
  const heading = useId();
  const lines = buildEmbedSnippet(link, panels, title);
  const toggle = (panel: EmbedPanel) => setPanels(embedPanels.filter((each) => panels.includes(each) !== (each === panel)));
  return (
    <section className={styles.embed} aria-labelledby={heading}>
      <div className={styles.head}>
        <h3 id={heading}>{words.title}</h3>
        <span className={styles.detail}>{words.detail}</span>
        <div className={styles.panels} role="group" aria-label={words.shows}>
          {embedPanels.map((panel) => {
            const last = panels.length === 1 && panels[0] === panel;
            return (
              <label key={panel} title={last ? words.last : undefined}>
                <input type="checkbox" checked={panels.includes(panel)} disabled={last} onChange={() => toggle(panel)} />
                {words.panels[panel]}
              </label>
            );
          })}
        </div>
      </div>
      <div className={styles.row}>
        <textarea
          ref={field}
          className={styles.lines}
          value={lines}
          rows={2}
          wrap="off"
          readOnly
          aria-label={words.lines}
          onFocus={(event) => event.target.select()}
        />
        <CopyButton text={lines} field={field} />
      </div>
    </section>
  );
}

function ClipOffer() {
  const words = useLazyDialogWords().clip;
  return (
    <section className={styles.embed} aria-label={words.title}>
      <div className={styles.head}>
        <h3>{words.title}</h3>
        <span className={styles.detail}>{words.detail}</span>
        <Button icon={<Clapperboard size={14} />} onClick={() => openDialog('clip')}>
          {words.open}
        </Button>
      </div>
    </section>
  );
}

const order = ['story', 'branches', 'moment', 'view'] as const satisfies readonly (keyof ShareLinkOptions)[];
const noParts: ShareLinkOptions = { branches: false, moment: false, view: false };

interface LinkPartsTableProps {
  readonly held: ShareLinkOptions;
  readonly onChange: (held: ShareLinkOptions) => void;
  /** True if the link names a built-in run, whose contents can't differ between versions. */
  readonly named: boolean;
  /** Returns the length of a link that includes the given parts. */
  readonly lengthOf: (held: ShareLinkOptions) => number;
}

/**
 * Lists the parts of the run that the link can include, each with its cost in characters. The included costs add up to the link's
 * length.
 */
function LinkPartsTable({ held, onChange, named, lengthOf }: LinkPartsTableProps) {
  const page = usePage();
  const words = useWords();
  const { share } = useLazyDialogWords();
  const { frame } = page.first.store.getState();
  const contents = describeLinkParts(page, words, share);
  const rows = order.filter((part) => (part === 'story' ? held.story !== undefined : part !== 'branches' || frame.branches.length > 1));
  /** Returns the characters that a part adds: to the rows above it if it is included, and to the whole link if it isn't. */
  const costOf = (part: keyof ShareLinkOptions): number => {
    const above = held[part]
      ? { ...noParts, ...Object.fromEntries(order.slice(0, order.indexOf(part)).map((each) => [each, held[each]])) }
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
        <Row name={share.parts.run} content={contents.run} cost={formatWithCommas(lengthOf(noParts))} checked why={share.always} />
        {rows.map((part) => (
          <Row
            key={part}
            name={share.parts[part]}
            content={contents[part]}
            cost={`+ ${formatWithCommas(costOf(part))}`}
            checked={held[part] === true}
            onChange={(checked) => onChange({ ...held, [part]: checked })}
          />
        ))}
      </tbody>
      {!named && <caption className={styles.core}>{share.core(RUN_VERSION)}</caption>}
    </table>
  );
}

interface LinkPartRowProps {
  readonly name: string;
  readonly content: string;
  readonly cost: string;
  readonly checked: boolean;
  /** A tooltip that says why this part can't be left out. */
  readonly why?: string;
  readonly onChange?: (checked: boolean) => void;
}

function Row({ name, content, cost, checked, why, onChange }: LinkPartRowProps) {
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

// Describes each part of the link in a few words.

function describeLinkParts(
  page: PageController,
  { app }: FirstRenderWords,
  words: LazyDialogWords['share'],
): Readonly<Record<keyof ShareLinkOptions | 'run', string>> {
  const { setup, title, selection, frame } = page.first.store.getState();
  const { speed, second } = page.store.getState();
  const commandCount = page.toSavedRun()?.branches.find(({ id }) => id === frame.branch)?.commands.length ?? 0;
  const panel = Object.entries(app.panels).find(([id]) => id === currentSidePanel())?.[1].label ?? null;
  return {
    run:
      currentShortUrlHash(page) !== null && title !== null
        ? words.offered(title)
        : words.run(setup.seed, setup.cluster.nodes.length, commandCount, setup.cluster.code !== undefined),
    story: words.story,
    branches: words.branches(frame.branches, frame.branch),
    moment: words.moment(frame.eventCount, setup.network.mode === 'manual' ? null : frame.time),
    view: words.view(panel, selection === null ? null : selectedText(selection, words.selected), speed, second !== null),
  };
}

function selectedText(selection: ClusterSelection, words: LazyDialogWords['share']['selected']): string {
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

/** Returns the bounds of the right column, or null on a phone, which has none. */
function rightColumnBounds(): DialogCoveredArea | null {
  const column = document.querySelector('[data-region=right]');
  if (column === null) return null;
  const { scale } = layoutStore.getState();
  const { top, width, height } = column.getBoundingClientRect();
  return { top: top / scale, width: width / scale, height: height / scale };
}

/** Shares the current run as a link. The dialog covers the right column, so that the cluster diagram stays visible. */
export function ShareDialog({ onClose, pictured }: { onClose: () => void; pictured: ExportableViews }) {
  const page = usePage();
  const { share: words } = useLazyDialogWords();
  const [bounds] = useState(rightColumnBounds);
  const showsImportedLogs = useMode() === 'foreign';
  const isRecording = useClusterState(({ story }) => story?.recording !== undefined);
  const [held, setHeld] = useState<ShareLinkOptions>(() => ({
    branches: true,
    // The author of a recording is usually at its end, but its readers should begin at its start.
    moment: !isRecording,
    view: !isRecording && currentShortUrlHash(page) === null,
    ...(findOwnStory(page.first.store.getState()) !== null && { story: true }),
  }));
  const linkOf = useMemo(() => {
    const [base = ''] = location.href.split('#');
    return (parts: ShareLinkOptions): string => base + shareUrlHashOf(page, parts);
  }, [page]);
  // This also renders the link again when an edit reaches the nodes after the dialog has opened.
  const code = useClusterState(() => codeRunningOnNode(page));
  const editorCode = useEditorState(({ open, text }) => (open === null ? code : text));
  const link = linkOf(held);
  // Put the link in the address bar, so that it can be copied from there too. A reload would then end a recording, though.
  useEffect(() => {
    if (!isRecording) browserHistoryWriter.replaceHash(new URL(link).hash);
  }, [link, isRecording]);
  const several = page.first.store.getState().frame.branches.length > 1;
  return (
    <Dialog
      title={words.title}
      detail={showsImportedLogs ? words.notImportedLogs : words.detail}
      onClose={onClose}
      {...(bounds === null ? {} : { over: bounds })}
    >
      <div className={styles.top}>
        <CopyableLinkField link={link} />
        <div>
          {code !== undefined && code !== editorCode && <p className={styles.warning}>{words.otherCode}</p>}
          <LinkLengthMeter link={link} withoutBranches={several && held.branches ? linkOf({ ...held, branches: false }).length : null} />
          <LinkPartsTable
            held={held}
            onChange={setHeld}
            named={!isShareLinkFragment(new URL(link).hash)}
            lengthOf={(parts) => linkOf(parts).length}
          />
        </div>
        <QrCode link={link} />
      </div>
      <ClipOffer />
      <LazyBoundary>
        <ImageExport link={link} held={held} parts={pictured} />
      </LazyBoundary>
      <LazyBoundary>
        <EmbedSnippet link={link} />
      </LazyBoundary>
    </Dialog>
  );
}
