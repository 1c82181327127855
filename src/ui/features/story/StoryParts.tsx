// The parts of a story (a narrated run): its header, a chapter's text, its ending, and the reader's position in it.

import { Crosshair } from 'lucide-react';
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { bugZoo, findKnownBug } from '../../../bugs/zoo.ts';
import { ruleDescriptions, type RuleId } from '../../../raft/ruleDescriptions.ts';
import type { RunStory } from '../../../session/contract/runStory.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { storyPointerToSelection } from '../../../session/facts/story/storyPointer.ts';
import {
  adjacentStoryRows,
  storyPosition,
  storyOutlineRows,
  type StoryPosition,
  type StoryOutlineRow,
} from '../../../session/facts/story/storyFacts.ts';
import type { NextRun, StoryPointer } from '../../../trace/scenario.ts';
import type { Chapter, StoryPlaybackPosition, ParsedStory as StoryDocument } from '../../../trace/story.ts';
import type { CoreUiWords } from '../../../i18n/catalogue.ts';
import { Button } from '../../components/Button.tsx';
import { PaperSectionTag } from '../../components/InlineMarks.tsx';
import { translateToPageLanguage, useAllWords } from '../../state/language.tsx';
import { navigateToBuiltInRun, rerunWithoutBugs } from '../../state/builtInRuns.ts';
import { useClusterState, usePage } from '../../state/PageProvider.tsx';
import { useHighlightOnHover } from '../../state/highlights.ts';
import { navigateToLab } from '../../state/lab/openLab.ts';
import { pointAtNodeState } from '../../state/pointedNodeState.ts';
import { currentStoryKey, goToStoryMoment, isAtLastStoryStop, storyEndingStore } from '../../state/storyNavigation.ts';
import styles from './StoryParts.module.css';
import { bugsOfNodes } from '../../../trace/nodeOverrides.ts';

/**
 * Renders a link to something in the run. Pointing at the link highlights its target, provided that the run is at the moment that
 * the text describes.
 */
function LookLink({ look, until, onClick }: { look: StoryPointer; until: StoryPlaybackPosition; onClick: () => void }) {
  const { first } = usePage();
  const ringing = useHighlightOnHover(() =>
    first.store.getState().frame.eventCount === until.event ? storyPointerToSelection(look) : null,
  );
  return (
    <button type="button" className={styles.link} onClick={onClick} {...ringing}>
      <Crosshair size={13} aria-hidden />
      <span>{look.text}</span>
    </button>
  );
}

