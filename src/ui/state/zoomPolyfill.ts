// Makes CSS zoom work in WebKit as it does in other browsers. Each difference is detected by itself, because versions of WebKit differ.

let isInstalled = false;

/** Corrects whatever this browser gets wrong. The first call forces a layout, and later calls do nothing. */
export function polyfillZoom(): void {
  if (isInstalled) return;
  isInstalled = true;
  // base.css makes this a container with a zoom of 2, and hides its child if container queries see the zoomed width.
  const probe = document.body.appendChild(document.createElement('div'));
  probe.className = 'zoom-probe';
  const child = probe.appendChild(document.createElement('div'));
  document.documentElement.toggleAttribute('data-zoomed-queries', child.offsetWidth < probe.offsetWidth);
  if (probe.getBoundingClientRect().width < 1.5 * probe.offsetWidth)
    [Element.prototype, Range.prototype].forEach(reportRectsInWindowPixels);
  probe.remove();
}

/**
 * WebKit divides client rectangles by the zoom, but not pointer positions (webkit.org/b/300474). The methods themselves are replaced,
 * because Radix, d3 and CodeMirror call them too.
 */
function reportRectsInWindowPixels(prototype: Element | Range): void {
  // oxlint-disable-next-line typescript/unbound-method -- both are called with `call`
  const { getBoundingClientRect, getClientRects } = prototype;
  prototype.getBoundingClientRect = function () {
    return applyZoom(this, getBoundingClientRect.call(this));
  };
  prototype.getClientRects = function () {
    const rects = Array.from(getClientRects.call(this), (rect) => applyZoom(this, rect));
    return Object.assign(rects, { item: (index: number) => rects[index] ?? null });
  };
}

function applyZoom(measured: Element | Range, { x, y, width, height }: DOMRect): DOMRect {
  const node = measured instanceof Range ? measured.startContainer : measured;
  const element = node instanceof Element ? node : node.parentElement;
  const zoom = Number(element && getComputedStyle(element).getPropertyValue('--zoom')) || 1;
  return new DOMRect(x * zoom, y * zoom, width * zoom, height * zoom);
}
