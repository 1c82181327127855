// Formats and rounds numbers for display, independently of the locale.

/** Formats an integer with commas as thousands separators in every locale: 10240 becomes `10,240`. */
export function formatWithCommas(count: number): string {
  return String(count).replace(/\B(?=(\d{3})+$)/g, ',');
}

/** Formats milliseconds as seconds with a fixed number of decimals and no unit: 12480 becomes `12.480`. */
export function formatMsAsSeconds(ms: number, decimals = 3): string {
  return (ms / 1000).toFixed(decimals);
}

/** Rounds to two significant digits, or to three for values of 100 and above. */
export function roundToSignificantDigits(value: number): number {
  return Number(value.toPrecision(value >= 100 ? 3 : 2));
}

/** Formats a range of milliseconds as `10–20 ms`, or as `10 ms` if both ends are equal. */
export function formatMsRange([low, high]: readonly [number, number]): string {
  return low === high ? `${low} ms` : `${low}–${high} ms`;
}

/** Formats a probability as a percentage with up to two decimals: 0.025 becomes `2.5 %`. */
export function formatPercent(probability: number): string {
  return `${Math.round(probability * 10_000) / 100} %`;
}
