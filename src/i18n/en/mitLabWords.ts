// Defines the labels around the report on a failed run of the MIT lab. The report's own sentences come from the command `lab`.

import { escapeAndTruncate } from '../../base/escapeText.ts';
import type { ImportedEvent, SourcePosition } from '../../importers/importedTrace.ts';
import type { LabFileProblem } from '../../session/importedLogs/lab/labReport.ts';
import { countWithNoun } from './nouns.ts';

const problems: Readonly<Record<LabFileProblem['kind'], (file: string) => string>> = {
  missing: (file) => `This is only the trace. For the explanation and your code, open it together with ${file}.`,
  damaged: (file) => `${file} is damaged, so this is only the trace, without the explanation and your code.`,
  newer: (file) => `${file} is from a newer version of Raft Playground, so this is only the trace.`,
  otherRun: (file) => `${file} belongs to another run, or the trace has been changed. This is only the trace.`,
  noTrace: (file) => `${file} is the report on a run of the MIT lab. Open it together with that run’s .log file.`,
};

/** Says in a few words what an event did to one field of its line. `node` is the event's node. */
function describeField({ reported }: ImportedEvent, field: string, node: string): string {
  const { term, role, vote, commit, log, applied } = reported;
  const descriptions: Readonly<Record<string, string>> = {
    term: `moves to term ${term}`,
    role: `becomes ${role}`,
    vote: typeof vote === 'string' ? `votes for ${vote === node ? 'itself' : vote}` : 'clears its vote',
    commit: `commits up to ${commit}`,
    log: `changes its log, last index ${log?.last}`,
    apply: `applies ${applied}`,
    send: 'sends a message',
  };
  return descriptions[field] ?? '';
}

export const mitLabWords = {
  /** Shared by the terminal and the page. */
  report: {
    sections: { expected: 'Expected', happened: 'What happened', where: 'Where', matters: 'Why it matters' },
    testPassed: 'The lab’s test passed this run all the same.',
    testSays: 'The lab’s test says:',
  },
  /** Go's tests begin with "Test". Other names are the playground's own tests of an external program. */
  kind: (test: string): string => (test.startsWith('Test') ? 'MIT lab' : 'Test'),
  title: (test: string, run: number) => `${escapeAndTruncate(test.replace(/^Test/, ''), 60)}, run ${run}`,
  column: 'Why the run failed',
  firstBroken: 'first broken property',
  testFailed: 'Test failed',
  readFrom: (paths: readonly string[]) => `Your state was read from ${new Intl.ListFormat('en-GB').format(paths)}.`,
  fields: { open: 'Check the fields', correct: 'To correct one, run the command again with --field NAME=FIELD.' },
  skipped: (count: number) => `Only this run was opened, without ${countWithNoun(count, 'other file')}.`,
  problem: ({ kind, file }: LabFileProblem) => problems[kind](escapeAndTruncate(file, 80)),
  noLogs: 'The logs aren’t shown, because this run didn’t confirm how to read them.',
  copy: 'Copy report',
  copied: 'The report is copied.',
  toStep: (number: number) => `Go to step ${number}`,
  toFailure: 'Go to the failure',
  code: {
    files: 'Source files',
    label: (file: string) => `Source of ${file}`,
    position: ({ file, line, function: name }: SourcePosition) => `${file}:${line}${name === null ? '' : ` in ${name}`}`,
    calledFrom: 'called from',
    at: (node: string, time: string) => `${node} at ${time}`,
    noLine: 'No line of your code is recorded for this moment.',
    notSaved: (file: string) => `${escapeAndTruncate(file, 60)} isn’t among the saved files.`,
    field: describeField,
  },
  time: {
    label: 'Time in the run',
    broken: 'property broken',
    testFails: 'test fails',
    testPasses: 'test passes',
    step: (event: ImportedEvent, field: string, node: string) => `${node} ${describeField(event, field, node)}`,
  },
};
