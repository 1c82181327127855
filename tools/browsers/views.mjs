// Models WebKit's windows and frames as WebDriver BiDi browsing contexts. WebKit's driver has no events, so after every call a
// view checks how the page has changed and emits the matching events before replying.

import { findElementScript, createRealmScript, registerCodeScript, callFunctionScript, awaitCallScript } from './realm.mjs';

/**
 * @typedef {import('./realm.mjs').Call} Call
 * @typedef {import('./realm.mjs').Told} Told
 * @typedef {import('./realm.mjs').Look} Look
 * @typedef {(method: string, params: object) => void} Emit
 */

let count = 0;
/**
 * Returns a unique id with the prefix `what`.
 * @param {string} what
 */
export const uniqueId = (what) => `${what}-${(count += 1)}`;

/** A BiDi user context, implemented as a separate browser session so that each test has its own storage. */
export class UserContext {
  /** @type {Map<string, View>} */
  views = new Map();
  /** @type {{ width: number, height: number } | null} */
  size = null;
  /**
   * The scripts to run in each new document, by id.
   * @type {Map<string, string>}
   */
  preloads = new Map();
  /**
   * The window or frame that the driver is currently switched to.
   * @type {View | null}
   */
  at = null;
  #turn = Promise.resolve();

  /**
   * @param {string} id
   * @param {import('./webDriver.mjs').Call} call within the driver's session
   * @param {Emit} emit
   */
  constructor(id, call, emit) {
    this.id = id;
    this.call = call;
    this.emit = emit;
  }

  /** @param {string} body @param {...unknown} args */
  script(body, ...args) {
    return this.call('POST', '/execute/async', { script: body, args });
  }

  /**
   * Queues `work` behind earlier work, because the driver can only address one window or frame at a time.
   * @template T
   * @param {() => Promise<T>} work
   * @returns {Promise<T>}
   */
  inTurn(work) {
    const mine = this.#turn.then(work);
    this.#turn = mine.then(
      () => undefined,
      () => undefined,
    );
    return mine;
  }

  async open() {
    const handle =
      this.views.size === 0 ? await this.call('GET', '/window') : (await this.call('POST', '/window/new', { type: 'tab' })).handle;
    const view = new View(this, uniqueId('window'), null, handle);
    await view.fit();
    await view.enter();
    return view;
  }
}

/** A window, or a frame in one. */
class View {
  url = 'about:blank';
  #realm = '';

  /** @param {UserContext} visit @param {string} id @param {View | null} parent @param {string} handle the driver's name for the window */
  constructor(visit, id, parent, handle) {
    this.visit = visit;
    this.id = id;
    this.parent = parent;
    this.handle = handle;
    visit.views.set(id, this);
    visit.emit('browsingContext.contextCreated', {
      context: id,
      parent: parent?.id ?? null,
      url: this.url,
      userContext: visit.id,
      originalOpener: null,
      children: null,
    });
  }

  /** @returns {View} */
  get window() {
    return this.parent ?? this;
  }

