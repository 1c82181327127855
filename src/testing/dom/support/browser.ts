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

// happy-dom's elements extend the base class of the window's `EventTarget`. framer-motion recognises an element with `instanceof`.
const BaseEventTarget = Object.getPrototypeOf(EventTarget) as typeof EventTarget;
Object.defineProperty(EventTarget, Symbol.hasInstance, { value: (value: unknown) => value instanceof BaseEventTarget });

// happy-dom ends an animation by the real clock, and reports a cancelled one as an unhandled rejection. End it in the next frame.
// oxlint-disable-next-line typescript/unbound-method -- called with `apply`
const { animate } = Element.prototype;
Element.prototype.animate = function (...call) {
  const animation = animate.apply(this, call);
  animation.finished.catch(() => undefined);
  setTimeout(() => animation.playState === 'running' && animation.finish());
  return animation;
};

// Browsers report a change of the selection afterwards. happy-dom does so at once, which CodeMirror refuses during an update.
const dispatchOnDocument = document.dispatchEvent.bind(document);
document.dispatchEvent = (event) => {
  if (event.type !== 'selectionchange' || event.target !== null) return dispatchOnDocument(event);
  queueMicrotask(() => dispatchOnDocument(event));
  return true;
};

// CodeMirror adds style sheets. Matching them against each element would make every later query by role several times slower.
Object.defineProperty(HTMLStyleElement.prototype, 'sheet', { value: null });

// With these, React's development build describes each render for a profiler and a debugger, which slows the tests.
Object.assign(console, { timeStamp: undefined, createTask: undefined });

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
  Path2D: Object,
  // Vitest closes the window at the end, and happy-dom would warn that a script may not.
  close: () => undefined,
  requestIdleCallback: (callback: () => void) => setTimeout(callback),
  reportError: (error: unknown) => dispatchEvent(new ErrorEvent('error', { error })),
});
