import { expect, it } from 'vitest';
import { membershipActionWords } from './membershipActionWords.ts';

it('labels leadership transfer targets, and says why an action is unavailable', () => {
  const { handOverTo } = membershipActionWords;
  expect([handOverTo('S2', 0, false), handOverTo('S2', 3, false)]).toEqual(['To S2', 'To S2, 3 behind']);
  expect(handOverTo('S2', 3, true)).toBe('To S2, which is down');
  expect(membershipActionWords.notNow('nobodyLeads')).toMatchInlineSnapshot(`"Not now: no node leads now."`);
});
