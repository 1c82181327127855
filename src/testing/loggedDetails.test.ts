// Checks each pattern for the details of an incident, from a log line to its sentence.
import { expect, it } from 'vitest';
import { runToCompletion } from '../base/resumable.ts';
import { lostLeaderWords } from '../i18n/en/lostLeader.ts';
import { decode, sampleBytes } from '../importers/read.testkit.ts';
import { importLogs } from '../importers/read.ts';
import type { LogFormatId } from '../importers/references.ts';
import { CONTEXT_PATTERNS, PROBLEM_PATTERNS } from '../importers/why/details/detailPatterns.ts';

const cases = decode(sampleBytes('detailLines.txt'), 'utf-8')
  .split('\n# ')
  .slice(1)
  .flatMap((section) => {
    const [heading = '', ...rows] = section.trim().split('\n');
    const [, format, template = ''] = /^(\w+): (.*)/.exec(heading) ?? [];
    return rows.map((row) => {
      const [message = '', sentence = ''] = row.split(' → ');
      return { format: format as LogFormatId, line: template.replace('MESSAGE', () => message), sentence };
    });
  });

const ETCD_FOLLOWER = '2026-06-01 10:00:00.000000 I | raft: a1 became follower at term 5';

function detailsOf(format: LogFormatId, ...lines: readonly string[]): string {
  const bytes = new TextEncoder().encode([...(format === 'etcd' ? [ETCD_FOLLOWER] : []), ...lines, ''].join('\n'));
  const { why } = runToCompletion(importLogs([{ name: 'n1.log', bytes, format }], decode));
  return why
    .flatMap(({ details, remarks }) => [...remarks.filter(({ kind }) => kind === 'forcedMembers'), ...details])
    .map((each) => lostLeaderWords.statement(each))
    .join(' ');
}

it.each(cases)('$format: $sentence', ({ format, line, sentence }) => {
  expect(detailsOf(format, line)).toContain(sentence);
});

it('every detail pattern has a sample log line', () => {
  const patterns = Object.values({ ...PROBLEM_PATTERNS, ...CONTEXT_PATTERNS }).flat();
  expect(patterns.filter((pattern) => !cases.some(({ line }) => pattern.test(line)))).toEqual([]);
});

it('doesn’t call a configuration empty just because its index is 0', () => {
  const line = '2026-06-01T10:00:05.000Z [INFO]  raft: initial configuration: index=0 servers="[{Suffrage:Voter ID:a Address:s1:8300}]"';
  expect(detailsOf('hashicorp', line)).not.toContain('without a list');
});

it('doesn’t report the peers that etcd forgets while it shuts down', () => {
  const details = detailsOf(
    'etcd',
    '2026-06-01 10:00:05.000000 N | pkg/osutil: received terminated signal, shutting down...',
    '2026-06-01 10:00:05.005000 E | rafthttp: failed to find member b2 in cluster c8',
  );
  expect(details).not.toContain('list of members');
});
