/** DOM tests of the menu that a button opens. */
import { screen } from '@testing-library/dom';
import { expect, test, vi } from 'vitest';
import { MenuImpl } from '../../ui/components/OverlayParts.tsx';
import { openViewTab } from './support/singleView.tsx';
import { click } from './support/input.ts';

test('a closed menu doesn’t compute its entries', async () => {
  const { show } = await openViewTab();
  const useEntries = vi.fn(() => []);
  await show(<MenuImpl label="Cuts" trigger={<button type="button">Partition</button>} entries={useEntries} defaultOpen={false} />);
  expect(screen.getByRole('button').textContent).toBe('Partition');
  expect(useEntries).not.toHaveBeenCalled();
  await click('Partition');
  expect(useEntries).toHaveBeenCalled();
});
