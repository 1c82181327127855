import { expect, it } from 'vitest';
import { layoutStage } from '../ring.ts';
import { isRoleCrowdedOut, NODE_NAME_FONT } from './nodeLabels.ts';
import { estimateTextWidth } from './textWidth.ts';

const roleWidth = (role: string): number => estimateTextWidth(role, { size: 12, strong: true });

it.each([250, 340])('leaves room for the role beside a long name, on a phone’s stage that is %i px high', (height) => {
  for (const { id, label } of layoutStage(390, height, ['n1', 'n2', 'n3 (f774)', 'n3 (65aa)']).nodes)
    expect(label.room - estimateTextWidth(id, NODE_NAME_FONT) - 6, id).toBeGreaterThanOrEqual(roleWidth('pre-candidate'));
});

it('moves a role below the name only if the name is why it doesn’t fit', () => {
  expect(isRoleCrowdedOut(roleWidth('follower'), 42)).toBe(true);
  expect(isRoleCrowdedOut(roleWidth('down'), 42)).toBe(false);
  expect(isRoleCrowdedOut(roleWidth('frozen candidate, leaving'), 87)).toBe(false);
});
