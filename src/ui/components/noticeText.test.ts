import { expect, test } from 'vitest';
import { noticeWords } from '../../i18n/en/noticeWords.ts';
import { noticeText } from './noticeText.ts';

test('a notice escapes invisible characters and truncates long text', () => {
  for (const told of [
    { kind: 'documentRefused', document: '\u202Enosj.json', reason: { kind: 'document', defect: 'x'.repeat(5000) } } as const,
    `\u202Enosj.json: ${'x'.repeat(5000)}`,
  ]) {
    const text = noticeText({ message: told }, noticeWords);
    expect(text.startsWith('\\u202enosj.json: x')).toBe(true);
    expect(text.length).toBeLessThan(510);
  }
});
