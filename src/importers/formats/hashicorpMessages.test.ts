import { expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { importNamedTexts, importTexts, loadExcerpts } from '../read.testkit.ts';

const forms = assertDefined(loadExcerpts('otherLoggers.txt').get('hashicorp-forms'), 'the samples');

it.each(forms)('reads the election in %s', (name, text) => {
  const { files, warnings, lanes, why } = importNamedTexts([['n2.log', text]]);
  expect(files).toMatchObject([{ format: 'hashicorp', told: 4 }]);
  expect(warnings).toEqual([]);
  // logrus logs the node as an empty object, so only the file names it.
  expect(lanes.map(({ node }) => node)).toEqual([name.includes('logrus') ? 'n2' : '10.0.0.2:8300']);
  expect(why[0]?.changes).toMatchObject([{ from: 'n1', term: 5, withoutLeaderMs: expect.any(Array) as unknown }]);
  expect(new Date(why[0]?.until ?? 0).toJSON()).toContain('-06-01T12:00:00');
});

it('doesn’t detect another program’s log as hashicorp/raft because of a similar phrase', () => {
  const lines = ['2026/06/01 12:00:00 game: election won by a landslide', '2026/06/01 12:00:01 lock: entering leader state now'];
  expect(importTexts(lines.join('\n')).files[0]?.format).toBeNull();
});
