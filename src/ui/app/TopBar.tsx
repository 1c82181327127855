// The top bar of the full layout and the header of the phone layout. Both show the run's title, the cluster's status and the main menus.

import { ALargeSmall, CircleHelp, Contrast, Download, Ellipsis, Search } from 'lucide-react';
import type { ReactNode } from 'react';
import type { ThemeChoice } from '../../session/contract/pageState.ts';
import {
  nodesAtHighestCommit,
  highestCommittedIndex,
  isLeaderBlocked,
  currentLeaders,
  displayedClusterTerm,
} from '../../session/facts/clusterFacts.ts';
import { Button, Kbd } from '../components/Button.tsx';
import { IconButton, IconMenu } from '../components/Controls.tsx';
import { GlossaryWord } from '../components/GlossaryText.tsx';
import { Menu } from '../components/Menu.tsx';
import type { MenuEntry } from '../components/menuEntry.ts';
import { TermNumber } from '../components/InlineMarks.tsx';
import { termColors } from '../components/termColors.ts';
import { InvariantsStatusBadge } from '../features/invariants/InvariantsStatusBadge.tsx';
import type { OverlayPageName } from '../state/address/historyEntry.ts';
import { useWords } from '../state/language.tsx';
import { useClusterState, usePage, usePageState } from '../state/PageProvider.tsx';
import { setLayoutPreferences, textSizes, useLayoutState } from '../state/layoutStore.ts';
import { showOverlayPage } from '../state/mode.ts';
import { openDialog, showTab } from '../state/uiStore.ts';
import { LazyEnabledBugsChip, FullLayoutSwitch, Logo } from './TopBarParts.tsx';
import { type PhonePanel, phonePanelLabels } from './phonePanels.ts';
import { useActionMenu } from './useActionMenu.ts';
import styles from './TopBar.module.css';

const themes: readonly ThemeChoice[] = ['system', 'light', 'dark'];

/** Lets the user choose the light, dark or system theme. */
function ThemeMenu() {
  const { theme: words } = useWords().app;
  const page = usePage();
  const theme = usePageState((state) => state.theme);
  return (
    <IconMenu
      label={words.label}
      icon={<Contrast size={16} />}
      entries={themes.map((choice) => ({
        label: words.choices[choice],
        checked: choice === theme,
        run: () => page.setTheme(choice),
      }))}
    />
  );
}

/** Shows the current leader, term and commit index. */
export function ClusterStatusSummary({ short = false }: { short?: boolean }) {
  const { facts: words } = useWords().app;
  const term = useClusterState(({ frame }) => displayedClusterTerm(frame));
  const leaders = useClusterState(({ frame }) => currentLeaders(frame).map(({ id }) => id), 'shallow');
  const hindered = useClusterState(({ frame }) => isLeaderBlocked(frame));
  const leader = leaders.length === 0 ? words.nobody : leaders.join(', ');
  const commitIndex = useClusterState((state) => highestCommittedIndex(state.frame));
  // With a bug enabled, the commit index may only be what this node believes to be committed.
  const believer = useClusterState((state) => nodesAtHighestCommit(state.frame)?.[0] ?? null);
  return (
    <dl className={styles.facts} aria-label={words.label}>
      <div>
        <dt>
          <GlossaryWord entry="leader" currentValue={leader}>
            {words.leader}
          </GlossaryWord>
        </dt>
        {leaders.length === 0 ? (
          <dd className={styles.none}>{leader}</dd>
        ) : (
          <dd style={{ color: termColors(term).ink }}>
            {leader}
            {hindered && <span className={styles.hindered}>, {words.hindered}</span>}
          </dd>
        )}
      </div>
      <div>
        <dt>
          <GlossaryWord entry="term" currentValue={String(term)}>
            {words.term}
          </GlossaryWord>
        </dt>
        <dd>
          <TermNumber term={term} />
        </dd>
      </div>
      <div>
        <dt>
          <GlossaryWord entry="commitIndex" currentValue={String(commitIndex)}>
            {short ? words.commitIndexShort : words.commitIndex(believer)}
          </GlossaryWord>
        </dt>
        <dd>{commitIndex}</dd>
      </div>
    </dl>
  );
}

function RunButtons({ compact }: { compact: boolean }) {
  const { bar: words } = useWords().app;
  const menu = useActionMenu('wide');
  const all = [...menu('runs'), ...menu('export')];
  if (compact) {
    return (
      <Menu
        label={words.run}
        trigger={
          <Button look="quiet" data-anchor="newRun">
            {words.run}
          </Button>
        }
        entries={[...menu('runs'), 'separator', ...menu('export')]}
      />
    );
  }
  return (
    <>
      {all.map(({ action, run }) => {
        if (action.icon === undefined) return null;
        const { Icon, px, alone } = action.icon;
        const { label, title } = words.buttons[action.id];
        return (
          <Button key={action.id} data-anchor={action.id} look="quiet" icon={<Icon size={px} />} title={title} onClick={run}>
            {alone === true ? <span className={styles.word}>{label}</span> : label}
          </Button>
        );
      })}
      <Menu
        label={words.export}
        trigger={
          <Button look="quiet" icon={<Download size={15} />}>
            <span className={styles.word}>{words.export}</span>
          </Button>
        }
        entries={all.filter(({ action }) => action.icon === undefined)}
      />
    </>
  );
}

