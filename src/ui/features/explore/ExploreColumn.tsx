// Renders Explore's text column: the heading, the cards to continue and to play with, and the display settings.

import { Columns2, Plus, SquareTerminal } from 'lucide-react';
import { useState } from 'react';
import { useStore } from 'zustand';
import type { ThemeChoice } from '../../../session/contract/pageState.ts';
import { Button } from '../../components/Button.tsx';
import { LazyBoundary, lazyComponent } from '../../components/lazyComponent.tsx';
import { Menu } from '../../components/Menu.tsx';
import { navigateToLab } from '../../state/lab/openLab.ts';
import { useLazyDialogWords } from '../../state/language.tsx';
import { setLayoutPreferences, textSizes, useLayoutState, useMediaQuery } from '../../state/layoutStore.ts';
import { useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { previewStore } from '../../state/runPreview.ts';
import { openDialog } from '../../state/uiStore.ts';
import { Card, CardGroup } from './Cards.tsx';
import styles from './ExploreColumn.module.css';

const ContinueCards = lazyComponent(async () => (await import('./ContinueCards.tsx')).ContinueCards);

/** Renders the text column. A phone has none, and shows `head` above the sections and `rest` below them. */
export function ExploreColumn({ only }: { only?: 'head' | 'rest' }) {
  const [hasContinueFailed, setContinueFailed] = useState(false);
  return (
    <div className={styles.column} data-only={only}>
      {only !== 'rest' && <Heading />}
      {/* Play waits for Continue above it, so that it doesn't move from under the pointer. */}
      <LazyBoundary key={String(hasContinueFailed)} onError={() => setContinueFailed(true)}>
        {only !== 'rest' && !hasContinueFailed && <ContinueCards />}
        {only !== 'head' && <PlayCards />}
      </LazyBoundary>
      {only !== 'head' && <DisplaySettings />}
    </div>
  );
}

function Heading() {
  const words = useLazyDialogWords().explore;
  const hasEvents = useClusterState(({ frame }) => frame.eventCount > 0);
  const isTrial = useStore(previewStore, ({ owner }) => owner === 'experiment');
  return (
    <header>
      <h2 className={styles.title}>{words.title}</h2>
      <p className={styles.detail}>{hasEvents && !isTrial ? words.paused : words.invitation}</p>
    </header>
  );
}

function PlayCards() {
  const words = useLazyDialogWords().explore.play;
  const page = usePage();
  return (
    <CardGroup title={words.title}>
      <Card Icon={Plus} {...words.newRun} onClick={() => openDialog('newRun')} />
      <Card Icon={SquareTerminal} {...words.lab} onClick={() => void navigateToLab(page)} />
      <Card Icon={Columns2} {...words.compare} onClick={() => openDialog('compare')} />
    </CardGroup>
  );
}

const themes: readonly ThemeChoice[] = ['system', 'light', 'dark'];

/** Renders the menus for the theme and the text size. */
function DisplaySettings() {
  const words = useLazyDialogWords().explore;
  const page = usePage();
  const theme = usePageState((state) => state.theme);
  const isForced = useMediaQuery('(forced-colors: active)');
  const textSize = useLayoutState((state) => state.textSize);
  return (
    <div className={styles.settings}>
      <Menu
        label={words.theme.label}
        align="start"
        trigger={<Button look="quiet">{words.theme.label}</Button>}
        entries={themes.map((choice) => ({
          label: words.theme.choices[choice],
          checked: choice === (isForced ? 'system' : theme),
          disabledReason: isForced && choice !== 'system' ? words.theme.forced : null,
          run: () => page.setTheme(choice),
        }))}
      />
      <Menu
        label={words.textSize.label}
        align="start"
        trigger={<Button look="quiet">{words.textSize.label}</Button>}
        entries={textSizes.map((choice) => ({
          label: words.textSize.choices[choice],
          checked: choice === textSize,
          run: () => setLayoutPreferences({ textSize: choice }),
        }))}
      />
    </div>
  );
}
