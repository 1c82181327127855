// Renders the sections of Explore: all six as an overview, or one expanded to its full list.

import { ChevronLeft, ChevronRight, Search } from 'lucide-react';
import type { ComponentProps, ReactNode } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../components/Button.tsx';
import { LazyBoundary, lazyComponent } from '../../components/lazyComponent.tsx';
import { useLazyDialogWords } from '../../state/language.tsx';
import { showOverlayPage } from '../../state/mode.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { openDialog } from '../../state/uiStore.ts';
import { type EntryContext, type EntryId, exploreDialogStore, openExploreEntry, type SectionId, sections } from './entries.ts';
import { Illustration } from './Illustration.tsx';
import styles from './ExploreSections.module.css';

const EntryNote = lazyComponent(async () => (await import('./EntryNote.tsx')).EntryNote);
const QuestionsMenu = lazyComponent(async () => (await import('./QuestionsMenu.tsx')).QuestionsMenu);
const PasteLogsDialog = lazyComponent(async () => (await import('./PasteLogsDialog.tsx')).PasteLogsDialog);
const FollowLogsDialog = lazyComponent(async () => (await import('./FollowLogsDialog.tsx')).FollowLogsDialog);
const MitLabDialog = lazyComponent(async () => (await import('./MitLabDialog.tsx')).MitLabDialog);
const IfLogsWereOpened = lazyComponent(async () => (await import('./IfLogsWereOpened.tsx')).IfLogsWereOpened);

interface OverviewProps {
  /** Opens files that the user picks, or the given ones. */
  readonly files: { readonly open: () => void; readonly openFiles: (files: readonly File[]) => void };
  /** What a phone shows above and below the sections, in place of the text column. */
  readonly above?: ReactNode;
  readonly below?: ReactNode;
}

export function ExploreOverview({ files, above, below }: OverviewProps) {
  const words = useLazyDialogWords().explore;
  const dialog = useStore(exploreDialogStore);
  const closeDialog = (): void => exploreDialogStore.setState(null);
  const context = { page: usePage(), chooseFiles: files.open };
  return (
    <div className={styles.overview} data-overview>
      {above}
      <div className={styles.sections}>
        {(Object.keys(sections) as SectionId[]).map((id) => (
          <section key={id} className={styles.section} aria-label={words.sections[id].title}>
            <SectionHeading id={id} as="h3" />
            <Illustration of={id} />
            <div>
              {sections[id].entries.map((entry) => (
                <Entry key={entry} id={entry} context={context} />
              ))}
            </div>
          </section>
        ))}
      </div>
      {below}
      <LazyBoundary key={dialog} onError={closeDialog}>
        {dialog === 'pasteLogs' && <PasteLogsDialog onOpen={files.openFiles} onClose={closeDialog} />}
        {dialog === 'followLogs' && <FollowLogsDialog onClose={closeDialog} />}
        {dialog === 'mitLab' && <MitLabDialog onChooseFiles={files.open} onClose={closeDialog} />}
      </LazyBoundary>
    </div>
  );
}

function SectionHeading({ id, as: Heading }: { id: SectionId; as: 'h2' | 'h3' }) {
  const { title, detail } = useLazyDialogWords().explore.sections[id];
  const { Icon } = sections[id];
  return (
    <>
      <Heading className={styles.title}>
        <Icon size={20} aria-hidden />
        {title}
      </Heading>
      <p className={styles.detail}>{detail}</p>
    </>
  );
}

function Entry({ id, context }: { id: EntryId; context: EntryContext }) {
  const label = useLazyDialogWords().explore.entries[id];
  if (id === 'questions') {
    const row = <EntryRow entry={id} />;
    return (
      <LazyBoundary fallback={<EntryRow entry={id} disabled />}>
        <QuestionsMenu label={label} trigger={row} />
      </LazyBoundary>
    );
  }
  const row = <EntryRow entry={id} onClick={() => openExploreEntry(id, context)} />;
  if (id !== 'openedLogs') return row;
  return (
    <LazyBoundary>
      <IfLogsWereOpened>{row}</IfLogsWereOpened>
    </LazyBoundary>
  );
}

function EntryRow({ entry, ...rest }: { entry: EntryId } & ComponentProps<'button'>) {
  const words = useLazyDialogWords().explore.entries;
  return (
    <button type="button" {...rest} className={styles.entry}>
      {words[entry]}{' '}
      <small>
        <LazyBoundary>
          <EntryNote id={entry} />
        </LazyBoundary>
      </small>
      <ChevronRight size={15} aria-hidden />
    </button>
  );
}

/** Opens the command palette. A phone's top bar has no room for it. */
export function FindButton() {
  const words = useLazyDialogWords().find;
  return (
    <button type="button" className={styles.find} aria-haspopup="dialog" onClick={() => openDialog('palette')}>
      <Search size={16} aria-hidden />
      {words.title}
    </button>
  );
}

/** Renders the heading of an expanded section, and its full list below it. */
export function ExpandedSection({ id, children }: { id: SectionId; children: ReactNode }) {
  const words = useLazyDialogWords().explore;
  return (
    <div className={styles.expanded} data-expanded={id}>
      <div className={styles.head}>
        <SectionHeading id={id} as="h2" />
        <Button icon={<ChevronLeft size={15} aria-hidden />} onClick={() => showOverlayPage('explore')}>
          {words.overview}
        </Button>
      </div>
      {children}
    </div>
  );
}
