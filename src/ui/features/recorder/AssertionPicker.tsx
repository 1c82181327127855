// Offers assertions about the moment that is shown: general ones in a list, and others in a menu at whatever the user clicks.

import { Plus } from 'lucide-react';
import { type ReactNode, useEffect, useState } from 'react';
import { type AssertionSubject, offerAssertions } from '../../../session/facts/recorder/assertionOffers.ts';
import { countStepsDone } from '../../../session/facts/recorder/recordingFacts.ts';
import { Button } from '../../components/Button.tsx';
import { TextMenu } from '../../components/Controls.tsx';
import { ContextMenu } from '../../components/Menu.tsx';
import type { MenuAction, MenuEntry } from '../../components/menuEntry.ts';
import { useClusterState, usePage } from '../../state/PageProvider.tsx';
import { insertStep, setPicking } from '../../state/recorder/recording.ts';
import { useRecorderWords, useRecording } from '../../state/recorder/useRecording.ts';
import type { Point } from '../../viz/geometry.ts';
import styles from './AssertionPicker.module.css';

interface PickedSubject {
  readonly subject: AssertionSubject;
  /** In window px, like every menu position. */
  readonly at: Point;
}

const SUBJECT_SELECTOR = '[data-node], [data-holder], [data-headline]';

/** `children` show the logs and the data, so that entries and values can be clicked. */
export function AssertionPicker({ children }: { children: ReactNode }) {
  const page = usePage();
  const words = useRecorderWords();
  const { results } = useRecording();
  const frame = useClusterState((state) => state.frame);
  const [picked, setPicked] = useState<PickedSubject | null>(null);
  usePicking(setPicked);
  const done = countStepsDone(results, frame);
  const actions = (subject: AssertionSubject, exact: boolean): MenuAction[] =>
    offerAssertions(frame, results.steps[done - 1]?.names ?? [], subject)
      .filter(({ kind }) => (kind === 'exact') === exact)
      .map(({ kind, expect }, id) => ({
        id: exact ? -1 - id : id,
        label: words.condition(expect),
        ...(kind !== 'robust' && { shortcut: words.picker[kind] }),
        run: () => void insertStep(page, { expect }),
      }));
  const entries = (subject: AssertionSubject): MenuEntry[] => [...actions(subject, false), ...actions(subject, true)];
  return (
    <div className={styles.picker}>
      <section className={styles.offers} aria-label={words.addAssertion}>
        <header>
          <h2>{words.picker.title(done < results.steps.length ? done : null)}</h2>
          <Button look="quiet" autoFocus onClick={() => setPicking(page, false)}>
            {words.cancel}
          </Button>
        </header>
        {actions({ kind: 'cluster' }, false).map(({ id, label, shortcut, run }) => (
          <button key={id} type="button" className={styles.offer} onClick={run}>
            <Plus size={14} aria-hidden />
            <span>{label}</span> <small>{shortcut}</small>
          </button>
        ))}
        <p>{words.picker.hint}</p>
        <div>
          {frame.nodes.map(({ id }) => (
            <TextMenu key={id} label={words.picker.title(null)} align="start" entries={() => entries({ kind: 'node', node: id })}>
              {id}
            </TextMenu>
          ))}
        </div>
      </section>
      {children}
      {picked && (
        <ContextMenu at={picked.at} label={words.picker.title(null)} entries={entries(picked.subject)} onClose={() => setPicked(null)} />
      )}
    </div>
  );
}

/** Takes clicks and Enter on nodes, entries, values and headlines away from their views, which would select or drag them. */
function usePicking(pick: (picked: PickedSubject) => void): void {
  const page = usePage();
  useEffect(() => {
    const intercept = (event: Event): void => {
      if (!(event.target instanceof Element) || event.target.closest('[role=menu], [role=dialog]') !== null) return;
      const key = event instanceof KeyboardEvent ? event.key : null;
      if (key === 'Escape') setPicking(page, false);
      const activeCell = key === null ? null : document.getElementById(event.target.getAttribute('aria-activedescendant') ?? '');
      const element = (activeCell ?? event.target).closest<HTMLElement>(SUBJECT_SELECTOR);
      if (element === null || (key !== null && key !== 'Enter')) return;
      event.stopPropagation();
      if (event.type === 'pointerdown') return;
      event.preventDefault();
      const { left, bottom } = element.getBoundingClientRect();
      pick({ subject: subjectOf(element.dataset), at: { x: left, y: bottom } });
    };
    const listening = new AbortController();
    for (const type of ['pointerdown', 'click', 'keydown'])
      document.addEventListener(type, intercept, { capture: true, signal: listening.signal });
    return () => listening.abort();
  }, [page, pick]);
}

function subjectOf({ holder, node = holder, index, key }: DOMStringMap): AssertionSubject {
  if (node === undefined) return { kind: 'cluster' };
  if (index !== undefined) return { kind: 'entry', node, index: Number(index) };
  return key === undefined ? { kind: 'node', node } : { kind: 'value', node, key };
}
