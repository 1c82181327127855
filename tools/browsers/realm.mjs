// The script that is injected into a page under test in WebKit. It calls functions in the page, serialises their results in
// WebDriver BiDi's format, and stores the objects to which the test holds handles.

/**
 * @typedef {{ type: string, value?: unknown, handle?: string, sharedId?: string }} RemoteValue
 * @typedef {{ args: readonly any[], keep: boolean, deep: boolean }} Call `keep`: return a handle; `deep`: serialise nested values
 * @typedef {{ result: RemoteValue } | { thrown: string } | { unknown: string } | { ticket: number }} Outcome
 *   `unknown`: code that must be registered for `eval` first; `ticket`: the call is still running and must be polled
 * @typedef {{ url: string, frames: string[] }} Look the page's URL and frames after the call
 * @typedef {Outcome & Look} Told
 * @typedef {object} Realm
 * @property {string} id
 * @property {(call: Call, code: (...args: unknown[]) => unknown) => Promise<Told>} run
 * @property {(ticket: number) => Promise<Told>} wait
 * @property {(code: string, value: () => unknown) => void} learn
 * @property {(handle: string) => unknown} held
 * @property {(frame: string) => Element | undefined} frame
 */

/** How long a call may block other calls, in ms. After that it returns a ticket and is polled. */
const MAX_BLOCKING_MS = 100;

/**
 * Creates the realm of a document. This function is sent to the page as source text, so it can't refer to anything outside
 * itself.
 * @param {string} id
 * @param {string} context the id of the document's window
 * @param {number} patience
 * @returns {Realm}
 */
function makeRealm(id, context, patience) {
  /** @type {Map<string, unknown>} */
  const kept = new Map();
  /** @type {Map<number, Promise<Outcome>>} */
  const late = new Map();
  /** @type {Map<string, () => unknown>} */
  const taught = new Map();
  /** @type {WeakMap<Element, string>} */
  const frameNames = new WeakMap();
  let count = 0;

  // The page's policy forbids `eval`, which Playwright calls. Scripts run by the driver are exempt, so the driver compiles the
  // code in advance and `eval` looks it up.
  window.eval = (code) => {
    const value = taught.get(code);
    if (value === undefined) throw Object.assign(new Error('This code has to be taught first.'), { unknown: code });
    return value();
  };

  /** @param {unknown} value */
  const keep = (value) => {
    const handle = `${id}/${(count += 1)}`;
    kept.set(handle, value);
    return handle;
  };

  // Ignore the sandbox's hidden frames: they come and go between calls, and no test looks inside them.
  const frames = () => [...document.querySelectorAll(/** @type {'iframe'} */ ('iframe:not([hidden])'))];

  /** @param {any} given @returns {unknown} */
  const read = ({ handle, sharedId = handle, type, value }) => {
    if (sharedId !== undefined) {
      if (!kept.has(sharedId)) throw new Error(`There is no ${sharedId} here.`);
      return kept.get(sharedId);
    }
    switch (type) {
      case 'undefined':
        return undefined;
      case 'null':
        return null;
      case 'number':
        return Number(value);
      case 'bigint':
        return BigInt(value);
      case 'array':
        return value.map(read);
      case 'object':
        return Object.fromEntries(value.map((/** @type {[any, any]} */ [key, each]) => [read(key), read(each)]));
      case 'date':
        return new Date(value);
      case 'regexp':
        return new RegExp(value.pattern, value.flags);
      default:
        return value;
    }
  };

  /** @param {unknown} value @param {boolean} deep @returns {RemoteValue} */
  const write = (value, deep) => {
    if (value === null) return { type: 'null' };
    if (Object.is(value, -0)) return { type: 'number', value: '-0' };
    if (typeof value === 'number') return { type: 'number', value: Number.isFinite(value) ? value : String(value) };
    if (typeof value === 'bigint') return { type: 'bigint', value: String(value) };
    if (typeof value === 'function' || typeof value === 'undefined' || typeof value === 'symbol') return { type: typeof value };
    if (typeof value !== 'object') return { type: typeof value, value };
    const frame = frames().find(({ contentWindow }) => contentWindow === value);
    if (frame !== undefined || value === window)
      return { type: 'window', value: { context: frame === undefined ? context : frameNames.get(frame) } };
    if (value instanceof Node) return { type: 'node', sharedId: keep(value), value: {} };
    if (value instanceof Error) return { type: 'error' };
    if (value instanceof Date) return { type: 'date', value: value.toISOString() };
    if (value instanceof RegExp) return { type: 'regexp', value: { pattern: value.source, flags: value.flags } };
    if (Array.isArray(value)) return { type: 'array', ...(deep ? { value: value.map((each) => write(each, deep)) } : {}) };
    return { type: 'object', ...(deep ? { value: Object.entries(value).map(([key, each]) => [key, write(each, deep)]) } : {}) };
  };

  const look = () => ({
    url: location.href,
    frames: frames().map((frame) => {
      const name = frameNames.get(frame) ?? `${context}/${id}/${(count += 1)}`;
      frameNames.set(frame, name);
      return name;
    }),
  });

  /** @param {Call} call @param {(...args: unknown[]) => unknown} code @returns {Promise<Outcome>} */
  const outcomeOf = async ({ args, keep: keeps, deep }, code) => {
    try {
      const value = await code(...args.map(read));
      const isObject = (typeof value === 'object' && value !== null) || typeof value === 'function';
      return { result: { ...write(value, deep), ...(keeps && isObject ? { handle: keep(value) } : {}) } };
    } catch (error) {
      const { unknown } = /** @type {{ unknown?: string }} */ (Object(error));
      if (unknown !== undefined) return { unknown };
      return { thrown: error instanceof Error ? `${error.name}: ${error.message}` : String(error) };
    }
  };

  /** @param {number} ticket */
  const wait = async (ticket) => {
    /** @type {Promise<Outcome>} */
    const notYet = new Promise((resolve) => setTimeout(() => resolve({ ticket }), patience));
    const outcome = await Promise.race([late.get(ticket) ?? notYet, notYet]);
    if (!('ticket' in outcome)) late.delete(ticket);
    return { ...outcome, ...look() };
  };

  return {
    id,
    wait,
    run: (call, code) => {
      const ticket = (count += 1);
      late.set(ticket, outcomeOf(call, code));
      return wait(ticket);
    },
    learn: (code, value) => taught.set(code, value),
    held: (handle) => kept.get(handle),
    frame: (name) => frames().find((frame) => frameNames.get(frame) === name),
  };
}

