// Makes Ctrl+C and SIGTERM end a command in the two places where they otherwise don't: as process 1 of a container, and behind npm.
// The installed command and the scripts of a clone both begin with it, so it uses nothing but Node's own modules.
//
// A signal handler in the command itself wouldn't do. Node calls handlers from the event loop, which `fuzz`, `hunt` and `explore` don't
// return to until they are done.

import { spawn } from 'node:child_process';
import { constants } from 'node:os';
import { Worker } from 'node:worker_threads';

/**
 * Makes sure that SIGINT and SIGTERM end this command. Call it before doing any work. As process 1 it never returns, and a child
 * process does the work.
 */
export async function endOnSignals() {
  if (process.platform === 'win32') return;
  if (process.pid === 1) await runAsChild();
  if (OWN_SCRIPT.test(process.env.npm_lifecycle_script ?? '')) endWithParent();
}

/**
 * The kernel drops every signal that process 1 has no handler for. So process 1 starts the same command again, passes signals on to
 * it, and ends with its exit code. The child has a process group of its own, so that a terminal's Ctrl+C reaches it only once.
 * @returns {Promise<never>}
 */
function runAsChild() {
  // `<(kubectl logs …)` is an argument such as /dev/fd/63, which the child must have open too.
  const passed = [0, 1, 2, ...process.argv.flatMap((argument) => /^\/dev\/fd\/(\d{1,3})$/.exec(argument)?.slice(1) ?? []).map(Number)];
  const stdio = Array.from({ length: Math.max(...passed) + 1 }, (_, fd) => (passed.includes(fd) ? fd : 'ignore'));
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, (name) => child.kill(name));
  const child = spawn(process.execPath, [...process.execArgv, ...process.argv.slice(1)], { stdio, detached: true });
  return new Promise((_, reject) => {
    child.on('error', reject);
    child.on('exit', (code, signal) => process.exit(signal === null ? code : 128 + constants.signals[signal]));
  });
}

/** An npm script that is this command: `npx raft-playground`, or one of a clone. With `&`, a user's script means to leave it running. */
const OWN_SCRIPT = /^['"]?raft-playground['"]?(?: [^&]*)?$|^node tools\/(?:start|cli|dev|test)\.mjs/;

/**
 * npm runs a command through `sh -c`, and passes SIGTERM on to that shell only. Debian's shell then ends and leaves the command running,
 * with its port. So a thread watches for the parent to change.
 */
function endWithParent() {
  const watch = `setInterval(() => process.ppid === ${process.ppid} || process.kill(process.pid, 'SIGTERM'), 200);`;
  new Worker(watch, { eval: true, execArgv: [] }).unref();
}
