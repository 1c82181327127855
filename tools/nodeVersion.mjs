// Stops a command on a Node that is too old, where it would otherwise fail later with an obscure error. This file must load on
// such a Node, and is also bundled into the installed command.

/** The same as `engines` in package.json, which npm only warns about. */
export const OLDEST_NODE = 26;

/** Exits with 1 and a message unless this Node is recent enough. */
export function requireSupportedNode() {
  const version = process.versions.node;
  if (Number.parseInt(version, 10) >= OLDEST_NODE) return;
  process.stderr.write(`Raft Playground needs Node ${OLDEST_NODE} or later. This is Node ${version}.\n`);
  process.exit(1);
}
