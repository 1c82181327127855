import { describe, expect, it } from 'vitest';
import { didYouMean, closestWord } from './spelling.ts';
import { escapeAndTruncate, quote, quoteList } from './quote.ts';

describe('quote', () => {
  it('spells out what cannot be seen or would be obeyed', () => {
    expect(quote('a\u202Eb\uFEFFc\u0000d\u001Be\u2028f\n')).toBe('"a\\u202eb\\ufeffc\\u0000d\\u001be\\u2028f\\n"');
    expect(quote('say "\\"')).toBe('"say \\"\\\\\\""');
    expect(quote('\uD800x')).toBe('"\\ud800x"');
    expect(quote('\u{E0041}')).toBe('"\\udb40\\udc41"');
    expect(quote('señor 日本 😀')).toBe('"señor 日本 😀"');
  });

  it('cuts what is long, escapes counted, never within an escape or a pair', () => {
    expect(quote('x'.repeat(60))).toBe(`"${'x'.repeat(60)}"`);
    expect(quote('x'.repeat(61))).toBe(`"${'x'.repeat(60)}"… (61 characters)`);
    expect(quote('\u0000'.repeat(5_000_000))).toBe(`"${'\\u0000'.repeat(10)}"… (5000000 characters)`);
    expect(quote('xxx😀😀', 4)).toBe('"xxx"… (7 characters)');
  });

  it('prints without quotes', () => {
    expect(escapeAndTruncate('a\u202Eb', 20)).toBe('a\\u202eb');
    expect(escapeAndTruncate('abcdef', 3)).toBe('abc…');
  });

  it('lists the beginning of a long list', () => {
    expect(quoteList([])).toBe('none');
    expect(quoteList(['a'])).toBe('"a"');
    expect(quoteList(['a', 'b', 'c'], 'or')).toBe('"a", "b" or "c"');
    const many = quoteList(
      Array.from({ length: 64 }, (_, i) => `node-${i}`),
      'or',
    );
    expect(many).toMatch(/^"node-0", .* or \d+ more$/);
    expect(many.length).toBeLessThan(150);
    expect(quoteList(['\u202E'.repeat(1000), 'b'])).toMatch(/^"(\\u202e){10}"… \(1000 characters\) and "b"$/);
  });
});

describe('nearest', () => {
  it.each([
    ['delivr', 'deliver'],
    ['DELIVER', 'deliver'],
    ['dleiver', 'deliver'],
    ['dropp', 'drop'],
    ['s1', 'S1'],
  ])('%s is %s', (word, meant) => {
    expect(closestWord(word, ['campaign', 'deliver', 'drop', 'S1'])).toBe(meant);
  });

  it('guesses nothing where nothing is near', () => {
    expect(closestWord('explode', ['campaign', 'deliver'])).toBe(null);
    expect(closestWord('S9', ['S1', 'S2'])).toBe(null);
    expect(closestWord('', ['a'])).toBe(null);
    expect(closestWord('x'.repeat(5_000_000), ['a'])).toBe(null);
    expect(didYouMean('zzz', ['campaign'])).toBe('');
  });

  it('asks', () => {
    expect(didYouMean('delivr', ['deliver'])).toBe(' (did you mean "deliver"?)');
  });
});
