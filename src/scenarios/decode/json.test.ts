import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { chooseByTestTier } from '../../testing/sweep.ts';
import { parseJson } from './json.ts';
import { oneMessagePerKind, type RejectionFacts, rejectionFacts, rejectionMessage } from './rejection.testkit.ts';

describe('parseJson', () => {
  it('reads what JSON.stringify writes', async () => {
    await fc.assert(
      fc.property(fc.jsonValue(), fc.constantFrom(0, 2, '\t'), (value, indent) => {
        const text = JSON.stringify(value, null, indent);
        expect(JSON.stringify(parseJson(text))).toBe(JSON.stringify(JSON.parse(text)));
      }),
      { seed: 1 },
    );
  });

  it('refuses exactly what JSON.parse refuses', async () => {
    const accepts = (parse: (text: string) => unknown, text: string): boolean => {
      try {
        parse(text);
        return true;
      } catch {
        return false;
      }
    };
    const piece = fc.constantFrom(
      '{',
      '}',
      '[',
      ']',
      ',',
      ':',
      '"a"',
      '"b"',
      '1',
      '-',
      '0',
      '.5',
      'e9',
      ' ',
      '\n',
      'true',
      'null',
      '"',
      '\\u00e9',
      '\\x',
    );
    await fc.assert(
      fc.property(fc.array(piece, { maxLength: 8 }), (pieces) => {
        const text = pieces.join('');
        // Unlike JSON.parse, parseJson rejects duplicate keys and numbers that overflow.
        fc.pre(!/("a"|"b")\s*:.*\1\s*:/s.test(text));
        fc.pre((text.match(/\d[\d.]*e\d+/g) ?? []).every((number) => Number(number) < Infinity));
        expect([text, accepts(parseJson, text)]).toEqual([text, accepts(JSON.parse, text)]);
      }),
      { seed: 1, numRuns: chooseByTestTier(500, 2000) },
    );
  });

  const invalidTexts: readonly (readonly [text: string, facts: RejectionFacts])[] = [
    ['{"a" 1}', { path: 'line 1, column 6', expected: '":"', found: '"1"' }],
    ['{"a":1,\n}', { path: 'line 1, column 7', found: '","' }],
    ['[1, ]', { path: 'line 1, column 3', found: '","' }],
    ['// comment\r{"a":1,\r\nb', { path: 'line 3, column 1', found: '"b"' }],
    ['[1 2]', { path: 'line 1, column 4', expected: '"," "]"', found: '"2"' }],
    ['"a\nb"', { path: 'line 1, column 3', found: '"\\n"' }],
    ['"\\u12g4"', { path: 'line 1, column 2', expected: '"\\u"', found: '"\\\\"' }],
    ['nope', { path: 'line 1, column 1', found: '"nope"' }],
    ['1 1', { path: 'line 1, column 3', found: '"1"' }],
    ['1e999', { path: 'line 1, column 1', found: '1e999' }],
    ['['.repeat(80), { path: 'line 1, column 66', expected: '≤64', found: '"["' }],
    [`1${'0'.repeat(4_000_000)}`, { path: 'line 1, column 1', found: `1${'0'.repeat(39)}…` }],
    ['{\u0000"\u0000v\u0000', { path: 'document', expected: 'UTF-8', found: 'UTF-16 UTF-8' }],
    ['\uFFFD\uFFFD{\u0000\n\u0000', { path: 'document', expected: 'UTF-8', found: 'UTF-16 UTF-8' }],
    ['\u0000{\u0000"', { path: 'document', expected: 'UTF-8', found: 'UTF-16 UTF-8' }],
    ['\uFEFF\uFEFF1', { path: 'line 1, column 2', found: '"\\ufeff"' }],
    ['[\u202E1]', { path: 'line 1, column 2', found: '"\\u202e"' }],
  ];

  it.each(invalidTexts)('says where %s goes wrong', (text, facts) => {
    expect(rejectionFacts(rejectionMessage(() => parseJson(text)))).toEqual(facts);
  });

  it('words each kind of error as a sentence', () => {
    expect(oneMessagePerKind(invalidTexts.map(([text]) => rejectionMessage(() => parseJson(text))))).toMatchInlineSnapshot(`
      "line 1, column 6 (not valid JSON): expected ":", found "1"
      line 1, column 7 (not valid JSON): expected no comma after the last item, found ","
      line 3, column 1 (not valid JSON): expected a key in double quotes, found "b"
      line 1, column 4 (not valid JSON): expected "," or "]", found "2"
      line 1, column 3 (not valid JSON): expected a closing double quote, found "\\n"
      line 1, column 2 (not valid JSON): expected four hexadecimal digits after "\\u", found "\\\\"
      line 1, column 1 (not valid JSON): expected a value, found "nope"
      line 1, column 3 (not valid JSON): expected the end of the document, found "1"
      line 1, column 1 (not valid JSON): expected a number that fits, found 1e999
      line 1, column 66 (not valid JSON): expected at most 64 levels of brackets, found "["
      document: expected a document in UTF-8, found UTF-16; save it as UTF-8"
    `);
  });
});
