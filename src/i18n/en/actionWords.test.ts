import { expect, it } from 'vitest';
import { memberActionWords } from './actionWords.ts';

it('says to whom one can hand over, and why not', () => {
  expect([memberActionWords.handOverTo('S2', 0), memberActionWords.handOverTo('S2', 3)]).toEqual(['To S2', 'To S2, 3 behind']);
  expect(memberActionWords.notNow('nobodyLeads')).toMatchInlineSnapshot(`"Not now: no node leads now."`);
});
