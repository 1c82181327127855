import { expect, it } from 'vitest';
import { memberActions } from './actionWords.ts';

it('says to whom one can hand over, and why not', () => {
  expect([memberActions.handOverTo('S2', 0), memberActions.handOverTo('S2', 3)]).toEqual(['To S2', 'To S2, 3 behind']);
  expect(memberActions.notNow('nobodyLeads')).toBe('Not now: no node leads now.');
});
