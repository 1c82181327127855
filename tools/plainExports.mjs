// A Vite plugin for unit tests. Vitest runs each module with its exports as getters in a hash table, so every use of an imported name
// is a lookup and a call that V8 can't inline, which slows a simulation by a fifth. This turns a module's exports into plain properties
// once it has run. They stay writable, so `vi.spyOn` works on them.

// A re-export in an import cycle has no value yet, and keeps its getter. V8 gives an object a fixed layout once it is used as a prototype.
const epilogue = `
;for (const [name, value] of Object.entries(__vite_ssr_exports__))
  if (value !== undefined) Object.defineProperty(__vite_ssr_exports__, name, { value, writable: true });
{ const heir = Object.create(__vite_ssr_exports__); for (const name in heir) heir[name]; }
`;

/** An exported variable can change later, so its module keeps the getters. */
const exportsVariable = /^export (let|var) /m;

/** @returns {import('vite').Plugin} */
export function plainExportsPlugin() {
  return {
    name: 'plain-exports',
    apply: (_config, { mode }) => mode === 'test',
    enforce: 'post',
    transform: (code, id) => (/\.tsx?$/.test(id) && !exportsVariable.test(code) ? { code: code + epilogue, map: null } : null),
  };
}
