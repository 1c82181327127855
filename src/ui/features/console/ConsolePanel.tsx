// The panel that shows each node as if it were a real process: its console output, and the contents of its files.

import { useVirtualizer } from '@tanstack/react-virtual';
import { Copy, Download } from 'lucide-react';
import { memo, type ReactNode, useEffect, useRef, useState } from 'react';
import type { NodeId } from '../../../raft/types.ts';
import { isStaleLeader } from '../../../session/facts/clusterFacts.ts';
import { type ConsoleLine, type ConsoleLinesByNode, createConsoleLineBuilder } from '../../../session/facts/console/consoleLines.ts';
import {
  type NodeFileName,
  buildNodeStateFile,
  formatNodeStateFile,
  type NodeStateFile,
} from '../../../session/facts/console/nodeFiles.ts';
import type { VirtualMs } from '../../../trace/ids.ts';
import { Button } from '../../components/Button.tsx';
import { SegmentedControl } from '../../components/Controls.tsx';
import { RichTextView } from '../../components/RichTextView.tsx';
import { copyToClipboard, downloadTextFile } from '../../state/files.ts';
import { useLazyDialogWords, useWords } from '../../state/language.tsx';
import { useCluster, useClusterState, usePage } from '../../state/PageProvider.tsx';
import { useMediaQuery } from '../../state/layoutStore.ts';
import styles from './ConsolePanel.module.css';

const LINE_PX = 17;
/** A list scrolled to within this many px of its end counts as being at the end, because scroll positions are rarely exact. */
const AT_END_PX = 24;

/**
 * Renders a long list of lines, of which only the visible ones are in the DOM. With `sticky`, the list follows new lines for as
 * long as it is scrolled to the end.
 */
function VirtualLines({
  label,
  count,
  line,
  sticky = false,
}: {
  label: string;
  count: number;
  line: (index: number) => ReactNode;
  sticky?: boolean;
}) {
  const scroller = useRef<HTMLDivElement>(null);
  const atEnd = useRef(true);
  const list = useVirtualizer({
    count,
    getScrollElement: () => scroller.current,
    estimateSize: () => LINE_PX,
    overscan: 10,
  });
  useEffect(() => {
    if (sticky && atEnd.current && count > 0) list.scrollToIndex(count - 1, { align: 'end' });
  }, [sticky, count, list]);
  const onScroll = (): void => {
    const box = scroller.current;
    if (box !== null) atEnd.current = box.scrollHeight - box.scrollTop - box.clientHeight < AT_END_PX;
  };
  return (
    <div ref={scroller} className={styles.lines} role="log" aria-live="off" aria-label={label} tabIndex={0} onScroll={onScroll}>
      <div className={styles.all} style={{ height: list.getTotalSize() }}>
        {list.getVirtualItems().map((item) => (
          <div
            key={item.key}
            ref={list.measureElement}
            data-index={item.index}
            className={styles.place}
            style={{ transform: `translateY(${item.start}px)` }}
          >
            {line(item.index)}
          </div>
        ))}
      </div>
    </div>
  );
}

type ConsoleView = 'tail' | NodeFileName;

/** The panel's views, named as in the raftos lab (see docs/learn/using-the-page.md): one shell command and three files. */
const views: readonly { value: ConsoleView; label: string }[] = [
  { value: 'tail', label: 'tail -f' },
  ...(['.log', '.storage', '.state_machine'] as const).map((file) => ({ value: file, label: file })),
];

/** The largest cluster whose consoles are shown side by side. For a larger one, the user picks a node. */
const MAX_SIDE_BY_SIDE = 3;

/** Shows each node's console output, like `tail -f`, or one of its three files: log, storage and state machine. */
export function ConsolePanel() {
  const names = useClusterState((state) => state.frame.nodes.map((node) => node.id), 'shallow');
  const selected = useClusterState(({ selection }) => (selection?.kind === 'node' ? selection.node : null));
  const narrow = useMediaQuery('(max-width: 767px)');
  const words = useLazyDialogWords().console;
  const [view, setView] = useState<ConsoleView>('tail');
  const [picked, setPicked] = useState<NodeId | 'all'>('all');
  const few = names.length <= MAX_SIDE_BY_SIDE && !narrow;
  const wanted = picked === 'all' ? (selected ?? names[0] ?? null) : picked;
  const node = wanted !== null && names.includes(wanted) ? wanted : (names[0] ?? null);
  const sideBySide = view === 'tail' && few && picked === 'all';
  const choices = [
    ...(view === 'tail' && few ? [{ value: 'all', label: words.all }] : []),
    ...names.map((name) => ({ value: name, label: name })),
  ];
  return (
    <section className={styles.panel} aria-label={words.panel}>
      <div className={styles.bar}>
        <SegmentedControl
          label={words.open}
          value={view}
          options={views.map((each) => ({ ...each, title: words.views[each.value] }))}
          onChange={setView}
        />
        <div className={styles.space} />
        <SegmentedControl label={words.node} value={sideBySide ? 'all' : (node ?? '')} options={choices} onChange={setPicked} />
      </div>
      {node === null ? null : view === 'tail' ? (
        <Tails nodes={sideBySide ? names : [node]} />
      ) : (
        <FileView key={`${node}${view}`} id={node} name={view} />
      )}
    </section>
  );
}

