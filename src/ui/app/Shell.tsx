// The top-level component once the cluster has started. It picks the mode, and hosts dialogs and notices.

import { Activity, type ComponentType, useEffect } from 'react';
import { runAsPendingOperation } from '../../session/page/busy.ts';
import { LazyBoundary, lazyComponent, MountWhenIdle } from '../components/lazyComponent.tsx';
import { RetryingSuspense } from '../components/RetryingSuspense.tsx';
import { DropZone } from './DropZone.tsx';
import { Stage } from '../features/stage/Stage.tsx';
import { isOverlayPageName } from '../state/address/historyEntry.ts';
import { ignoreRestOfQuery } from '../state/keyboard.ts';
import { useWords } from '../state/language.tsx';
import { usePage } from '../state/PageProvider.tsx';
import { type RunMode, setPresenting, useMode, useRunMode } from '../state/mode.ts';
import { trackBookmarks } from '../state/storyNavigation.ts';
import { type DialogName, openDialog, uiStore, useUiState } from '../state/uiStore.ts';
import { useUncaughtErrors } from '../state/uncaughtErrors.ts';
import { LoadingMode } from './frame/LoadingMode.tsx';
import { FreePlay } from './freePlay/FreePlay.tsx';
import {
  startCurrentRunWatchers,
  startUpdateChecks,
  EngineFaultAlert,
  Handout,
  LoadingStrip,
  Notices,
  OverlayPage,
  preloadLazyComponents,
  Presenter,
  WorkProgressBar,
  ComparisonMode,
  EditorMode,
  GuidedMode,
  LabMode,
  RecorderMode,
} from './lazyParts.ts';
import { useKeyboardShortcuts } from './useKeyboardShortcuts.ts';

// Each dialog is loaded when it is first opened, to keep the initial bundle small.
const dialogs: Record<DialogName, ComponentType<{ onClose: () => void }>> = {
  newRun: lazyComponent(async () => (await import('../features/run/NewRunDialog.tsx')).NewRunDialog),
  changeRun: lazyComponent(async () => (await import('../features/run/NewRunDialog.tsx')).EditRunSettingsDialog),
  nodeSettings: lazyComponent(async () => (await import('../features/run/NodeSettingsDialog.tsx')).NodeSettingsDialog),
  partition: lazyComponent(async () => (await import('../features/faults/PartitionDialog.tsx')).PartitionDialog),
  compare: lazyComponent(async () => (await import('../features/compare/CompareDialog.tsx')).CompareDialog),
  members: lazyComponent(async () => (await import('../features/members/MembersDialog.tsx')).MembersDialog),
  client: lazyComponent(async () => (await import('../features/clients/AddClientDialog.tsx')).AddClientDialog),
  share: lazyComponent(async () => (await import('./ShareView.tsx')).createShareDialog(Stage)),
  clip: lazyComponent(async () => (await import('./ClipView.tsx')).ClipView),
  reading: lazyComponent(async () => (await import('../features/importedLogs/ImportDialog.tsx')).ImportDialog),
  marks: lazyComponent(async () => (await import('../features/stage/SymbolHelpOverlay.tsx')).SymbolHelpOverlay),
  help: lazyComponent(async () => (await import('./HelpDialog.tsx')).HelpDialog),
  network: lazyComponent(async () => (await import('./PaletteWindows.tsx')).NetworkSettingsWindow),
  properties: lazyComponent(async () => (await import('./PaletteWindows.tsx')).InvariantListPopover),
  palette: lazyComponent(async () => (await import('./CommandPalette.tsx')).CommandPalette),
};

/** These dialogs refer to the cluster's current state, so playback pauses while one is open. */
const pausingDialogs: readonly (DialogName | null)[] = ['partition', 'members', 'nodeSettings', 'share', 'clip', 'marks'];

const closeDialog = (): void => openDialog(null);

