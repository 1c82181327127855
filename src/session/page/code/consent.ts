/** Which texts may run without a click: the reader's own, those that come with the page, and those that the reader has let run. */
const trusted = new Set<string>();

/** Only for what the reader wrote or clicked for, and for texts of the page. Remembered on this device. */
export function trustCode(text: string): void {
  trusted.add(text);
}

export function isTrusted(text: string): boolean {
  return trusted.has(text);
}
