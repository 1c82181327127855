import { afterEach, expect, it, vi } from 'vitest';
import { FakeBrowser } from '../../../session/page/fakeBrowser.testkit.ts';
import { createPlaygroundPage } from '../../../session/page/playgroundPage.ts';
import { navigate } from '../navigation.ts';
import { openDialog } from '../uiStore.ts';
import { importedLogsStore } from './importedLogsStore.ts';
import { importLogFiles } from './importLogFiles.ts';

afterEach(() => vi.unstubAllGlobals());

function closeDialog(): void {
  openDialog('reading');
  openDialog(null);
}

it.each([
  ['its dialog closes, as it does on Back', closeDialog],
  ['the user chooses something else', () => void navigate(createPlaygroundPage(new FakeBrowser()), () => Promise.resolve())],
])('an import stops when %s', async (_, act) => {
  const terminate = vi.fn<() => void>();
  vi.stubGlobal(
    'Worker',
    class {
      terminate = terminate;
      postMessage = () => undefined;
    },
  );
  await importLogFiles([new File(['2024-01-01 00:00:00.000000 I | raft: a1 became leader at term 5\n'], 'n1.log')]);
  expect(importedLogsStore.getState().importState?.state).toBe('reading');
  act();
  expect(terminate).toHaveBeenCalled();
  expect(importedLogsStore.getState().importState).toBeNull();
});
