// What words and lessons point out on the page: ringing it, drawing it, going there.

import { useCallback, useEffect, useMemo, useRef } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { LogIndex, NodeId, Term } from '../../raft/types.ts';
import type { Selection } from '../../session/contract/cluster.ts';
import type { Frame } from '../../session/contract/frame.ts';
import { entryAt, currentLeader } from '../../session/facts/clusterFacts.ts';
import type { RevealedRule, RemovedEntry } from '../../session/lessons/lessonAnswers.ts';
import type { GoalPreview } from '../../session/lessons/practice.ts';
import type { TextReference } from '../../i18n/text.ts';
import { useCluster } from './PageProvider.tsx';
import { roomStore } from './roomStore.ts';

// Where a pointer is within an element, in px of the page: larger type makes those larger than the window's.

export function pointIn(
  element: Element,
  { clientX, clientY }: { readonly clientX: number; readonly clientY: number },
): { readonly x: number; readonly y: number } {
  const { left, top } = element.getBoundingClientRect();
  const { scale } = roomStore.getState();
  return { x: (clientX - left) / scale, y: (clientY - top) / scale };
}

// Words that speak of a mark ring it while a pointer or the focus is on them.

interface Handlers {
  readonly onPointerEnter: () => void;
  readonly onPointerLeave: () => void;
  readonly onFocus: () => void;
  readonly onBlur: () => void;
}

/** For the words' element. `find` says what they speak of at this moment; null: nothing that is in sight. */
export function usePointOut(find: () => Selection | null): Handlers {
  const latest = useRef(find);
  useEffect(() => {
    latest.current = find;
  });
  // Words that go take their ring with them.
  const on = useRef(false);
  useEffect(() => () => ring(on.current ? null : undefined), []);
  return useMemo(() => {
    const point = (to: boolean) => () => {
      on.current = to;
      ring(to ? latest.current() : null);
    };
    return { onPointerEnter: point(true), onPointerLeave: point(false), onFocus: point(true), onBlur: point(false) };
  }, []);
}

/** Past React, since nothing else changes: styles draw the ring. */
function ring(what: Selection | null | undefined): void {
  if (what === undefined) return;
  for (const mark of document.querySelectorAll('[data-pointed]')) mark.removeAttribute('data-pointed');
  const marks = what === null ? null : selectorOf(what);
  if (marks !== null) for (const mark of document.querySelectorAll(marks)) mark.setAttribute('data-pointed', '');
}

function selectorOf(what: Selection): string | null {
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

// Selects what a sentence names.

/** A function that goes to what a part of a sentence names; an event is gone to in time as well. */
export function useGoTo(): (named: Exclude<TextReference, { term: number }>) => void {
  const cluster = useCluster();
  return useCallback(
    (named) => {
      if ('event' in named) cluster.seekEvent(named.event);
      const place = placeOf(cluster.store.getState().frame, named);
      if (place !== null) cluster.select(place);
    },
    [cluster],
  );
}

/** What would be selected; null: an entry that nobody has. */
export function placeOf(frame: Frame, named: Exclude<TextReference, { term: number }>): Selection | null {
  if ('node' in named) return { kind: 'node', node: named.node };
  if ('message' in named) return { kind: 'message', message: named.message };
  if ('event' in named) return { kind: 'event', event: named.event };
  const holder = holderOf(frame, named);
  return holder === null ? null : { kind: 'entry', node: holder, index: named.entry };
}

/** Whose copy of an entry to show: that of the node that is meant, else the newest leader's, else the first there is. */
function holderOf(frame: Frame, { entry, of }: Extract<TextReference, { entry: LogIndex }>): NodeId | null {
  const meant = frame.nodes.find(({ id }) => id === of) ?? null;
  return [meant, currentLeader(frame), ...frame.nodes].find((node) => node !== null && entryAt(node, entry) !== null)?.id ?? null;
}

// What a lesson draws into the panels, which each fetch a layer for it.

export interface LessonMarks {
  /** What its goals want. */
  readonly ghosts: readonly GoalPreview[];
  /** The rules that it speaks of, each where it decided. */
  readonly rules: readonly RevealedRule[];
  /** What its stretch takes out of the logs. */
  readonly gone: readonly RemovedEntry[];
}

/** A log that somebody expects, drawn under the one that is there. */
export interface DrawnLog {
  readonly node: NodeId;
  readonly terms: readonly Term[];
  /** It is still being drawn; else what differs is marked. */
  readonly open: boolean;
}

const store = createStore<{ readonly marks: LessonMarks | null; readonly drawn: DrawnLog | null }>(() => ({ marks: null, drawn: null }));

export function useLessonMarks(): LessonMarks | null {
  return useStore(store, ({ marks }) => marks);
}

/** Null: nothing is drawn. */
export function showLessonMarks(marks: LessonMarks | null): void {
  store.setState({ marks });
}

export function useDrawnLog(): DrawnLog | null {
  return useStore(store, ({ drawn }) => drawn);
}

/** Null: nothing is drawn. */
export function showDrawnLog(drawn: DrawnLog | null): void {
  store.setState({ drawn });
}
