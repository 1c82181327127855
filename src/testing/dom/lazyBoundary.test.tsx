/** DOM tests of the boundary around lazily loaded parts. */
import { screen } from '@testing-library/dom';
import { useState } from 'react';
import { expect, it, vi } from 'vitest';
import { CHUNK_ERROR_NAME } from '../../base/downloadError.ts';
import { LazyBoundary, lazyComponent } from '../../ui/components/lazyComponent.tsx';
import { settle } from './support/page.tsx';
import { openViewTab } from './support/singleView.tsx';

it.each([
  ['to download', Object.assign(new Error('offline'), { name: CHUNK_ERROR_NAME })],
  ['with another error', new Error('cosmic ray')],
])('a dialog that fails %s is closed and reported once, and loads at the next attempt', async (_how, error) => {
  const reportError = vi.fn<(error: unknown) => void>();
  vi.stubGlobal('reportError', reportError);
  const load = vi.fn(() => Promise.resolve(() => <p>Loaded</p>)).mockRejectedValueOnce(error);
  const Dialog = lazyComponent(load);
  function Opener() {
    const [isOpen, setOpen] = useState(false);
    if (!isOpen) return <button onClick={() => setOpen(true)}>Open</button>;
    return (
      <LazyBoundary onError={() => setOpen(false)}>
        <Dialog />
      </LazyBoundary>
    );
  }
  await (await openViewTab()).show(<Opener />);
  // React logs the error that the boundary catches.
  vi.mocked(console.error).mockImplementationOnce(() => undefined);
  screen.getByRole('button', { name: 'Open' }).click();
  await settle();
  expect(reportError.mock.calls).toEqual([[error]]);
  expect(load).toHaveBeenCalledOnce();

  screen.getByRole('button', { name: 'Open' }).click();
  await settle();
  expect(screen.queryByText('Loaded')).not.toBeNull();
});
