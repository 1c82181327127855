/** Renders the sidebar that shows the text of a story (a narrated run) in the full layout. */
import { ChevronLeft, ChevronRight, Presentation } from 'lucide-react';
import { useStore } from 'zustand';
import { IconButton } from '../../components/Controls.tsx';
import { setPresenting } from '../../state/mode.ts';
import { useMediaQuery } from '../../state/layoutStore.ts';
import { storyRailStore } from '../../state/storyNavigation.ts';
import { usePageState } from '../../state/PageProvider.tsx';
import { useAllWords } from '../../state/language.tsx';
import { StoryNavButtons, StoryHeader, StoryChapterList, type OpenStoryState, StoryProgress, useStory } from './StoryChapterList.tsx';
import styles from './StoryRail.module.css';

/**
 * Shows the narration of a story (a narrated run) in a side panel to the left of the cluster diagram. When collapsed, the panel
 * is a narrow strip that shows the progress.
 */
export function StoryRail() {
  const view = useStory();
  const { story: words, app } = useAllWords();
  const narrow = useMediaQuery('(max-width: 1023px)');
  const compared = usePageState((state) => state.second !== null);
  const folded = useStore(storyRailStore, (state) => state.folded) ?? (narrow || compared);
  if (view === null) return null;
  if (folded) return <FoldedRail view={view} />;
  return (
    <div className={styles.rail}>
      {/* The key resets the scroll position when another story opens. */}
      <div key={view.story.document} className={styles.scroll}>
        <header className={styles.head}>
          <IconButton className={styles.present ?? ''} label={app.bar.present} shortcut="Shift P" onClick={() => setPresenting(true)}>
            <Presentation size={14} />
          </IconButton>
          <IconButton className={styles.fold ?? ''} label={words.fold} onClick={() => storyRailStore.setState({ folded: true })}>
            <ChevronLeft size={16} />
          </IconButton>
          <StoryHeader view={view} />
        </header>
        <StoryChapterList view={view} />
      </div>
      <StoryNavButtons view={view} />
    </div>
  );
}

function FoldedRail({ view }: { view: OpenStoryState }) {
  const words = useAllWords().story;
  const { rows, open, story } = view;
  const name = open?.kind === 'chapter' ? open.chapter.name : (open?.violation.property ?? story.name ?? words.untitled);
  return (
    <div className={styles.folded} data-folded>
      <IconButton label={words.unfold} onClick={() => storyRailStore.setState({ folded: false })}>
        <ChevronRight size={16} />
      </IconButton>
      <StoryProgress view={view} upright />
      <p className={styles.spine}>
        {open !== null && <span className={styles.count}>{words.progress(rows.indexOf(open) + 1, rows.length)}</span>}
        <strong>{name}</strong>
      </p>
    </div>
  );
}
