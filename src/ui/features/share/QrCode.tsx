// A link as a QR code.

import { useMemo, useState } from 'react';
import { encode } from 'uqr';
import { Dialog } from '../../components/Dialog.tsx';
import { useAskedWords } from '../../state/language.tsx';
import { roomStore } from '../../state/roomStore.ts';
import styles from './QrCode.module.css';

/** px beside the link that a small code fills as far as whole modules do; a large one has 2 px a module. */
const BESIDE = 134;
/** px around it where it is large. */
const MARGIN = 48;

/** The link for a camera; in a lecture room as large as the page. */
export function Code({ link }: { link: string }) {
  const { code: words, length } = useAskedWords().share;
  const [large, setLarge] = useState(false);
  const code = useMemo(() => (link.length > CODE_MAX ? null : codeOf(link)), [link]);
  if (code === null) return <p className={styles.none}>{length.noCode(link.length)}</p>;
  return (
    <figure className={styles.figure}>
      <Drawing code={code} label={words.label} module={Math.max(2, Math.floor(BESIDE / code.size))} />
      <figcaption className={styles.caption}>
        {words.scan}
        <button type="button" className={styles.larger} onClick={() => setLarge(true)}>
          {words.larger}
        </button>
      </figcaption>
      {large && (
        <Dialog title={words.title} onClose={() => setLarge(false)} over="page">
          <Drawing code={code} label={words.label} module={largest(code)} />
        </Dialog>
      )}
    </figure>
  );
}

/** Whole px a module, so that all are the same: as many as the window has room for under the title. */
function largest({ size }: DrawnCode): number {
  return Math.max(1, Math.floor(Math.min(innerWidth - MARGIN, innerHeight - 2 * MARGIN) / roomStore.getState().scale / size));
}

/** Dark on light in every theme: not every camera reads the opposite. */
function Drawing({ code: { size, path }, label, module }: { code: DrawnCode; label: string; module: number }) {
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

// A QR code as the outline of its dark modules.

/** Bytes that the largest code holds at level L. */
export const CODE_MAX = 2953;
/** Light modules around it, without which no camera finds it. */
const QUIET = 4;

export interface DrawnCode {
  /** Modules a side, the light ones around it included. */
  readonly size: number;
  /** For a viewBox of `size` by `size`. */
  readonly path: string;
}

export function codeOf(text: string): DrawnCode {
  const { size, data } = encode(text, { ecc: 'L', border: QUIET });
  const path = data.flatMap((row, y) => row.map((dark, x) => (dark ? `M${x} ${y}h1v1h-1z` : ''))).join('');
  return { size, path };
}
