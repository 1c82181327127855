/**
 * The command line of the independent trace checker: `node src/testing/traceCheck/main.ts TRACE.ndjson`. Prints each problem
 * in a full trace. Exits with 1 if there are any, and with 2 if the trace can't be read.
 */
import { readFileSync } from 'node:fs';
import { checkTrace, UnknownTrace } from './checkTrace.ts';

try {
  const problems = checkTrace(readFileSync(process.argv[2] ?? 0, 'utf8'));
  for (const { event, check, detail } of problems) console.log(`event ${event}: ${check}: ${detail}`);
  process.exitCode = problems.length > 0 ? 1 : 0;
} catch (error) {
  const isInputError = error instanceof UnknownTrace || (error instanceof Error && 'syscall' in error);
  if (!isInputError) throw error;
  console.error(error.message);
  process.exitCode = 2;
}
