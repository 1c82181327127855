import { expect, it } from 'vitest';
import { describeExpectedJson } from './expectedValues.ts';

it.each([
  ['{"atLeast":3,"atMost":5}', 'at least 3 and at most 5'],
  ['{"not":{"atLeast":3,"atMost":5}}', 'anything but (at least 3 and at most 5)'],
  ['{"oneOf":["a",{"absent":true}]}', '"a" or absent'],
  ['{"not":{"contains":{"command":{"set":["x","apple"]}}}}', 'a list without x = apple'],
  ['{"last":{"op":"read","status":"ok"}}', 'a list that ends with (op "read", status "ok")'],
  ['…,1,1]', '…,1,1]'],
])('describes the expectation %s as %s', (json, words) => expect(describeExpectedJson(json)).toBe(words));
