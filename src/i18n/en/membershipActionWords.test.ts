import { expect, it } from 'vitest';
import { membershipActionWords } from './membershipActionWords.ts';

it('labels leadership transfer targets, and says why an action is unavailable', () => {
  expect([membershipActionWords.handOverTo('S2', 0), membershipActionWords.handOverTo('S2', 3)]).toEqual(['To S2', 'To S2, 3 behind']);
  expect(membershipActionWords.notNow('nobodyLeads')).toMatchInlineSnapshot(`"Not now: no node leads now."`);
});
