// What runs inside a page under test in WebKit: it calls functions there, writes values as WebDriver BiDi does, and keeps the objects
// that the test holds on to.

/**
 * @typedef {{ type: string, value?: unknown, handle?: string, sharedId?: string }} RemoteValue
 * @typedef {{ args: readonly any[], keep: boolean, deep: boolean }} Call `keep`: the value gets a handle; `deep`: with all that is in it
 * @typedef {{ result: RemoteValue } | { thrown: string } | { unknown: string } | { ticket: number }} Outcome
 *   `unknown`: code that has to be taught first; `ticket`: it takes longer, and is asked for again
 * @typedef {{ url: string, frames: string[] }} Look where the page is by then
 * @typedef {Outcome & Look} Told
 * @typedef {object} Realm
 * @property {string} id
 * @property {(call: Call, code: (...args: unknown[]) => unknown) => Promise<Told>} run
 * @property {(ticket: number) => Promise<Told>} wait
 * @property {(code: string, value: () => unknown) => void} learn
 * @property {(handle: string) => unknown} held
 * @property {(frame: string) => Element | undefined} frame
 */

/** How long a call may keep others waiting, in ms. */
const PATIENCE = 100;

/**
 * Makes the realm of a document. It runs there, so it stands alone.
 * @param {string} id
 * @param {string} context what the document's window is called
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

  // The page's policy forbids `eval`, which Playwright calls. What the driver runs is allowed.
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

  // The sandbox's frames come and go between two calls, and no test looks into them.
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

// Bodies of functions for WebDriver's asynchronous scripts, whose last argument hears the answer. The first names the realm:
// in a document that came after it the answer is null.

/** Makes a realm once the document is loaded; the second argument names its window. */
export const enter = `
  const [id, context, done] = arguments;
  const begin = () => {
    Object.defineProperty(window, '__bidi', { configurable: true, value: (${makeRealm.toString()})(id, context, ${PATIENCE}) });
    done(location.href);
  };
  if (document.readyState === 'complete') begin();
  else addEventListener('load', () => setTimeout(begin), { once: true });
`;

/** Runs a Call, the second argument. @param {string} code an expression: the function to call */
export const run = (code) => within(`realm.run(given, (${code}\n)).then(done)`);

/** Waits on for a call; the second argument is its ticket. */
export const wait = within('realm.wait(given).then(done)');

/** Teaches code that the page's policy wouldn't let be read: the second argument. @param {string} code an expression */
export const learn = (code) => within(`done(realm.learn(given, () => (${expressionIn(code)}\n)))`);

/** The element of a handle, or of a frame's name: the second argument. */
export const element = within('done(realm.held(given) ?? realm.frame(given))');

/** @param {string} statement */
function within(statement) {
  return `
    const [id, given, done] = arguments;
    const realm = window.__bidi;
    if (realm?.id === id) ${statement};
    else done(null);
  `;
}

/** @param {string} program @returns {string} without what ends its one statement */
export function expressionIn(program) {
  return program.replace(/;?\s*$/, '');
}
