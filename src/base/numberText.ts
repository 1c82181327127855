// Numbers as the page prints them.

/** 10240 as `10,240`, the same in every locale. */
export function grouped(count: number): string {
  return String(count).replace(/\B(?=(\d{3})+$)/g, ',');
}

// Numbers as the page prints them.

/** Seconds of so many ms, with `decimals` digits after the point: `12.480`. */
export function seconds(ms: number, decimals = 3): string {
  return (ms / 1000).toFixed(decimals);
}

/** The nearest number of two significant digits, or of three from 100 on. */
export function twoDigits(value: number): number {
  return Number(value.toPrecision(value >= 100 ? 3 : 2));
}
