import { type ComponentType, Suspense, useEffect } from 'react';
import { lazyPart } from '../components/lazyPart.ts';
import { Caption } from '../features/stage/Caption.tsx';
import { Stage } from '../features/stage/Stage.tsx';
import { usePage } from '../state/PageProvider.tsx';
import { type DialogName, openDialog, useUi } from '../state/uiStore.ts';

// Dialogs are loaded when first opened: the first load stays small.
const dialogs: Record<DialogName, ComponentType<{ onClose: () => void }>> = {
  newRun: lazyPart(async () => (await import('../features/run/NewRun.tsx')).NewRun),
  changeRun: lazyPart(async () => (await import('../features/run/NewRun.tsx')).ChangeRun),
  partition: lazyPart(async () => (await import('../features/faults/PartitionDialog.tsx')).PartitionDialog),
  compare: lazyPart(async () => (await import('../features/compare/CompareDialog.tsx')).CompareDialog),
  members: lazyPart(async () => (await import('../features/members/MembersDialog.tsx')).MembersDialog),
  client: lazyPart(async () => (await import('../features/clients/AddClientDialog.tsx')).AddClientDialog),
  share: lazyPart(async () => (await import('./ShareView.tsx')).shareWith({ Headline: Caption, Stage })),
  reading: lazyPart(async () => (await import('../features/foreign/ReadingDialog.tsx')).ReadingDialog),
  marks: lazyPart(async () => (await import('../features/stage/MarkNames.tsx')).MarkNames),
  help: lazyPart(async () => (await import('./HelpDialog.tsx')).HelpDialog),
  network: lazyPart(async () => (await import('./FoundWindows.tsx')).NetworkWindow),
  properties: lazyPart(async () => (await import('./FoundWindows.tsx')).PropertiesWindow),
  palette: lazyPart(async () => (await import('./CommandPalette.tsx')).CommandPalette),
};

/** They ask about the present: while somebody thinks, it stays. */
const aboutNow: readonly (DialogName | null)[] = ['partition', 'members', 'share', 'marks'];

/** The one open dialog, if any. */
export function Dialogs() {
  const name = useUi((state) => state.dialog);
  const page = usePage();
  useEffect(() => {
    if (!aboutNow.includes(name) || !page.store.getState().playing) return;
    page.pause();
    return () => page.play();
  }, [page, name]);
  if (name === null) return null;
  const Open = dialogs[name];
  return (
    <Suspense fallback={null}>
      <Open onClose={() => openDialog(null)} />
    </Suspense>
  );
}