/** Renders the paragraphs of one chapter of a narrated run, and links that select the things that the chapter mentions. */
export function ChapterText({ chapter: { text, look, until } }: { chapter: Chapter }) {
  const page = usePage();
  const words = useAllWords().story;
  const show = (each: StoryPointer) => {
    // The text describes the end of the chapter, so seek there first.
    if (page.first.store.getState().frame.eventCount !== until.event) goToStoryMoment(page, until);
    page.first.select(storyPointerToSelection(each));
    pointAtNodeState(page.first.store.getState().selection, each);
  };
  return (
    <div className={styles.text}>
      {text.map((paragraph, i) => (
        <p key={i}>{paragraph}</p>
      ))}
      {look.length > 0 && (
        <ul className={styles.look} aria-label={words.lookAt}>
          {look.map((each, i) => (
            <li key={i}>
              <LookLink look={each} until={until} onClick={() => show(each)} />
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}

/** Renders the ending of a story (a narrated run): a summary of what happened, and runs to try next. */
export function StoryEnding({ ending }: { ending: NonNullable<StoryDocument['ending']> }) {
  const page = usePage();
  const words = useAllWords();
  return (
    <div>
      {ending.saw !== null && (
        <section className={styles.saw}>
          <h3>{words.story.saw}</h3>
          <p>{ending.saw}</p>
        </section>
      )}
      {ending.try.length > 0 && (
        <section className={styles.try}>
          <h3>{words.story.tryThis}</h3>
          <ul>
            {ending.try.map((each, i) => (
              <li key={i}>
                <button type="button" className={styles.endingLink} onClick={() => void openSuggestedRun(page, words, each)}>
                  <span>{each.text}</span>
                </button>
              </li>
            ))}
          </ul>
        </section>
      )}
    </div>
  );
}

// Opens a run that the ending suggests.

async function openSuggestedRun(page: PageController, words: CoreUiWords, chosen: NextRun): Promise<void> {
  if ('withoutBug' in chosen) await rerunWithoutBugs(page, page.first, words.zoo);
  else await navigateToBuiltInRun(page, words, chosen);
}

/** The open story (a narrated run) and the user's current position in it. */
export interface OpenStoryState {
  readonly story: RunStory;
  readonly rows: readonly StoryOutlineRow[];
  readonly place: StoryPosition;
  /** The row whose text is expanded, or null if none is. */
  readonly open: StoryOutlineRow | null;
  /** The row that the Next button leads to, or null if none is left. */
  readonly next: StoryOutlineRow | null;
  /** True if the story has no further stop to play to. */
  readonly reachedLastStop: boolean;
  /** True if the story's ending is being shown. */
  readonly ended: boolean;
  /** True if the user has changed the run, so that the story no longer describes it. */
  readonly hasLeft: boolean;
  /** True if the user has left the story or continued the run past its end, and so needs controls of their own. */
  readonly isUnscripted: boolean;
}

/**
 * Returns the current run's narration (its story) and the playback position within it, or null if the run has none. Re-renders
 * only when that position changes, not on every frame.
 */
export function useStory(): OpenStoryState | null {
  const story = useClusterState((state) => state.story);
  const rows = useMemo(() => (story === null ? [] : storyOutlineRows(story)), [story]);
  const place = useClusterState(({ frame }) => (story === null ? null : storyPosition(story, frame, rows)), 'shallow');
  const next = useClusterState(({ frame }) => story && adjacentStoryRows(story, frame, rows).next);
  const isPastEnd = useClusterState(({ frame }) => story !== null && frame.eventCount > story.end.event);
  const toldOut = useClusterState(isAtLastStoryStop);
  const asked = useStore(storyEndingStore, ({ ending }) => ending === story);
  if (story === null || place === null) return null;
  // The closing text follows all chapters, or the last one if the user has asked to continue.
  const ended = place.is === 'over' || (place.is === 'in' && toldOut && asked);
  const hasLeft = place.is === 'off' || place.is === 'changed';
  return {
    story,
    rows,
    place,
    hasLeft,
    isUnscripted: hasLeft || isPastEnd,
    next,
    reachedLastStop: toldOut,
    ended,
    open: place.is === 'in' && !ended ? place.row : null,
  };
}

/**
 * Renders the header of a story (a narrated run): its source, its name and its description. If the
 * run demonstrates a known bug, the header also quotes the correct rule.
 */
export function StoryHeader({ view }: { view: OpenStoryState }) {
  const words = useAllWords().story;
  const name = useClusterState((state) => bugsOfNodes(state.setup.cluster, state.frame.nodes)[0] ?? null);
  const key = useClusterState(currentStoryKey);
  // A library story or comparison may have a bug switched on without being that bug's demonstration.
  const bug = name === null || key?.startsWith('bug/') === false ? null : findKnownBug(name);
  const page = usePage();
  const isLabStory = key === 'scenario/raftos-lab';
  const { story, place } = view;
  const rule = bug !== null && bug.rule in ruleDescriptions ? ruleDescriptions[bug.rule as RuleId] : null;
  const cites = story.cites.length > 0 || rule === null ? story.cites : [rule.section];
  // Always show the description of a run without chapters. Otherwise show it only before the first chapter, as an introduction.
  const intro = story.chapters.length === 0 || place.is === 'begin';
  return (
    <div className={styles.head}>
      <p className={styles.origin}>
        {bug === null ? words.origin : words.zoo(bug.number, bugZoo.length)}
        {cites.length > 0 && (
          <>
            {' · '}
            <PaperSectionTag sections={cites} />
          </>
        )}
      </p>
      <h2 className={styles.title}>{story.name ?? words.untitled}</h2>
      {intro && story.description !== null && <p className={styles.intro}>{story.description}</p>}
      {intro && isLabStory && (
        <Button className={styles.doLab} onClick={() => void navigateToLab(page)}>
          {words.doLab}
        </Button>
      )}
      {bug !== null && intro && <BugBackground rule={rule && translateToPageLanguage(rule.sentence)} seenIn={bug.seenIn} />}
    </div>
  );
}

/** Renders the correct rule, if it has a description, and the implementations that had the bug. */
function BugBackground({ rule, seenIn }: { rule: string | null; seenIn: string }) {
  const { story: words, zoo } = useAllWords();
  return (
    <div className={styles.asked}>
      {rule !== null && (
        <p className={styles.rule}>
          <span className={styles.label}>{words.asks}</span>
          {rule}
        </p>
      )}
      <p className={styles.seen}>{zoo.seenIn(seenIn)}</p>
    </div>
  );
}
