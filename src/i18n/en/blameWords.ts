/** Says where the mistake in user code is, and how certain that is. */
import type { BlamedCode } from '../../fuzzer/fuzzTypes.ts';

/** Returns a sentence about the blamed place. */
export function describeBlamedCode({ line, by, function: name }: BlamedCode): string {
  const where = name === null ? '' : `, in ${name}`;
  if (by === 'change') return `Your line ${line} did it.`;
  if (by === 'unsaved') return `Your line ${line} changes state that isn’t saved in time.`;
  if (by === 'gap') return `Something may be missing near your line ${line}${where}.`;
  return by === 'function' && name !== null ? `Start looking in ${name}.` : `Start looking at your line ${line}${where}.`;
}

/** Returns the label of the button that moves the cursor to a failed test's line. */
export function labelBlamedLine(line: number, blame?: BlamedCode): string {
  const place = blame?.function ? `line ${line}, in ${blame.function}` : `line ${line}`;
  if (blame?.by === 'gap') return `Something may be missing near ${place}`;
  if (blame?.by === 'function' && blame.function !== null) return `Look in ${blame.function}`;
  return blame?.by === 'trace' ? `Start looking at ${place}` : `Go to ${place}`;
}
