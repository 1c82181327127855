/**
 * The entry point of a child process that runs the tests of `raft-playground test`, or one half of homework grading: either the
 * student's code or the grader that judges it. codeProcesses.ts starts it.
 */
import { Worker } from 'node:worker_threads';
import { createGradingMessageHandler } from '../../grader/grading/gradingThread.ts';
import { freezeBuiltIns } from '../../userCode/frozenBuiltIns.ts';
import { type SourceFileTestRequest, testUserSourceFile } from './testFile.ts';

/**
 * A watchdog thread that kills the process if it uses too much memory or its parent exits. Node's own limit covers only the heap, and
 * stuck code can't notice that its parent is gone. The source is a string because the bundle has no file for it.
 */
const WATCHDOG = String.raw`
const { maxBytes, parent } = require('node:worker_threads').workerData;
setInterval(() => {
  const isFull = process.memoryUsage.rss() > maxBytes;
  if (isFull) require('node:fs').writeSync(2, 'out of memory\n');
  if (isFull || process.ppid !== parent) process.kill(process.pid, 'SIGKILL');
}, 100);
`;

const [role, maxBytes] = process.argv.slice(2);
new Worker(WATCHDOG, { eval: true, execArgv: [], workerData: { maxBytes: Number(maxBytes), parent: process.ppid } }).unref();

const sendToParent = (message: object): void => void process.send?.(message);

if (role === 'answer' || role === 'grader') {
  const serve = createGradingMessageHandler(role);
  process.on('message', ({ order }: { order: unknown }) => sendToParent(serve(order)));
} else {
  freezeBuiltIns();
  process.on('message', ({ order }: { order: SourceFileTestRequest }) => void testUserSourceFile(order, sendToParent));
}
