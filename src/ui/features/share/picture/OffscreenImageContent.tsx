// Lays out the contents of an exported image off screen: a headline, a QR code, the chosen views and a caption.

import { type ComponentType, type CSSProperties, memo, useEffect, useRef } from 'react';
import { createPortal } from 'react-dom';
import { LazyBoundary } from '../../../components/lazyComponent.tsx';
import { MAX_QR_BYTES, encodeQrCode, type QrCodePath } from '../QrCode.tsx';
import styles from './OffscreenImageContent.module.css';

export interface OffscreenImageContentProps {
  readonly parts: ExportableViews;
  readonly shows: ImageContentKind;
  readonly theme: Theme;
  /** The run's name. The caption shows it with the `time` and the `address` at which the run can be opened. */
  readonly name: string;
  readonly time: string;
  readonly address: string;
  /** The QR code, or null for none. */
  readonly code: SizedQrCode | null;
  /** Called after each render, and whenever the sheet's DOM changes. `sheet` is null unless its views have loaded. */
  readonly onDrawn: (sheet: HTMLElement | null) => void;
}

/** The stage's size, in px. The width applies only when the stage is beside the logs. */
const STAGE_SIZE = { width: 700, height: 500 };

/** Renders the contents of an exported image off screen, so that the browser's layout can be converted to SVG. */
export const OffscreenImageContent = memo(function Sheet({
  parts,
  shows,
  theme,
  name,
  time,
  address,
  code,
  onDrawn,
}: OffscreenImageContentProps) {
  const sheet = useRef<HTMLDivElement>(null);
  const views = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const element = sheet.current;
    if (element === null) return undefined;
    // Lazily loaded views may appear later.
    const report = () => onDrawn(views.current === null ? null : element);
    const observer = new MutationObserver(report);
    observer.observe(element, { subtree: true, childList: true, characterData: true, attributes: true });
    report();
    return () => observer.disconnect();
  });
  return createPortal(
    <div
      ref={sheet}
      className={styles.sheet}
      data-theme={theme}
      data-shows={shows}
      style={{ width: IMAGE_LAYOUT_WIDTHS[shows], '--scale': 1 } as CSSProperties}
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
      <LazyBoundary key={shows}>
        <div ref={views}>
          <SheetContent parts={parts} shows={shows} />
        </div>
      </LazyBoundary>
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

function SheetContent({ parts: { Stage, Logs, Timeline }, shows }: Pick<OffscreenImageContentProps, 'parts' | 'shows'>) {
  const width = IMAGE_LAYOUT_WIDTHS[shows];
  switch (shows) {
    case 'stage':
      return (
        <div className={styles.stage} style={{ width }}>
          <Stage widthPx={width} heightPx={STAGE_SIZE.height} />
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
            <div className={styles.stage} style={{ width: STAGE_SIZE.width }}>
              <Stage widthPx={STAGE_SIZE.width} heightPx={STAGE_SIZE.height} />
            </div>
            <div className={styles.logs}>
              <Logs width={width - STAGE_SIZE.width - 40} />
            </div>
          </div>
          <Timeline width={width} height={244} />
        </>
      );
  }
}

/** The smallest module size in the exported file, in px. Few cameras can read smaller modules. */
const MIN_MODULE_PX = 2;
/** The target size of the QR code on the sheet, in px. The actual size is rounded to whole px per module in the file. */
const QR_SIZE_PX = 120;
/** The largest fraction of the image's width that the QR code may take. */
const MAX_QR_FRACTION = 0.3;

/** A QR code with the size at which it is drawn in an exported image. */
export interface SizedQrCode {
  readonly drawn: QrCodePath;
  /** The size of one module, in px of the sheet. */
  readonly module: number;
}

/**
 * Encodes `link` as a QR code for an image that is laid out `sheet` px wide and exported at `width` px. The code's squares
 * (modules) are whole px in the file, so that all are equal. Returns null if the code doesn't fit.
 */
export function fitQrCode(link: string, sheet: number, width: number): SizedQrCode | null {
  if (link.length > MAX_QR_BYTES) return null;
  const drawn = encodeQrCode(link);
  const scale = width / sheet;
  const module = Math.max(MIN_MODULE_PX, Math.floor((QR_SIZE_PX * scale) / drawn.size)) / scale;
  return drawn.size * module > MAX_QR_FRACTION * sheet ? null : { drawn, module };
}

interface PictureSize {
  /** In px. */
  readonly width: number;
  readonly height: number;
}

/** The components that an exported image can show. They belong to other features, so whoever opens the Share dialog passes them in. */
export interface ExportableViews {
  readonly Headline: ComponentType;
  readonly Stage: ComponentType<{ readonly widthPx: number; readonly heightPx: number }>;
  /** Takes only a width, since its height depends on the number of nodes. */
  readonly Logs: ComponentType<Pick<PictureSize, 'width'>>;
  readonly Timeline: ComponentType<PictureSize>;
}

export const imageContentKinds = ['stage', 'logs', 'timeline', 'whole'] as const;
export type ImageContentKind = (typeof imageContentKinds)[number];
export type Theme = 'light' | 'dark';

/** The layout width for each kind of image, in CSS px. At these widths, the text is as large as on a slide. */
export const IMAGE_LAYOUT_WIDTHS: Readonly<Record<ImageContentKind, number>> = { stage: 800, logs: 800, timeline: 1200, whole: 1360 };
