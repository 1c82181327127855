import { expect, test } from 'vitest';
import { appWords } from './appWords.ts';

test('the document title starts with the state of the cluster', () => {
  expect(appWords.documentTitle({ is: 'starting' })).toBe('Raft Playground');
  expect(appWords.documentTitle({ is: 'stopped' })).toBe('Stopped · Raft Playground');
  expect(appWords.documentTitle({ is: 'violated', property: 'Log Matching' })).toMatchInlineSnapshot(
    `"Log Matching violated · Raft Playground"`,
  );
  expect(appWords.documentTitle({ is: 'leads', leaders: ['S2'], term: 4, hindered: false })).toBe('S2 leads term 4 · Raft Playground');
  expect(appWords.documentTitle({ is: 'leads', leaders: ['S2'], term: 4, hindered: true })).toMatchInlineSnapshot(
    `"S2 leads term 4, can’t commit · Raft Playground"`,
  );
  expect(appWords.documentTitle({ is: 'leads', leaders: ['S1', 'S3'], term: 4, hindered: false })).toMatchInlineSnapshot(
    `"S1 and S3 lead term 4 · Raft Playground"`,
  );
  expect(appWords.documentTitle({ is: 'leaderless', term: 5 })).toMatchInlineSnapshot(`"No node leads term 5 · Raft Playground"`);
  expect(appWords.documentTitle({ is: 'leaderless', term: 0 })).toMatchInlineSnapshot(`"No node leads yet · Raft Playground"`);
});
