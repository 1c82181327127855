/** Defines the SVG patterns with which shapes in the cluster diagram are hatched. */
import { memo } from 'react';
import type { Term } from '../../../raft/types.ts';
import { termPaletteSlotColors } from '../../components/termColors.ts';

/** Returns the SVG fill for a hatch pattern in a term's colour. Hatching marks a stale leader. */
export function hatchFill(term: Term): string {
  return `var(--term-${term}-hatch, url(#stage-hatch-0))`;
}

/** Defines two SVG hatch patterns per palette colour: a coarse one for nodes and a fine one for log entries. */
export const HatchPatterns = memo(function Hatches() {
  return (
    <defs>
      {[0, 1, 2, 3, 4, 5, 6, 7].map((slot) => (
        <g key={slot}>
          <Hatch id={`stage-hatch-${slot}`} slot={slot} pitch={6.4} width={2.2} />
          <Hatch id={`stage-hatch-${slot}-fine`} slot={slot} pitch={4} width={1.5} />
        </g>
      ))}
    </defs>
  );
});

function Hatch({ id, slot, pitch, width }: { id: string; slot: number; pitch: number; width: number }) {
  const { fill, line } = termPaletteSlotColors(slot);
  return (
    <pattern id={id} width={pitch} height={pitch} patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
      <rect width={pitch} height={pitch} style={{ fill: `color-mix(in srgb, ${fill} 10%, var(--n-0))` }} />
      <line x1={width / 2} x2={width / 2} y2={pitch} strokeWidth={width} style={{ stroke: line, opacity: 'var(--hatch)' }} />
    </pattern>
  );
}

/** Returns the SVG fill for a fine hatch pattern in a term's colour. It marks log entries that will be overwritten. */
export function fineHatchFill(term: Term): string {
  return `var(--term-${term}-fine-hatch, url(#stage-hatch-0-fine))`;
}