// The following exports are bodies for WebDriver's asynchronous scripts. The first argument is the realm's id and the last is the
// result callback. The result is null if the page has since navigated to another document.

/** A script that creates the realm once the document has loaded. Its second argument is the window's id. */
export const createRealmScript = `
  const [id, context, done] = arguments;
  const begin = () => {
    Object.defineProperty(window, '__bidi', { configurable: true, value: (${makeRealm.toString()})(id, context, ${MAX_BLOCKING_MS}) });
    done(location.href);
  };
  if (document.readyState === 'complete') begin();
  else addEventListener('load', () => setTimeout(begin), { once: true });
`;

/**
 * Returns a script that calls a function in the page. Its second argument is a `Call`.
 * @param {string} code an expression that evaluates to the function
 */
export const callFunctionScript = (code) => scriptInRealm(`realm.run(given, (${code}\n)).then(done)`);

/** A script that keeps waiting for an unfinished call. Its second argument is the call's ticket. */
export const awaitCallScript = scriptInRealm('realm.wait(given).then(done)');

/**
 * Returns a script that registers code for the page's replacement `eval`. Its second argument is the same code as a string.
 * @param {string} code an expression
 */
export const registerCodeScript = (code) => scriptInRealm(`done(realm.learn(given, () => (${toExpression(code)}\n)))`);

/** A script that returns the element for a handle or frame name, which is its second argument. */
export const findElementScript = scriptInRealm('done(realm.held(given) ?? realm.frame(given))');

/**
 * A script that starts repainting one corner of the page if its argument is true, and otherwise stops. The driver takes a
 * screenshot only after the next paint, which never comes on a still page.
 */
export const repaintScript = `
  const [isOn, done] = arguments;
  document.getElementById('__repaint')?.remove();
  if (isOn) {
    const dot = document.documentElement.appendChild(document.createElement('div'));
    dot.id = '__repaint';
    dot.style.cssText = 'position: fixed; left: 0; top: 0; width: 2px; height: 2px; z-index: 2147483647';
    dot.animate({ backgroundColor: ['#0000', '#0001'] }, { duration: 200, iterations: Infinity });
  }
  done(null);
`;

/** @param {string} statement */
function scriptInRealm(statement) {
  return `
    const [id, given, done] = arguments;
    const realm = window.__bidi;
    if (realm?.id === id) ${statement};
    else done(null);
  `;
}

/**
 * Turns a single statement into an expression by removing its trailing semicolon.
 * @param {string} program
 * @returns {string}
 */
export function toExpression(program) {
  return program.replace(/;?\s*$/, '');
}
