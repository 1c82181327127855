/** A child process for work on somebody's code: one side of a grading, or the tests of `raft-playground test`. codeProcesses.ts starts it. */
import { Worker } from 'node:worker_threads';
import { createGradingHandler } from '../../grader/grading/gradingThread.ts';
import { freezeBuiltIns } from '../../userCode/frozenBuiltIns.ts';
import { type FileTestRequest, testFile } from './testFile.ts';

/**
 * Node's limit is for the heap only, and code that is stuck can't notice that its parent is gone. A second thread watches both.
 * It's a text, since it has no file in the bundle.
 */
const WATCHDOG = String.raw`
const { mostBytes, parent } = require('node:worker_threads').workerData;
setInterval(() => {
  const isFull = process.memoryUsage.rss() > mostBytes;
  if (isFull) require('node:fs').writeSync(2, 'out of memory\n');
  if (isFull || process.ppid !== parent) process.kill(process.pid, 'SIGKILL');
}, 100);
`;

const [role, mostBytes] = process.argv.slice(2);
new Worker(WATCHDOG, { eval: true, execArgv: [], workerData: { mostBytes: Number(mostBytes), parent: process.ppid } }).unref();

const say = (message: object): void => void process.send?.(message);

if (role === 'answer' || role === 'grader') {
  const serve = createGradingHandler(role);
  process.on('message', ({ order }: { order: unknown }) => say(serve(order)));
} else {
  freezeBuiltIns();
  process.on('message', ({ order }: { order: FileTestRequest }) => void testFile(order, say));
}