/**
 * Renders the 44 px top bar: product name, run title, cluster status, the badge for Raft's safety properties, and actions. Above
 * a page that is shown in place of the run (`over`), a Back button replaces the run's details, and `children` can replace the
 * page's title.
 */
export function TopBar({
  compact,
  over = null,
  chip,
  children,
}: {
  compact: boolean;
  over?: OverlayPageName | null;
  chip?: ReactNode;
  children?: ReactNode;
}) {
  const words = useWords();
  const { name, bar } = words.app;
  const run = useClusterState((state) => state.title);
  const title = over === null ? run : words.app.over[over];
  // In a comparison, each cluster shows its own status below the bar.
  const alone = usePageState((state) => state.second === null) && over === null;
  return (
    <header className={styles.bar} data-code={chip !== undefined || undefined}>
      <Logo />
      <h1 className={styles.name}>{name}</h1>
      {children ??
        (title !== null && (
          <p className={`${styles.title} clip`} title={title}>
            {title}
          </p>
        ))}
      {over === null && <LazyEnabledBugsChip />}
      {chip}
      <div className={styles.space} />
      {alone && <ClusterStatusSummary />}
      {alone && <InvariantsStatusBadge />}
      {over !== null && (
        <Button onClick={() => showOverlayPage(null)}>
          {words.app.bar.back} <Kbd>Esc</Kbd>
        </Button>
      )}
      <nav className={styles.actions} aria-label={bar.label}>
        <RunButtons compact={compact} />
        <IconButton data-anchor="palette" label={words.calm.find} shortcut="Ctrl+K" onClick={() => openDialog('palette')}>
          <Search size={15} />
        </IconButton>
        <TextSizeMenu />
        <ThemeMenu />
        <IconButton label={bar.help} shortcut="?" onClick={() => openDialog('help')}>
          <CircleHelp size={16} />
        </IconButton>
        {alone && chip === undefined && <FullLayoutSwitch />}
      </nav>
    </header>
  );
}

/** Lets the user enlarge the text, for example for a projector. */
function TextSizeMenu() {
  const { textSize: words } = useWords().app;
  const size = useLayoutState((state) => state.textSize);
  return (
    <IconMenu
      label={words.label}
      icon={<ALargeSmall size={17} />}
      entries={textSizes.map((choice) => ({
        label: words.choices[choice],
        checked: choice === size,
        run: () => setLayoutPreferences({ textSize: choice }),
      }))}
    />
  );
}

/** Renders the phone's overflow menu. `own` holds the entries specific to the open lesson or narrated run, which come first. */
export function MobileMoreMenu({ tabs = [], own = [] }: { tabs?: readonly PhonePanel[]; own?: readonly MenuEntry[] }) {
  const page = usePage();
  const theme = usePageState((state) => state.theme);
  const comparing = usePageState((state) => state.second !== null);
  const textSize = useLayoutState((state) => state.textSize);
  const menu = useActionMenu('phone');
  const all = useWords();
  const { app: words } = all;
  return (
    <IconMenu
      label={words.bar.more}
      icon={<Ellipsis size={18} />}
      entries={[
        ...own,
        ...(own.length > 0 ? ['separator' as const] : []),
        ...menu('runs').filter(({ action }) => comparing || action.id !== 'endComparison'),
        ...menu('export'),
        ...(tabs.length > 0 ? ['separator' as const] : []),
        ...tabs
          .filter(({ phone }) => phone.inMenu)
          .map((panel) => ({ label: phonePanelLabels(panel, all).label, run: () => showTab('phone', panel.id) })),
        'separator',
        ...menu('cluster'),
        'separator',
        ...menu('page'),
        ...themes.map((choice) => ({
          label: words.theme.named[choice],
          checked: theme === choice,
          run: () => page.setTheme(choice),
        })),
        ...textSizes.map((choice) => ({
          label: words.textSize.named[choice],
          checked: textSize === choice,
          run: () => setLayoutPreferences({ textSize: choice }),
        })),
      ]}
    />
  );
}

/**
 * Renders the header on phones: a 48 px row with the name and a badge for the state of the invariants, and a 27 px row with the
 * cluster's status.
 */
export function MobileHeader({ tabs, chip }: { tabs: readonly PhonePanel[]; chip?: ReactNode }) {
  const { name } = useWords().app;
  const title = useClusterState((state) => state.title);
  // There isn't space for both the title and the bug chip, and the chip matters more.
  const buggy = useClusterState((state) => state.setup.cluster.bugs.length > 0);
  return (
    <header className={styles.header}>
      <div className={styles.headerBar}>
        <h1 className={styles.headerName}>{name}</h1>
        <InvariantsStatusBadge short />
        <MobileMoreMenu tabs={tabs} />
      </div>
      <div className={styles.headerFacts}>
        <ClusterStatusSummary short />
        <LazyEnabledBugsChip />
        {chip}
        {title !== null && !buggy && chip === undefined && (
          <p className={`${styles.headerTitle} clip`} title={title}>
            {title}
          </p>
        )}
      </div>
    </header>
  );
}
