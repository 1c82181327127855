/** Tests reloading when the site is slow to answer. The browser tests cover a site that answers or refuses at once. */
import { afterEach, expect, it, vi } from 'vitest';
import { reloadIfSiteAnswers } from './reload.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it('gives up on a stalled request, and doesn’t reload when its answer arrives later', async () => {
  vi.useFakeTimers();
  const reload = vi.fn<() => void>();
  const icon: { onload?: () => void } = {};
  vi.stubGlobal('location', { reload });
  vi.stubGlobal('Image', function Image() {
    return icon;
  });
  const onResult = vi.fn<(hasReloaded: boolean) => void>();
  void reloadIfSiteAnswers().then(onResult);
  await vi.runAllTimersAsync();
  expect(onResult).toHaveBeenCalledWith(false);
  icon.onload?.();
  await vi.runAllTimersAsync();
  expect(reload).not.toHaveBeenCalled();
});