/** Stands in for a dialog that is loading. A click closes Find, as it would once loaded, so that an early Enter can't override the click. */
function LoadingDialog() {
  useEffect(() => {
    const closeFind = () => uiStore.getState().dialog === 'palette' && closeDialog();
    window.addEventListener('pointerdown', closeFind);
    return () => window.removeEventListener('pointerdown', closeFind);
  }, []);
  return (
    <LazyBoundary>
      <LoadingStrip onCancel={closeDialog} />
    </LazyBoundary>
  );
}

/** Renders the open dialog, if any. */
function Dialogs() {
  const name = useUiState((state) => state.dialog);
  const page = usePage();
  useEffect(() => {
    if (!pausingDialogs.includes(name) || !page.store.getState().playing) return;
    page.pause();
    return () => page.play();
  }, [page, name]);
  if (name === null) return null;
  const Open = dialogs[name];
  const onError = () => {
    closeDialog();
    if (name === 'palette') ignoreRestOfQuery();
  };
  return (
    <LazyBoundary key={name} fallback={<LoadingDialog />} onError={onError}>
      <Open onClose={closeDialog} />
    </LazyBoundary>
  );
}

/** Loads and starts everything that the first paint doesn't need. */
function DeferredParts() {
  const page = usePage();
  const words = useWords();
  // The page counts as busy meanwhile, so that caching the whole site for offline use comes afterwards.
  useEffect(() => void runAsPendingOperation(page.store, () => preloadLazyComponents(words)), [page, words]);
  useEffect(() => {
    startCurrentRunWatchers(page);
    startUpdateChecks(page);
  }, [page]);
  return (
    <>
      <RetryingSuspense>
        <Notices />
        <EngineFaultAlert />
      </RetryingSuspense>
      <LazyBoundary>
        <Handout />
        <WorkProgressBar />
      </LazyBoundary>
    </>
  );
}

const leavePresenter = (): void => setPresenting(false);

/** Stands in for the presenter while it loads. Escape leaves, as it does once loaded, and the presenter's other keys do nothing. */
function LoadingPresenter() {
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (uiStore.getState().dialog !== null || event.ctrlKey || event.metaKey || event.altKey) return;
      // Keep these keys from the page's shortcuts, where they have other meanings.
      if (/^(\w|Arrow\w+|Escape)$/.test(event.key)) event.preventDefault();
      if (event.key === 'Escape') leavePresenter();
    };
    window.addEventListener('keydown', onKey, { capture: true });
    return () => window.removeEventListener('keydown', onKey, { capture: true });
  }, []);
  return (
    <>
      <LoadingMode isLabelled={false} />
      <LazyBoundary>
        <LoadingStrip onCancel={leavePresenter} />
      </LazyBoundary>
    </>
  );
}

/** The component that fills the frame in each mode of the open run. */
const runModes: Readonly<Record<RunMode, ComponentType>> = {
  freePlay: FreePlay,
  story: GuidedMode,
  lesson: GuidedMode,
  task: GuidedMode,
  editor: EditorMode,
  comparison: ComparisonMode,
  lab: LabMode,
  recorder: RecorderMode,
};

/** Renders the page's mode, with dialogs and notices above it. */
export function Shell() {
  const page = usePage();
  const mode = useMode();
  const runMode = useRunMode();
  const Run = runModes[runMode];
  useKeyboardShortcuts();
  useUncaughtErrors();
  useEffect(() => trackBookmarks(page), [page]);
  return (
    <DropZone>
      <RetryingSuspense fallback={<LoadingMode />}>{isOverlayPageName(mode) && <OverlayPage shows={mode} />}</RetryingSuspense>
      {mode === 'room' && (
        <LazyBoundary fallback={<LoadingPresenter />} onError={leavePresenter}>
          <Presenter />
        </LazyBoundary>
      )}
      {/* Hide the run instead of unmounting it, to preserve typed text, open sections and scroll positions. */}
      <Activity mode={mode === runMode ? 'visible' : 'hidden'}>
        <RetryingSuspense fallback={<LoadingMode />}>
          <Run />
        </RetryingSuspense>
      </Activity>
      <MountWhenIdle>
        <DeferredParts />
      </MountWhenIdle>
      <Dialogs />
    </DropZone>
  );
}
