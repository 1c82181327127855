/** DOM tests of the boundaries around lazily loaded parts. */
import { screen } from '@testing-library/dom';
import { useState } from 'react';
import { expect, it, vi } from 'vitest';
import { CHUNK_ERROR_NAME } from '../../base/downloadError.ts';
import { fatalErrorWords } from '../../i18n/en/failure.ts';
import { ErrorBoundary, ErrorPanel } from '../../ui/app/ErrorBoundary.tsx';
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

it('a panel that failed to download loads when it is opened again', async () => {
  const load = vi.fn(() => Promise.resolve(() => <p>Loaded</p>));
  const Panel = lazyComponent(load.mockRejectedValueOnce(Object.assign(new Error('offline'), { name: CHUNK_ERROR_NAME })));
  const tab = await openViewTab();
  const open = (attempt: number) =>
    tab.show(
      <ErrorBoundary key={attempt} part="The panel">
        <Panel />
      </ErrorBoundary>,
    );
  vi.mocked(console.error).mockImplementationOnce(() => undefined);
  await open(1);
  expect(screen.getByRole('alert').textContent).toContain('The panel failed.');
  await open(2);
  expect(screen.queryByText('Loaded')).not.toBeNull();
});

it('an error panel opens its details if the browser refuses to copy them', async () => {
  await (await openViewTab()).show(<ErrorPanel what="It failed" sentence="Why." details="cosmic ray" words={fatalErrorWords} />);
  const details = screen.getByText('cosmic ray').closest('details');
  expect(details?.open).toBe(false);
  // oxlint-disable-next-line no-restricted-properties -- the test makes the browser refuse to copy
  vi.spyOn(navigator.clipboard, 'writeText').mockRejectedValueOnce(new Error('denied'));
  screen.getByRole('button', { name: 'Copy details' }).click();
  await settle();
  expect(details?.open).toBe(true);
  expect(screen.queryByRole('button', { name: 'Details copied' })).toBeNull();
});
