/** Sends touch input through Chromium's own gesture recognition, which scrolls, cancels and clicks as on a touch screen. */
import type { CDPSession, Page } from 'playwright/test';
import type { Point } from '../../src/ui/viz/geometry.ts';

/** The fingers on the screen. Finger 0 is the one that acts, and others stand for a palm or the second finger of a pinch. */
export class Fingers {
  readonly #session: CDPSession;
  readonly #down = new Map<number, Point>();

  private constructor(session: CDPSession) {
    this.#session = session;
  }

  static async on(page: Page): Promise<Fingers> {
    return new Fingers(await page.context().newCDPSession(page));
  }

  async press(at: Point, id = 0): Promise<void> {
    this.#down.set(id, at);
    await this.#send('touchStart');
  }

  async moveBy(dx: number, dy: number, id = 0): Promise<void> {
    const from = this.#down.get(id);
    if (from === undefined) throw new Error(`Finger ${id} isn't on the screen.`);
    for (const share of [0.25, 0.5, 0.75, 1]) {
      this.#down.set(id, { x: from.x + dx * share, y: from.y + dy * share });
      await this.#send('touchMove');
    }
    // Chromium delivers the last move with the next frame, and the page may draw its effect one frame later.
    const expression = 'new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))';
    await this.#session.send('Runtime.evaluate', { expression, awaitPromise: true });
  }

  async liftAll(): Promise<void> {
    this.#down.clear();
    await this.#send('touchEnd');
  }

  async drag(from: Point, dx: number, dy: number): Promise<void> {
    await this.press(from);
    await this.moveBy(dx, dy);
    await this.liftAll();
  }

  /** Puts two fingers 40 px apart around a point, and spreads them to `factor` times that. */
  async pinch({ x, y }: Point, factor: number): Promise<void> {
    await this.press({ x: x - 20, y });
    await this.press({ x: x + 20, y }, 1);
    await this.moveBy(-20 * (factor - 1), 0);
    await this.moveBy(20 * (factor - 1), 0, 1);
    await this.liftAll();
  }

  async pen(type: 'mousePressed' | 'mouseMoved' | 'mouseReleased', at: Point): Promise<void> {
    await this.#session.send('Input.dispatchMouseEvent', { type, ...at, pointerType: 'pen', button: 'left', clickCount: 1 });
  }

  async #send(type: 'touchStart' | 'touchMove' | 'touchEnd'): Promise<void> {
    await this.#session.send('Input.dispatchTouchEvent', { type, touchPoints: [...this.#down].map(([id, at]) => ({ id, ...at })) });
  }
}
