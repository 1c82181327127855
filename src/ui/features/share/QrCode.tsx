// Encodes a link as a QR code, and renders it as SVG.

import { useMemo, useState } from 'react';
import { encode } from 'uqr';
import { Dialog } from '../../components/Dialog.tsx';
import { useLazyDialogWords } from '../../state/language.tsx';
import { layoutStore } from '../../state/layoutStore.ts';
import styles from './QrCode.module.css';

/** The target size of the small code beside the link, in px. Modules are whole px and at least 2 px, so a long link's code is larger. */
const SMALL_SIZE_PX = 134;
/** The margin around the enlarged code, in px. */
const MARGIN = 48;

/** Shows a link as a QR code, with a button that enlarges it to fill the page, for example in a lecture room. */
export function QrCode({ link }: { link: string }) {
  const { code: words, length } = useLazyDialogWords().share;
  const [large, setLarge] = useState(false);
  const code = useMemo(() => (link.length > MAX_QR_BYTES ? null : encodeQrCode(link)), [link]);
  if (code === null) return <p className={styles.none}>{length.noCode(link.length)}</p>;
  return (
    <figure className={styles.figure}>
      <QrCodeSvg code={code} label={words.label} module={Math.max(2, Math.floor(SMALL_SIZE_PX / code.size))} />
      <figcaption className={styles.caption}>
        {words.scan}
        <button type="button" className={styles.larger} onClick={() => setLarge(true)}>
          {words.larger}
        </button>
      </figcaption>
      {large && (
        <Dialog title={words.title} onClose={() => setLarge(false)} over="page">
          <QrCodeSvg code={code} label={words.label} module={maxModuleSize(code)} />
        </Dialog>
      )}
    </figure>
  );
}

/**
 * Returns the largest module size at which the code fits under the dialog's title. It is a whole number of px, so that all
 * modules are equal.
 */
function maxModuleSize({ size }: QrCodePath): number {
  return Math.max(1, Math.floor(Math.min(innerWidth - MARGIN, innerHeight - 2 * MARGIN) / layoutStore.getState().scale / size));
}

/** Draws the code dark on light in every theme, because not every camera can read an inverted code. */
function QrCodeSvg({ code: { size, path }, label, module }: { code: QrCodePath; label: string; module: number }) {
  return (
    <svg
      className={styles.code}
      viewBox={`0 0 ${size} ${size}`}
      width={size * module}
      role="img"
      aria-label={label}
      shapeRendering="crispEdges"
    >
      <path d={path} />
    </svg>
  );
}

/** The capacity of the largest QR code at error correction level L, in bytes. */
export const MAX_QR_BYTES = 2953;
/** The width of the light border, in modules, that cameras need to find the code. */
const QUIET_ZONE = 4;

/** A QR code as an SVG path. */
export interface QrCodePath {
  /** The number of modules per side, including the light border. */
  readonly size: number;
  /** The outline of the dark modules, for a viewBox of `size` by `size`. */
  readonly path: string;
}

export function encodeQrCode(text: string): QrCodePath {
  const { size, data } = encode(text, { ecc: 'L', border: QUIET_ZONE });
  const path = data.flatMap((row, y) => row.map((dark, x) => (dark ? `M${x} ${y}h1v1h-1z` : ''))).join('');
  return { size, path };
}