  /** Switches the driver to this window or frame. */
  async focus() {
    const { visit, window } = this;
    if (visit.at === this) return;
    if (visit.at?.window !== window) await visit.call('POST', '/window', { handle: this.handle });
    else if (visit.at !== window) await visit.call('POST', '/frame', { id: null });
    visit.at = window;
    if (window === this) return;
    const frame = await visit.script(findElementScript, window.#realm, this.id);
    if (frame === null) throw new Error('no such frame');
    await visit.call('POST', '/frame', { id: frame });
    visit.at = this;
  }

  /** Creates a realm in the current document, runs the preload scripts, and emits the navigation events. */
  async enter() {
    await this.focus();
    const { visit, id: context } = this;
    for (const frame of this.#frames()) frame.leave();
    if (this.#realm !== '') visit.emit('script.realmDestroyed', { realm: this.#realm });
    this.#realm = uniqueId('realm');
    this.url = await visit.script(createRealmScript, this.#realm, context);
    for (const code of visit.preloads.values())
      await visit.script(callFunctionScript(code), this.#realm, { args: [], keep: false, deep: false });
    const came = { context, navigation: uniqueId('navigation'), url: this.url, timestamp: Date.now() };
    visit.emit('browsingContext.navigationStarted', came);
    visit.emit('browsingContext.navigationCommitted', came);
    visit.emit('script.realmCreated', { realm: this.#realm, origin: this.url, type: 'window', context });
    visit.emit('browsingContext.domContentLoaded', came);
    visit.emit('browsingContext.load', came);
    return came;
  }

  /** Removes this view and its frames, and emits the events for their destruction. */
  leave() {
    const { visit, id: context, parent, url } = this;
    for (const frame of this.#frames()) frame.leave();
    visit.views.delete(context);
    visit.emit('script.realmDestroyed', { realm: this.#realm });
    visit.emit('browsingContext.contextDestroyed', { context, parent: parent?.id ?? null, url });
  }

  /**
   * Sends a driver command that may navigate.
   * @param {string} path
   * @param {object} body
   * @returns {Promise<object>} the resulting navigation
   */
  go(path, body = {}) {
    return this.visit.inTurn(async () => {
      await this.focus();
      await this.visit.call('POST', path, body);
      const outcome = await this.visit.script(callFunctionScript('() => null'), this.#realm, { args: [], keep: false, deep: false });
      if (outcome === null) return this.enter();
      const moved = { context: this.id, navigation: uniqueId('navigation'), url: outcome.url, timestamp: Date.now() };
      this.url = outcome.url;
      this.visit.emit('browsingContext.fragmentNavigated', moved);
      return moved;
    });
  }

  /**
   * Calls a function in the page.
   * @param {string} code an expression: the function
   * @param {Call} call
   */
  async run(code, call) {
    const realm = this.#realm;
    const begin = () => this.visit.script(callFunctionScript(code), realm, call);
    let outcome = await this.#ask(realm, begin);
    while ('ticket' in outcome || 'unknown' in outcome) {
      const before = outcome;
      outcome = await this.#ask(realm, async () => {
        if ('ticket' in before) return this.visit.script(awaitCallScript, realm, before.ticket);
        await this.visit.script(registerCodeScript(before.unknown), realm, before.unknown);
        return begin();
      });
    }
    if ('result' in outcome) return { type: 'success', realm, result: outcome.result };
    return {
      type: 'exception',
      realm,
      exceptionDetails: { text: outcome.thrown, lineNumber: 0, columnNumber: 0, stackTrace: { callFrames: [] } },
    };
  }

  /**
   * Returns the driver's reference to the element with this handle.
   * @param {string} handle
   */
  async element(handle) {
    await this.focus();
    return this.visit.script(findElementScript, this.#realm, handle);
  }

  /** Resizes the window so that its viewport has the requested size. */
  async fit() {
    const { call, size } = this.visit;
    if (size === null) return;
    await this.window.focus();
    const [width, height] = await call('POST', '/execute/sync', { script: 'return [innerWidth, innerHeight]', args: [] });
    const around = await call('GET', '/window/rect');
    await call('POST', '/window/rect', { width: around.width + size.width - width, height: around.height + size.height - height });
  }

  /**
   * @param {string} realm
   * @param {() => Promise<Told | null>} ask
   * @returns {Promise<Told>}
   */
  #ask(realm, ask) {
    return this.visit.inTurn(async () => {
      await this.focus();
      const outcome = realm === this.#realm ? await ask() : null;
      if (outcome !== null) {
        await this.#notice(outcome);
        return outcome;
      }
      if (realm === this.#realm) await this.enter();
      throw new Error('no such realm');
    });
  }

  /** @param {Look} look */
  async #notice({ url, frames }) {
    if (url !== this.url) {
      this.url = url;
      this.visit.emit('browsingContext.historyUpdated', { context: this.id, url, timestamp: Date.now() });
    }
    const known = this.#frames();
    for (const frame of known) if (!frames.includes(frame.id)) frame.leave();
    for (const id of frames) if (known.every((frame) => frame.id !== id)) await new View(this.visit, id, this, this.handle).enter();
  }

  #frames() {
    return [...this.visit.views.values()].filter(({ parent }) => parent === this);
  }
}
