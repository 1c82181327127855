// Lists the sections of Explore and their entries, and says what each entry opens.

import { Code, FileText, FlaskConical, FolderOpen, GraduationCap, type LucideIcon, Presentation } from 'lucide-react';
import { createStore } from 'zustand/vanilla';
import type { LazyDialogWords } from '../../../i18n/catalogue.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { runAsPendingOperation } from '../../../session/page/busy.ts';
import { screenStore, showOverlayPage } from '../../state/mode.ts';
import { showPagePart } from '../../state/pageParts.ts';
import { isFreePlay, returnToFreePlay } from '../../state/runPreview.ts';
import { showPanel } from '../../state/uiStore.ts';
import { navigateToEditor, navigateToRecorder } from '../../state/lazyModes.ts';
import { cancelNavigation, navigate, navigateAfter, revealOpenedRun } from '../../state/navigation.ts';

export type SectionId = keyof LazyDialogWords['explore']['sections'];
export type EntryId = keyof LazyDialogWords['explore']['entries'];

export const sections: Readonly<Record<SectionId, { readonly Icon: LucideIcon; readonly entries: readonly EntryId[] }>> = {
  course: { Icon: GraduationCap, entries: ['lessons', 'challenges', 'findTheBug', 'rules'] },
  write: { Icon: Code, entries: ['oneRule', 'parts', 'editor', 'mitLab'] },
  teach: { Icon: Presentation, entries: ['lectures', 'setHomework', 'checkHomework', 'documents'] },
  library: { Icon: FolderOpen, entries: ['stories', 'comparisons', 'knownBugs', 'scenarioFile'] },
  numbers: { Icon: FlaskConical, entries: ['electionTimeout', 'questions', 'fuzz', 'record'] },
  foreign: { Icon: FileText, entries: ['openedLogs', 'logFiles', 'pasteLogs', 'followLogs', 'exampleLogs'] },
};

export interface EntryContext {
  readonly page: PageController;
  readonly chooseFiles: () => void;
}

type ExploreDialog = 'pasteLogs' | 'followLogs' | 'mitLab';

/** The dialog that is open over Explore, if any. */
export const exploreDialogStore = createStore<ExploreDialog | null>(() => null);
screenStore.subscribe(() => exploreDialogStore.setState(null));

function showDialog(dialog: ExploreDialog): void {
  showOverlayPage('explore');
  exploreDialogStore.setState(dialog);
}

/** What each entry does. *All questions* opens a menu instead. */
const entryActions: Readonly<Record<Exclude<EntryId, 'questions'>, (context: EntryContext) => unknown>> = {
  lessons: () => showOverlayPage('course'),
  challenges: () => showPagePart('course', 'challenges'),
  findTheBug: () => showPagePart('course', 'bugs'),
  rules: (context) => showPanelInFreePlay(context, 'figure2'),
  oneRule: () => showPagePart('write', 'rules'),
  parts: () => showOverlayPage('write'),
  editor: ({ page }) => navigateToEditor(page),
  mitLab: () => showDialog('mitLab'),
  lectures: () => showOverlayPage('teach'),
  setHomework: () => showOverlayPage('homework'),
  checkHomework: () => showPagePart('homework', 'answers'),
  documents: () => showPagePart('teach', 'documents'),
  stories: () => showOverlayPage('library'),
  comparisons: () => showPagePart('library', 'comparisons'),
  knownBugs: () => showPagePart('library', 'knownBugs'),
  record: ({ page }) => navigateToRecorder(page),
  scenarioFile: ({ chooseFiles }) => chooseFiles(),
  electionTimeout: ({ page }) => openExperiment(page, 'election-timeout'),
  fuzz: (context) => showPanelInFreePlay(context, 'hunt'),
  logFiles: ({ chooseFiles }) => chooseFiles(),
  pasteLogs: () => showDialog('pasteLogs'),
  followLogs: () => showDialog('followLogs'),
  exampleLogs: ({ page }) => navigateAfter(page, import('./exampleLogs.ts'), ({ openExampleLogs }) => openExampleLogs()),
  openedLogs: ({ page }) =>
    navigateAfter(page, import('../../state/importedLogs/importLogFiles.ts'), async ({ restoreImportedLogs }) => {
      if (await restoreImportedLogs(page)) showOverlayPage('foreign');
    }),
};

export function openExploreEntry(id: keyof typeof entryActions, context: EntryContext): void {
  cancelNavigation();
  void runAsPendingOperation(context.page.store, () => Promise.resolve(entryActions[id](context)));
}

export async function openExperiment(page: PageController, id: string): Promise<void> {
  await navigateAfter(page, import('../../state/experiments/experimentStore.ts'), ({ openBuiltInExperiment }) => openBuiltInExperiment(id));
}

/** Shows a tab of the side panel. Other modes may lack the tab, so from them it returns to free play. */
async function showPanelInFreePlay({ page }: EntryContext, panel: string): Promise<void> {
  await navigate(page, async () => {
    if (!isFreePlay(page)) await returnToFreePlay(page);
    revealOpenedRun();
    showPanel(panel);
  });
}
