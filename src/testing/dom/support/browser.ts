/** Adds what the page needs and happy-dom lacks: a clock that only the test advances, sizes for elements, a canvas and locks. */
import { vi } from 'vitest';

// React schedules its work with `setImmediate`, which stays real.
vi.useFakeTimers({
  now: Date.UTC(2027, 0, 1),
  toFake: [
    'setTimeout',
    'clearTimeout',
    'setInterval',
    'clearInterval',
    'requestAnimationFrame',
    'cancelAnimationFrame',
    'performance',
    'Date',
  ],
});

/** There is no layout, so every element has this size. */
const ELEMENT_SIZE = { clientWidth: 900, offsetWidth: 900, clientHeight: 600, offsetHeight: 600 };
for (const [name, value] of Object.entries(ELEMENT_SIZE)) Object.defineProperty(HTMLElement.prototype, name, { get: () => value });

const CHARACTER_WIDTH = 7;

/** A canvas context that accepts every call and draws nothing. */
function createBlankContext(canvas: HTMLCanvasElement): object {
  const known = {
    canvas,
    measureText: (text: string) => ({ width: text.length * CHARACTER_WIDTH }),
    getImageData: (_x: number, _y: number, width: number, height: number) => ({ data: new Uint8ClampedArray(width * height * 4) }),
  };
  return new Proxy(known, { get: (target, name): unknown => Reflect.get(target, name) ?? ((): void => undefined) });
}

Object.assign(HTMLCanvasElement.prototype, {
  getContext(this: HTMLCanvasElement) {
    return createBlankContext(this);
  },
});

Object.assign(document, { fonts: Object.assign(new EventTarget(), { ready: Promise.resolve() }) });

// There is only one tab, so every lock is free. The last argument of `request` is its callback.
const locks = {
  request: (...call: unknown[]) => Promise.resolve().then(call.at(-1) as () => unknown),
  query: () => Promise.resolve({ held: [], pending: [] }),
};
Object.defineProperty(navigator, 'locks', { value: locks });

Object.assign(globalThis, {
  requestIdleCallback: (callback: () => void) => setTimeout(callback),
  reportError: (error: unknown) => dispatchEvent(new ErrorEvent('error', { error })),
});
