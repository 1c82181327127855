// Reads a canvas for an export. A browser that resists fingerprinting returns false pixels instead of an error, so exports check first.

export class CanvasBlockedError extends Error {}

const PROBE_RGBA = [40, 120, 200, 255];
/** Milder protections change the lowest bits of some pixels, which does a picture no harm. */
const MAX_NOISE = 16;

/** @throws CanvasBlockedError if a colour that was just drawn reads back as another */
export function assertCanvasReadable(): void {
  const context = document.createElement('canvas').getContext('2d', { willReadFrequently: true });
  if (context === null) throw new CanvasBlockedError();
  context.fillStyle = `rgb(${PROBE_RGBA.slice(0, 3).join(' ')})`;
  context.fillRect(0, 0, 8, 8);
  const { data } = context.getImageData(0, 0, 8, 8);
  if (data.some((value, i) => Math.abs(value - (PROBE_RGBA[i % 4] ?? 0)) > MAX_NOISE)) throw new CanvasBlockedError();
}

/** Resolves to the bytes of a PNG file. Rejects if the canvas is too large for the browser, or with a `CanvasBlockedError`. */
export async function canvasToPng(canvas: HTMLCanvasElement): Promise<Uint8Array<ArrayBuffer>> {
  assertCanvasReadable();
  const file = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, 'image/png'));
  if (file === null) throw new Error(`the browser has no room for ${canvas.width} × ${canvas.height} px`);
  return new Uint8Array(await file.arrayBuffer());
}
