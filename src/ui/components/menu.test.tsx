import { renderToString } from 'react-dom/server';
import { expect, test, vi } from 'vitest';
import { MenuImpl } from './OverlayParts.tsx';

test('a closed menu doesn’t compute its entries', () => {
  const useEntries = vi.fn(() => []);
  expect(
    renderToString(<MenuImpl label="Cuts" trigger={<button type="button">Partition</button>} entries={useEntries} defaultOpen={false} />),
  ).toContain('Partition');
  expect(useEntries).not.toHaveBeenCalled();
});
