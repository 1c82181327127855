// Links text to the things that it mentions. Hovering over a mention highlights its node, entry, link or message, and clicking
// selects it. Also holds the annotations that lessons draw in the panels.

import { useCallback, useEffect, useMemo, useRef } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { LogIndex, NodeId, Term } from '../../raft/types.ts';
import type { ClusterSelection } from '../../session/contract/cluster.ts';
import type { Frame } from '../../session/contract/frame.ts';
import { logEntryAt, currentLeader } from '../../session/facts/clusterFacts.ts';
import type { RuleBehindLessonAnswer, TruncatedLogEntry } from '../../session/lessons/lessonAnswers.ts';
import type { UnmetGoalPlaceholder } from '../../session/lessons/practice.ts';
import type { RichTextLinkTarget } from '../../i18n/text.ts';
import { useCluster } from './PageProvider.tsx';
import { layoutStore } from './layoutStore.ts';

/**
 * Returns a pointer's position relative to `element`, in the pixels of the page's layout. These are larger than the window's
 * pixels when the user has enlarged the text.
 */
export function pointerPositionIn(
  element: Element,
  { clientX, clientY }: { readonly clientX: number; readonly clientY: number },
): { readonly x: number; readonly y: number } {
  const { left, top } = element.getBoundingClientRect();
  const { scale } = layoutStore.getState();
  return { x: (clientX - left) / scale, y: (clientY - top) / scale };
}

/** Event handlers that highlight an element while the pointer or the focus is on the text that mentions it. */
interface HighlightHandlers {
  readonly onPointerEnter: () => void;
  readonly onPointerLeave: () => void;
  readonly onFocus: () => void;
  readonly onBlur: () => void;
}

/**
 * Returns the event handlers that make hovering over a piece of text highlight what it mentions, such as a node. `find` returns
 * that item at the time of the hover, or null if it isn't visible.
 */
export function useHighlightOnHover(find: () => ClusterSelection | null): HighlightHandlers {
  const latest = useRef(find);
  useEffect(() => {
    latest.current = find;
  });
  // Remove the highlight if the text unmounts while it is active.
  const on = useRef(false);
  useEffect(() => () => highlight(on.current ? null : undefined), []);
  return useMemo(() => {
    const point = (to: boolean) => () => {
      on.current = to;
      highlight(to ? latest.current() : null);
    };
    return { onPointerEnter: point(true), onPointerLeave: point(false), onFocus: point(true), onBlur: point(false) };
  }, []);
}

/**
 * Marks the elements of `what` with `data-pointed`, for which CSS draws a ring; this needs no React render. Null clears the
 * highlight, and undefined leaves it unchanged.
 */
function highlight(what: ClusterSelection | null | undefined): void {
  if (what === undefined) return;
  for (const mark of document.querySelectorAll('[data-pointed]')) mark.removeAttribute('data-pointed');
  const marks = what === null ? null : selectorOf(what);
  if (marks !== null) for (const mark of document.querySelectorAll(marks)) mark.setAttribute('data-pointed', '');
}

function selectorOf(what: ClusterSelection): string | null {
  switch (what.kind) {
    case 'node':
      return `[data-focus=node][data-node="${CSS.escape(what.node)}"]`;
    case 'entry':
      return `#${CSS.escape(`log-${what.node}-${what.index}`)}`;
    case 'link':
      return [`${what.a}-${what.b}`, `${what.b}-${what.a}`].map((key) => `[data-link="${CSS.escape(key)}"]`).join();
    case 'message':
      return `[data-message="${what.message}"]`;
    case 'event':
      return null;
  }
}

/** Returns a function that selects the node, entry, message or event that a sentence mentions. For an event it also seeks to that event. */
export function useTextLinkSelector(): (named: Exclude<RichTextLinkTarget, { term: number }>) => void {
  const cluster = useCluster();
  return useCallback(
    (named) => {
      if ('event' in named) cluster.seekEvent(named.event);
      const place = resolveTextLinkSelection(cluster.store.getState().frame, named);
      if (place !== null) cluster.select(place);
    },
    [cluster],
  );
}

/**
 * Returns what to select in the UI when the user follows a link in a sentence, such as to a node or a log entry. Null for an
 * entry that no node has.
 */
export function resolveTextLinkSelection(frame: Frame, named: Exclude<RichTextLinkTarget, { term: number }>): ClusterSelection | null {
  if ('node' in named) return { kind: 'node', node: named.node };
  if ('message' in named) return { kind: 'message', message: named.message };
  if ('event' in named) return { kind: 'event', event: named.event };
  const holder = holderOf(frame, named);
  return holder === null ? null : { kind: 'entry', node: holder, index: named.entry };
}

/**
 * Picks the node whose copy of an entry to show: the node mentioned, or else the newest leader, or else the first node that has
 * the entry.
 */
function holderOf(frame: Frame, { entry, of }: Extract<RichTextLinkTarget, { entry: LogIndex }>): NodeId | null {
  const meant = frame.nodes.find(({ id }) => id === of) ?? null;
  return [meant, currentLeader(frame), ...frame.nodes].find((node) => node !== null && logEntryAt(node, entry) !== null)?.id ?? null;
}

/** The annotations that a lesson draws in the panels. Each panel loads an overlay layer for them on demand. */
export interface LessonAnnotations {
  /** Previews of the states that the lesson's goals ask for. */
  readonly ghosts: readonly UnmetGoalPlaceholder[];
  /** The rules that the lesson discusses, each with the place where it fired. */
  readonly rules: readonly RuleBehindLessonAnswer[];
  /** The entries that are removed from the logs during the step. */
  readonly gone: readonly TruncatedLogEntry[];
}

/** A log that the student predicts for a node, drawn below the node's actual log. */
export interface PredictedLog {
  readonly node: NodeId;
  readonly terms: readonly Term[];
  /** True while the student is still editing it. Afterwards, its differences from the actual log are marked. */
  readonly open: boolean;
}

const store = createStore<{ readonly marks: LessonAnnotations | null; readonly drawn: PredictedLog | null }>(() => ({
  marks: null,
  drawn: null,
}));

export function useLessonAnnotations(): LessonAnnotations | null {
  return useStore(store, ({ marks }) => marks);
}

/** Sets the annotations that the open lesson draws over the panels. Null removes them. */
export function setLessonAnnotations(marks: LessonAnnotations | null): void {
  store.setState({ marks });
}

export function usePredictedLog(): PredictedLog | null {
  return useStore(store, ({ drawn }) => drawn);
}

/** Sets the log that the student predicts for a node in a lesson, which is drawn below the node's actual log. Null removes it. */
export function setPredictedLog(drawn: PredictedLog | null): void {
  store.setState({ drawn });
}