function Tails({ nodes }: { nodes: readonly NodeId[] }) {
  const consoles = useConsoles();
  return (
    <div className={styles.columns}>
      {nodes.map((id) => (
        <TailColumn key={id} id={id} lines={consoles.get(id) ?? NO_LINES} />
      ))}
    </div>
  );
}

const NO_LINES = [] as const;

/**
 * Returns every node's console lines up to the cursor. The console reader caches its progress, so each frame processes only the
 * new events.
 */
function useConsoles(): ConsoleLinesByNode {
  const [reader] = useState(createConsoleLineBuilder);
  const events = useClusterState((state) => state.events);
  const frame = useClusterState((state) => state.frame);
  return reader.read(events, frame);
}

/** Shows one node's console, with the newest line at the bottom. */
const TailColumn = memo(function TailColumn({ id, lines }: { id: NodeId; lines: readonly ConsoleLine[] }) {
  const words = useLazyDialogWords().console;
  const status = useClusterState(({ frame }) => {
    const node = frame.nodes.find((each) => each.id === id);
    return node === undefined ? '' : words.status(node, isStaleLeader(node, frame));
  });
  return (
    <div className={styles.column}>
      <h2 className={styles.head}>
        {id} <span className={styles.role}>{status}</span>
      </h2>
      {lines.length === 0 ? (
        <p className={styles.empty}>{words.nothingYet}</p>
      ) : (
        <VirtualLines label={words.consoleOf(id)} count={lines.length} sticky line={(i) => <Line line={lines[i]} />} />
      )}
    </div>
  );
});

function Line({ line }: { line: ConsoleLine | undefined }) {
  const cluster = useCluster();
  const words = useLazyDialogWords().console;
  if (line === undefined) return null;
  return (
    <div className={styles.line} data-tone={line.tone} onDoubleClick={() => cluster.select({ kind: 'event', event: line.event })}>
      <span className={styles.time}>{formatConsoleTime(line.time)}</span>
      <RichTextView text={words.line(line.fact)} />
    </div>
  );
}

/** Formats virtual time as seconds, for example `12.480`. */
function formatConsoleTime(time: VirtualMs): string {
  return (time / 1000).toFixed(3);
}

/** Shows one file of a node: first the part that is on disk, then the part that a crash would lose. */
function FileView({ id, name }: { id: NodeId; name: NodeFileName }) {
  const node = useClusterState(({ frame }) => frame.nodes.find((each) => each.id === id) ?? null);
  const words = useLazyDialogWords().console;
  if (node === null) return null;
  const file = buildNodeStateFile(node, name);
  const hasBothParts = file.volatile.length > 0 && file.durable.length > 0;
  const inMemory = name === '.state_machine' ? words.inMemory : words.notOnDisk;
  const count = file.durable.length + (file.volatile.length > 0 ? 1 : 0) + file.volatile.length;
  return (
    <div className={styles.column} style={{ flex: 1 }}>
      <div className={styles.head}>
        <h2>{file.fileName}</h2>
        <span className={styles.role}>{node.status === 'down' ? words.downDisk(id) : ''}</span>
        <span className={styles.space} />
        <FileActions file={file} />
      </div>
      {file.remark !== null && <p className={styles.empty}>{words.remark(file.remark)}</p>}
      {count > 0 && (
        <VirtualLines
          label={words.fileLabel(file.fileName, hasBothParts)}
          count={count}
          line={(i) => <FileLine file={file} index={i} divider={inMemory} />}
        />
      )}
      <p className={styles.foot}>{words.durability(file)}</p>
    </div>
  );
}

function FileLine({ file, index, divider }: { file: NodeStateFile; index: number; divider: string }) {
  const onDisk = file.durable[index];
  if (onDisk !== undefined) return <div className={styles.line}>{onDisk}</div>;
  if (index === file.durable.length) return file.name === '.state_machine' ? null : <div className={styles.divider}>{divider}</div>;
  const text = file.volatile[index - file.durable.length - 1] ?? '';
  return (
    <div className={styles.line} data-tone={file.name === '.state_machine' ? 'data' : 'volatile'}>
      {text}
    </div>
  );
}

function FileActions({ file }: { file: NodeStateFile }) {
  const page = usePage();
  const { ui } = useWords();
  const words = useLazyDialogWords().console;
  const text = formatNodeStateFile(file, words.notOnDisk);
  const copy = async (): Promise<void> => {
    try {
      await copyToClipboard(text);
      page.notify('good', words.copied(file.fileName));
    } catch {
      page.notify('bad', words.notCopied(file.fileName));
    }
  };
  return (
    <>
      <Button look="quiet" icon={<Copy size={13} aria-hidden />} onClick={() => void copy()}>
        {ui.copy}
      </Button>
      <Button look="quiet" icon={<Download size={13} aria-hidden />} onClick={() => downloadTextFile(text, file.fileName, 'text/plain')}>
        {ui.download}
      </Button>
    </>
  );
}
