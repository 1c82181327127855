/**
 * The help overlay that the `?` key opens. It labels the symbols that are on screen, each with a line to one example. Their
 * positions are measured in the DOM, so it works with every layout.
 */
import { Dialog } from 'radix-ui';
import { useEffect, useState } from 'react';
import { runAfterNextPaint } from '../../../session/page/animationFrameLoop.ts';
import { Button, Kbd } from '../../components/Button.tsx';
import { preventAutoFocus } from '../../state/focus.ts';
import { useLazyDialogWords } from '../../state/language.tsx';
import { pointerPositionIn } from '../../state/highlights.ts';
import { openDialog } from '../../state/uiStore.ts';
import { useClusterState, usePageState } from '../../state/PageProvider.tsx';
import { type Box, boxAround, boxesOverlap, type Point } from '../../viz/geometry.ts';
import { type Callout, placeCallouts, CALLOUT_SIZE } from '../../viz/labels/callouts.ts';
import { type HelpSymbol, helpSymbols } from './helpSymbols.ts';
import styles from './SymbolHelpOverlay.module.css';

const MAX_CALLOUTS = 8;

export function SymbolHelpOverlay({ onClose }: { onClose: () => void }) {
  const { help } = useLazyDialogWords();
  const [sheet, setSheet] = useState<HTMLElement | null>(null);
  const callouts = useCallouts(sheet);
  const showKeys = () => openDialog('help');
  return (
    <Dialog.Root open onOpenChange={onClose}>
      <Dialog.Portal>
        <Dialog.Content
          ref={setSheet}
          className={`${styles.sheet} scaled`}
          aria-describedby={undefined}
          onCloseAutoFocus={preventAutoFocus}
          onClick={({ target }) => target === sheet && onClose()}
          onKeyDown={(event) => {
            if (event.key !== '?') return;
            event.preventDefault();
            showKeys();
          }}
        >
          <header className={styles.head}>
            <Dialog.Title>{help.marksTitle}</Dialog.Title>
            <Button onClick={showKeys}>
              {help.allKeys} <Kbd>?</Kbd>
            </Button>
            <Button onClick={onClose}>
              {help.close} <Kbd>Esc</Kbd>
            </Button>
          </header>
          <svg className={styles.lines} aria-hidden>
            {callouts.map(({ mark, line: { a, b } }) => (
              <g key={mark}>
                <line x1={a.x} y1={a.y} x2={b.x} y2={b.y} />
                <circle cx={a.x} cy={a.y} r={2.5} />
              </g>
            ))}
          </svg>
          <ul>
            {callouts.map(({ mark, box: { left, top } }) => (
              <li key={mark} className={styles.note} style={{ left, top, width: CALLOUT_SIZE.width, minHeight: CALLOUT_SIZE.height }}>
                <strong>{help.marks[mark][0]}</strong> {help.marks[mark][1]}
              </li>
            ))}
          </ul>
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}

/** Returns the positioned callouts. They are measured again when playback stops and when the window is resized. */
function useCallouts(sheet: HTMLElement | null): readonly Callout<HelpSymbol>[] {
  const [callouts, setCallouts] = useState<readonly Callout<HelpSymbol>[]>([]);
  const frame = useClusterState((state) => state.frame);
  const playing = usePageState((state) => state.playing);
  useEffect(() => {
    if (sheet === null || playing || frame.nodes.length === 0) return;
    // Wait a frame, because the stage adapts to a new window size one frame later.
    const observer = new ResizeObserver(() => runAfterNextPaint(() => setCallouts(measureCallouts(sheet))));
    observer.observe(sheet);
    return () => observer.disconnect();
  }, [sheet, frame, playing]);
  return callouts;
}

/** Returns false if an ancestor clips the element's centre, as the side panel does to log rows that are scrolled away. */
function isInScrollView(element: Element): boolean {
  const box = element.getBoundingClientRect();
  const [x, y] = [box.left + box.width / 2, box.top + box.height / 2];
  for (let parent = element.parentElement; parent !== null; parent = parent.parentElement) {
    if (getComputedStyle(parent).overflow === 'visible') continue;
    const { left, top, right, bottom } = parent.getBoundingClientRect();
    if (x < left || x > right || y < top || y > bottom) return false;
  }
  return true;
}

function measureCallouts(sheet: HTMLElement): Callout<HelpSymbol>[] {
  const boxes = (selector: string, keep: (element: Element) => boolean = () => true): Box[] =>
    [...document.querySelectorAll(selector)].filter(keep).flatMap((element) => {
      const { left, top, right, bottom } = element.getBoundingClientRect();
      const from = pointerPositionIn(sheet, { clientX: left, clientY: top });
      const to = pointerPositionIn(sheet, { clientX: right, clientY: bottom });
      return right === 0 ? [] : [{ left: from.x, top: from.y, right: to.x, bottom: to.y }];
    });
  const messages = boxes('[data-focus=message]');
  // A line that ends on a message would seem to name the message, and not the link under it.
  const isFree = (point: Point): boolean => !messages.some((message) => boxesOverlap(message, boxAround(point, 1)));
  const found = helpSymbols
    .map(([mark, selector, across]) => ({
      mark,
      at: boxes(selector, isInScrollView)
        .slice(-10)
        .map(({ left, top, right, bottom }) => ({ x: left + across * (right - left), y: (top + bottom) / 2 }))
        .filter((point) => mark !== 'link' || isFree(point)),
    }))
    .filter(({ at }) => at.length > 0);
  return placeCallouts(found.slice(0, MAX_CALLOUTS), {
    page: { left: 4, top: 48, right: sheet.clientWidth - 4, bottom: sheet.clientHeight - 4 },
    marks: [...boxes('[data-focus=node]'), ...messages],
    rest: boxes('[data-link], [role=grid], [role=table], [data-mark=time], svg text, h2, h2 + p, button'),
  });
}
