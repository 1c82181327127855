// The left side of the top bar: what is open, the progress through it, and the buttons that act on the run.

import { CircleDot, Ellipsis, Plus, Share, Square, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { isLessonRun } from '../../../session/facts/story/storyMoments.ts';
import { Button } from '../../components/Button.tsx';
import { IconMenu } from '../../components/Controls.tsx';
import { LazyBoundary, lazyComponent } from '../../components/lazyComponent.tsx';
import { Menu } from '../../components/Menu.tsx';
import type { MenuAction, MenuEntry } from '../../components/menuEntry.ts';
import { useAllWords } from '../../state/language.tsx';
import { useLayoutState } from '../../state/layoutStore.ts';
import { useClusterState } from '../../state/PageProvider.tsx';
import { openDialog } from '../../state/uiStore.ts';
import { useActionMenu } from '../useActionMenu.ts';
import styles from './OpenRunTitle.module.css';
import { bugsOfNodes } from '../../../trace/nodeOverrides.ts';

export interface StepProgress {
  /** The current step, from 0. It is -1 before the first step, and equal to `of` after the last. */
  readonly at: number;
  readonly of: number;
  /** The menu that jumps to each chapter or part. */
  readonly menu?: { readonly label: string; readonly entries: readonly MenuEntry[] };
}

interface OpenRunTitleProps {
  /** The label before the name, such as `Lesson 3` or `Story`. */
  readonly kind?: string;
  readonly name: string | null;
  readonly progress?: StepProgress | undefined;
  /** The mode's own entries, which come first in the *More* menu. Null leaves out the menu. */
  readonly more?: readonly MenuEntry[] | null;
  /** Adds *Leave*. A mode that can't be left has *New run* and *Share* in its place. */
  readonly onLeave?: () => void;
  /** Takes the place of *Record* while recording. */
  readonly stop?: MenuAction;
}

const EnabledBugsChip = lazyComponent(async () => (await import('../../features/zoo/EnabledBugsChip.tsx')).EnabledBugsChip);

export function OpenRunTitle({ kind, name, progress, more = [], onLeave, stop }: OpenRunTitleProps) {
  const { app, frame: words } = useAllWords();
  const phone = useLayoutState((state) => state.phone);
  const menu = useActionMenu();
  // A lesson may ask the user to find the bug.
  const showsBugs = useClusterState((state) => bugsOfNodes(state.setup.cluster, state.frame.nodes).length > 0 && !isLessonRun(state));
  const hasRunButtons = onLeave === undefined && !phone;
  // A phone has room for one menu, so the chapters join *More*.
  const hasOneMenu = phone && more !== null;
  const record = menu('run').find(({ action }) => action.id === 'record');
  const sections = [
    hasOneMenu ? (progress?.menu?.entries ?? []) : [],
    more ?? [],
    hasRunButtons ? [] : menu('run').filter(({ action }) => !(stop && action.id === 'record')),
    menu('export'),
    ...(phone ? [menu('faults'), menu('cluster'), menu('page')] : hasRunButtons ? [menu('cluster')] : []),
  ];
  return (
    <>
      {name !== null && <Name kind={kind} name={name} />}
      {progress !== undefined && <Progress {...(hasOneMenu ? { at: progress.at, of: progress.of } : progress)} />}
      {showsBugs && !(phone && name !== null) && (
        <LazyBoundary>
          <EnabledBugsChip />
        </LazyBoundary>
      )}
      {hasRunButtons && (
        <>
          <Button
            look="quiet"
            data-anchor="newRun"
            icon={<Plus size={15} />}
            title={words.newRunTitle}
            onClick={() => openDialog('newRun')}
          >
            {words.newRun}
          </Button>
          <Button
            look={stop ? 'plain' : 'quiet'}
            icon={stop ? <Square size={12} fill="currentColor" /> : <CircleDot size={15} />}
            title={stop?.label ?? words.recordTitle}
            onClick={({ detail }) => detail < 2 && (stop ?? record)?.run()}
          >
            <span className={styles.record}>{stop?.label ?? words.record}</span>
          </Button>
          <Button look="quiet" data-anchor="share" icon={<Share size={15} />} title={words.shareTitle} onClick={() => openDialog('share')}>
            {words.share}
          </Button>
        </>
      )}
      {more !== null && (
        <IconMenu
          label={app.bar.more}
          align="start"
          icon={<Ellipsis size={16} />}
          entries={sections
            .filter((section) => section.length > 0)
            .flatMap((section, i) => (i > 0 ? ['separator' as const, ...section] : section))}
        />
      )}
      {onLeave !== undefined && <LeaveButton onClick={onLeave} />}
    </>
  );
}

/** Renders the left side of the top bar for a page that isn't about the open run, and so has no buttons that act on it. */
export function PageTitle({ kind, name, onLeave, children }: { kind?: string; name: string; onLeave: () => void; children?: ReactNode }) {
  return (
    <>
      <Name kind={kind} name={name} />
      {children}
      <LeaveButton onClick={onLeave} />
    </>
  );
}

function Name({ kind, name }: { kind?: string | undefined; name: string }) {
  const phone = useLayoutState((state) => state.phone);
  return (
    <p className={`${styles.name} clip`} title={name}>
      {kind !== undefined && !phone && <span>{kind} </span>}
      <strong>{name}</strong>
    </p>
  );
}

function LeaveButton({ onClick }: { onClick: () => void }) {
  const { leave } = useAllWords().frame;
  const phone = useLayoutState((state) => state.phone);
  return (
    <Button look="quiet" className={styles.leave} icon={<X size={15} aria-hidden />} onClick={onClick}>
      <span className={phone ? 'spoken' : undefined}>{leave}</span>
    </Button>
  );
}

function Progress({ at, of, menu }: StepProgress) {
  const { frame: words } = useAllWords();
  if (menu === undefined && (at < 0 || of < 2)) return null;
  const steps = (
    <span className={styles.steps}>
      <span className={styles.ticks} aria-hidden>
        {Array.from({ length: of < 2 ? 0 : of }, (_, i) => (
          <i key={i} data-is={i < at ? 'done' : i === at ? 'now' : 'ahead'} />
        ))}
      </span>
      {at < 0 || of < 2 ? menu?.label : words.place(Math.min(at + 1, of), of)}
    </span>
  );
  if (menu === undefined) return steps;
  return (
    <Menu
      label={menu.label}
      align="start"
      entries={menu.entries}
      trigger={
        <Button look="quiet" className={styles.menu} title={menu.label}>
          {steps}
        </Button>
      }
    />
  );
}
