/** The help overlay that the `?` key opens. It labels the symbols that are on screen, each with a line to one example. */
import { Dialog } from 'radix-ui';
import { type CSSProperties, useEffect, useState } from 'react';
import { runAfterNextPaint } from '../../../session/page/animationFrameLoop.ts';
import { Button, Kbd } from '../../components/Button.tsx';
import { preventAutoFocus } from '../../state/focus.ts';
import { useLazyDialogWords } from '../../state/language.tsx';
import { useLayoutState } from '../../state/layoutStore.ts';
import { openDialog } from '../../state/uiStore.ts';
import { useClusterState, usePageState } from '../../state/PageProvider.tsx';
import type { Box } from '../../viz/geometry.ts';
import { type LegendLayout, measureLegend } from './legendLayout.ts';
import styles from './SymbolHelpOverlay.module.css';

export function SymbolHelpOverlay({ onClose }: { onClose: () => void }) {
  const { help } = useLazyDialogWords();
  const [sheet, setSheet] = useState<HTMLElement | null>(null);
  const layout = useLegendLayout(sheet);
  usePointerThroughOverlay(onClose);
  const showMore = () => openDialog('help');
  return (
    <Dialog.Root open onOpenChange={onClose}>
      <Dialog.Portal>
        <Dialog.Content
          ref={setSheet}
          className={`${styles.sheet} scaled`}
          // Radix sets this property inline, so a style sheet can't.
          style={{ pointerEvents: 'none' }}
          aria-describedby={undefined}
          onCloseAutoFocus={preventAutoFocus}
          onClick={({ target }) => target instanceof Element && target.closest('[data-callout]') !== null && onClose()}
          onKeyDown={(event) => {
            if (event.key !== '?') return;
            event.preventDefault();
            showMore();
          }}
        >
          <header className={styles.head}>
            <Dialog.Title>{help.marksTitle}</Dialog.Title>
            <Button onClick={showMore}>
              {help.more} <Kbd>?</Kbd>
            </Button>
            <Button onClick={onClose}>
              {help.close} <Kbd>Esc</Kbd>
            </Button>
          </header>
          <Labels {...layout} />
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}

const styleOf = ({ left, top, right, bottom }: Box): CSSProperties => ({ left, top, width: right - left, minHeight: bottom - top });

function Labels({ callouts, list }: LegendLayout) {
  const { marks, marksTitle } = useLazyDialogWords().help;
  const lines = (
    <svg className={styles.lines} aria-hidden>
      {callouts.map(({ mark, line: { a, b } }) => (
        <g key={mark}>
          <line x1={a.x} y1={a.y} x2={b.x} y2={b.y} />
          <circle cx={a.x} cy={a.y} r={list === null ? 2.5 : 1} />
        </g>
      ))}
    </svg>
  );
  if (list === null) {
    return (
      <>
        {lines}
        <ul>
          {callouts.map(({ mark, box }) => (
            <li key={mark} className={styles.note} style={styleOf(box)} data-callout>
              <strong>{marks[mark][0]}</strong> {marks[mark][1]}
            </li>
          ))}
        </ul>
      </>
    );
  }
  return (
    <>
      <section className={styles.list} style={{ ...styleOf(list), maxHeight: list.bottom - list.top }} tabIndex={0} aria-label={marksTitle}>
        <ol>
          {callouts.map(({ mark }, i) => (
            <li key={mark}>
              <span className={styles.number} aria-hidden>
                {i + 1}
              </span>
              <p>
                <strong>{marks[mark][0]}</strong> {marks[mark][1]}
              </p>
            </li>
          ))}
        </ol>
      </section>
      {lines}
      {callouts.map(({ mark, box }, i) => (
        <span key={mark} className={styles.number} style={{ ...styleOf(box), position: 'absolute' }} aria-hidden>
          {i + 1}
        </span>
      ))}
    </>
  );
}

/** Returns the overlay's layout. It is measured again when playback stops and when the window is resized. */
function useLegendLayout(sheet: HTMLElement | null): LegendLayout {
  const [layout, setLayout] = useState<LegendLayout>({ callouts: [], list: null });
  const frame = useClusterState((state) => state.frame);
  const playing = usePageState((state) => state.playing);
  const phone = useLayoutState((state) => state.phone);
  useEffect(() => {
    if (sheet === null || playing || frame.nodes.length === 0) return;
    // Wait a frame, because the stage adapts to a new window size one frame later.
    const observer = new ResizeObserver(() => runAfterNextPaint(() => setLayout(measureLegend(sheet, phone))));
    observer.observe(sheet);
    return () => observer.disconnect();
  }, [sheet, frame, playing, phone]);
  return layout;
}

/**
 * Lets the user do what the labels say: a press on the stage or the time bar's strip closes the overlay and takes effect. The rest of
 * the page stays blocked, because closing may resume playback, and a click on Play would then pause it.
 */
function usePointerThroughOverlay(onClose: () => void): void {
  useEffect(() => {
    const parts = document.querySelectorAll<HTMLElement>('[data-part=stage], [data-mark=time]');
    const stop = new AbortController();
    for (const part of parts) {
      part.style.pointerEvents = 'auto';
      part.addEventListener('pointerdown', onClose, { capture: true, signal: stop.signal });
    }
    return () => {
      stop.abort();
      for (const part of parts) part.style.pointerEvents = '';
    };
  }, [onClose]);
}
