// The sheet that a shared picture is drawn on: its parts, its name and its QR code.

import { type ComponentType, type CSSProperties, memo, useEffect, useRef } from 'react';
import { createPortal } from 'react-dom';
import { Late } from '../../../components/lazyPart.tsx';
import { CODE_MAX, codeOf, type DrawnCode } from '../QrCode.tsx';
import styles from './Sheet.module.css';

export interface SheetProps {
  readonly parts: PictureParts;
  readonly shows: PictureContent;
  readonly theme: Theme;
  /** Beneath: which run it is and when, and where it can be opened. */
  readonly name: string;
  readonly time: string;
  readonly address: string;
  /** Null: none. */
  readonly code: PlacedCode | null;
  /** It stands, or has changed. */
  readonly onDrawn: (sheet: HTMLElement) => void;
}

/** px; beside the logs it is so wide. */
const STAGE = { width: 700, height: 500 };

/** What a picture shows, laid out by the browser where nobody sees it, to be traced. */
export const Sheet = memo(function Sheet({ parts, shows, theme, name, time, address, code, onDrawn }: SheetProps) {
  const sheet = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const element = sheet.current;
    if (element === null) return undefined;
    // Parts may still be on their way.
    const observer = new MutationObserver(() => onDrawn(element));
    observer.observe(element, { subtree: true, childList: true, characterData: true, attributes: true });
    onDrawn(element);
    return () => observer.disconnect();
  });
  return createPortal(
    <div
      ref={sheet}
      className={styles.sheet}
      data-theme={theme}
      data-shows={shows}
      style={{ width: SHEET[shows], '--scale': 1 } as CSSProperties}
      inert
      aria-hidden
    >
      <header className={styles.head}>
        <div>
          <parts.Headline />
        </div>
        {code !== null && (
          <svg viewBox={`0 0 ${code.drawn.size} ${code.drawn.size}`} width={code.drawn.size * code.module} shapeRendering="crispEdges">
            <rect width={code.drawn.size} height={code.drawn.size} fill="#fff" />
            <path d={code.drawn.path} fill="#000" />
          </svg>
        )}
      </header>
      <Late>
        <Shows parts={parts} shows={shows} />
      </Late>
      <footer className={styles.foot}>
        <span>
          <strong>{name}</strong> {time}
        </span>
        <span>{address}</span>
      </footer>
    </div>,
    document.body,
  );
});

function Shows({ parts: { Stage, Logs, Timeline }, shows }: Pick<SheetProps, 'parts' | 'shows'>) {
  const width = SHEET[shows];
  switch (shows) {
    case 'stage':
      return (
        <div className={styles.stage} style={{ width }}>
          <Stage widthPx={width} heightPx={STAGE.height} />
        </div>
      );
    case 'logs':
      return (
        <div className={styles.logs}>
          <Logs width={width - 40} />
        </div>
      );
    case 'timeline':
      return <Timeline width={width} height={260} />;
    case 'whole':
      return (
        <>
          <div className={styles.beside}>
            <div className={styles.stage} style={{ width: STAGE.width }}>
              <Stage widthPx={STAGE.width} heightPx={STAGE.height} />
            </div>
            <div className={styles.logs}>
              <Logs width={width - STAGE.width - 40} />
            </div>
          </div>
          <Timeline width={width} height={244} />
        </>
      );
  }
}

// The code in a picture's corner, of whole px of the file, so that all its modules are alike.

/** px of the file that a module has at least: with less few cameras find it. */
const MODULE = 2;
/** px of the sheet that a code fills as far as whole modules do. */
const SIDE = 120;
/** The share of a picture's width that it may take. */
const SHARE = 0.3;

export interface PlacedCode {
  readonly drawn: DrawnCode;
  /** px of the sheet for each module. */
  readonly module: number;
}

/** Of `link`, on a sheet so many px wide that becomes a file of `width` px; null: it has no room there. */
export function codeFor(link: string, sheet: number, width: number): PlacedCode | null {
  if (link.length > CODE_MAX) return null;
  const drawn = codeOf(link);
  const scale = width / sheet;
  const module = Math.max(MODULE, Math.floor((SIDE * scale) / drawn.size)) / scale;
  return drawn.size * module > SHARE * sheet ? null : { drawn, module };
}

// What a picture can show. Other features draw it, so whoever opens Share hands them in.

interface PictureSize {
  /** px */
  readonly width: number;
  readonly height: number;
}

export interface PictureParts {
  readonly Headline: ComponentType;
  readonly Stage: ComponentType<{ readonly widthPx: number; readonly heightPx: number }>;
  /** As high as its nodes need. */
  readonly Logs: ComponentType<Pick<PictureSize, 'width'>>;
  readonly Timeline: ComponentType<PictureSize>;
}

export const shown = ['stage', 'logs', 'timeline', 'whole'] as const;
export type PictureContent = (typeof shown)[number];
export type Theme = 'light' | 'dark';

/** px of the page that a picture is wide: its type is then as large as on a slide. */
export const SHEET: Readonly<Record<PictureContent, number>> = { stage: 800, logs: 800, timeline: 1200, whole: 1360 };
