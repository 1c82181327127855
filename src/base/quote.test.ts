import { describe, expect, it } from 'vitest';
import { didYouMean, findClosestSpelling } from './spelling.ts';
import { quoteForMessage, formatQuotedList } from './quote.ts';
import { escapeAndTruncate } from './escapeText.ts';

describe('quote', () => {
  it('escapes control characters, invisible characters, quotes and lone surrogates', () => {
    expect(quoteForMessage('a\u202Eb\uFEFFc\u0000d\u001Be\u2028f\n')).toBe('"a\\u202eb\\ufeffc\\u0000d\\u001be\\u2028f\\n"');
    expect(quoteForMessage('say "\\"')).toBe('"say \\"\\\\\\""');
    expect(quoteForMessage('\uD800x')).toBe('"\\ud800x"');
    expect(quoteForMessage('\u{E0041}')).toBe('"\\udb40\\udc41"');
    expect(quoteForMessage('señor 日本 😀')).toBe('"señor 日本 😀"');
  });

  it('truncates by escaped length, never inside an escape or a surrogate pair', () => {
    expect(quoteForMessage('x'.repeat(60))).toBe(`"${'x'.repeat(60)}"`);
    expect(quoteForMessage('x'.repeat(61))).toBe(`"${'x'.repeat(60)}"… (61 characters)`);
    expect(quoteForMessage('\u0000'.repeat(5_000_000))).toBe(`"${'\\u0000'.repeat(10)}"… (5000000 characters)`);
    expect(quoteForMessage('xxx😀😀', 4)).toBe('"xxx"… (7 characters)');
  });

  it('escapeAndTruncate adds no quotation marks', () => {
    expect(escapeAndTruncate('a\u202Eb', 20)).toBe('a\\u202eb');
    expect(escapeAndTruncate('abcdef', 3)).toBe('abc…');
  });

  it('formatQuotedList joins the items and truncates a long list', () => {
    expect(formatQuotedList([])).toBe('none');
    expect(formatQuotedList(['a'])).toBe('"a"');
    expect(formatQuotedList(['a', 'b', 'c'], 'or')).toBe('"a", "b" or "c"');
    const many = formatQuotedList(
      Array.from({ length: 64 }, (_, i) => `node-${i}`),
      'or',
    );
    expect(many).toMatch(/^"node-0", .* or \d+ more$/);
    expect(many.length).toBeLessThan(150);
    expect(formatQuotedList(['\u202E'.repeat(1000), 'b'])).toMatch(/^"(\\u202e){10}"… \(1000 characters\) and "b"$/);
  });
});

describe('spelling suggestions', () => {
  it.each([
    ['delivr', 'deliver'],
    ['DELIVER', 'deliver'],
    ['dleiver', 'deliver'],
    ['dropp', 'drop'],
    ['s1', 'S1'],
  ])('correct %s to %s', (word, meant) => {
    expect(findClosestSpelling(word, ['campaign', 'deliver', 'drop', 'S1'])).toBe(meant);
  });

  it('are omitted if no candidate is close enough', () => {
    expect(findClosestSpelling('explode', ['campaign', 'deliver'])).toBe(null);
    expect(findClosestSpelling('S9', ['S1', 'S2'])).toBe(null);
    expect(findClosestSpelling('', ['a'])).toBe(null);
    expect(findClosestSpelling('x'.repeat(5_000_000), ['a'])).toBe(null);
    expect(didYouMean('zzz', ['campaign'])).toBe('');
  });

  it('are formatted as “did you mean …?”', () => {
    expect(didYouMean('delivr', ['deliver'])).toBe(' (did you mean "deliver"?)');
  });
});
