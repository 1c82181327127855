// Provides the parts that all layouts of a story (a narrated run) share: its header, chapters, ending, progress indicator and
// navigation buttons.

import { Crosshair } from 'lucide-react';
import { useEffect, useMemo, useRef } from 'react';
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
import type { Chapter, NextRun, StoryPlaybackPosition, StoryPointer, ParsedStory as StoryDocument } from '../../../trace/scenario.ts';
import type { FirstRenderWords } from '../../../i18n/catalogue.ts';
import { Button, Kbd } from '../../components/Button.tsx';
import { PaperSectionTag } from '../../components/InlineMarks.tsx';
import { RichTextView } from '../../components/RichTextView.tsx';
import { useIsCalmPage } from '../../state/calmParts.ts';
import { translateToPageLanguage, useAllWords } from '../../state/language.tsx';
import { openBuiltInRun, rerunWithoutBugs } from '../../state/builtInRuns.ts';
import { useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { useHighlightOnHover } from '../../state/highlights.ts';
import {
  goToStoryMoment,
  isAtLastStoryStop,
  goToNextChapter,
  goToPreviousChapter,
  storyRailStore,
  restartStory,
} from '../../state/storyNavigation.ts';
import styles from './StoryChapterList.module.css';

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
  const start = useRef<HTMLDivElement>(null);
  useEffect(() => {
    start.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  return (
    <div ref={start}>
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

async function openSuggestedRun(page: PageController, words: FirstRenderWords, chosen: NextRun): Promise<void> {
  if ('withoutBug' in chosen) await rerunWithoutBugs(page, page.first, words.zoo);
  else await openBuiltInRun(page, words, chosen);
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
}

/**
 * Returns the current run's narration (its story) and the playback position within it, or null if the run has none. Re-renders
 * only when that position changes, not on every frame.
 */
export function useStory(): OpenStoryState | null {
  const story = useClusterState((state) => state.story);
  const rows = useMemo(() => (story === null ? [] : storyOutlineRows(story)), [story]);
  const place = useClusterState(({ frame }) => (story === null ? null : storyPosition(story, frame, rows)), 'shallow');
  const next = useClusterState(({ frame }) => adjacentStoryRows(rows, frame).next);
  const toldOut = useClusterState(isAtLastStoryStop);
  const asked = useStore(storyRailStore, ({ ending }) => ending === story);
  if (story === null || place === null) return null;
  // The closing text follows all chapters, or the last one if the user has asked to continue.
  const ended = place.is === 'over' || (place.is === 'in' && toldOut && asked);
  return { story, rows, place, next, reachedLastStop: toldOut, ended, open: place.is === 'in' && !ended ? place.row : null };
}

/**
 * Lists the chapters and invariant violations of a story (a narrated run), with the current one expanded, followed by the ending.
 * If the run no longer follows the narrated events, shows a way back to them.
 */
export function StoryChapterList({ view }: { view: OpenStoryState }) {
  const { rows, place, story, ended, open } = view;
  const words = useAllWords().story;
  return (
    <>
      <OffStoryNotice view={view} />
      {rows.length > 0 && place.is !== 'changed' && (
        <ol className={styles.rows} aria-label={words.chapters}>
          {rows.map((row, i) => (
            <Row key={i} row={row} open={row === open} />
          ))}
        </ol>
      )}
      {ended && story.ending !== null && <StoryEnding ending={story.ending} />}
    </>
  );
}

function Row({ row, open }: { row: StoryOutlineRow; open: boolean }) {
  const page = usePage();
  const { story: words, breach } = useAllWords();
  const item = useRef<HTMLLIElement>(null);
  const now = useClusterState(({ frame }) => row.kind === 'violation' && frame.branch === 0 && frame.eventCount === row.at.event);
  useEffect(() => {
    if (open) item.current?.scrollIntoView({ block: 'nearest' });
  }, [open]);
  const go = () => goToStoryMoment(page, row.at);
  if (row.kind === 'violation') {
    const { property, detail } = row.violation;
    return (
      <li ref={item} className={styles.row} data-broken={now || undefined} aria-current={now ? 'step' : undefined}>
        <button type="button" className={styles.violation} onClick={go} aria-label={`${property}, ${words.event(row.at.event)}`}>
          <span className={styles.event}>{row.at.event}</span>
          <span className={styles.property}>{property}</span>
          <span className={styles.detail}>
            <RichTextView text={breach(detail)} noLinks />
          </span>
        </button>
      </li>
    );
  }
  const { letter, chapter } = row;
  return (
    <li ref={item} className={styles.row} data-open={open || undefined} aria-current={open ? 'step' : undefined}>
      <button type="button" className={styles.chapter} onClick={go} aria-label={words.chapter(letter, chapter.name)}>
        <span className={styles.letter} aria-hidden>
          {letter}
        </span>
        <span className={open ? styles.name : 'clip'}>{chapter.name}</span>
      </button>
      {open && <ChapterText chapter={chapter} />}
    </li>
  );
}

/** Shows a notice if the current run has diverged from the story, with a button to return. */
function OffStoryNotice({ view: { place } }: { view: OpenStoryState }) {
  const page = usePage();
  const words = useAllWords().story;
  if (place.is !== 'off' && place.is !== 'changed') return null;
  const { title, text } = words[place.is];
  const off = place.is === 'off' ? place : null;
  return (
    <section className={styles.elsewhere} role="status">
      <h3>{title}</h3>
      <p>{text}</p>
      <Button look="strong" onClick={() => (off === null ? restartStory(page) : goToStoryMoment(page, off))}>
        {off === null ? words.changed.back : words.off.back(off.left?.kind === 'chapter' ? off.left.letter : null)}
      </Button>
    </section>
  );
}

/**
 * Shows the progress through a story (a narrated run) as a series of ticks, one per chapter or invariant violation. Each tick is
 * passed, current or ahead.
 */
export function StoryProgress({ view: { rows, open, place, next, ended }, upright = false }: { view: OpenStoryState; upright?: boolean }) {
  if (rows.length === 0) return null;
  const isOnStory = place.is === 'in' || place.is === 'over' || place.is === 'between';
  const ahead = next === null ? rows.length : rows.indexOf(next);
  return (
    <div className={styles.ticks} data-upright={upright || undefined} aria-hidden>
      {rows.map((row, i) => (
        <span key={i} data-is={row === open ? 'here' : isOnStory && (ended || i < ahead) ? 'behind' : 'ahead'} />
      ))}
    </div>
  );
}

/**
 * Renders the header of a story (a narrated run): its source, its name (if `titled`) and the user's progress through it. If the
 * run demonstrates a known bug, the header also quotes the rule that the Raft paper prescribes.
 */
export function StoryHeader({ view, titled = true }: { view: OpenStoryState; titled?: boolean }) {
  const words = useAllWords().story;
  const name = useClusterState((state) => state.setup.cluster.bugs[0] ?? null);
  const bug = name === null ? null : findKnownBug(name);
  const calm = useIsCalmPage();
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
      {titled && <h2 className={styles.title}>{story.name ?? words.untitled}</h2>}
      {!calm && <StoryProgress view={view} />}
      {intro && story.description !== null && <p className={styles.intro}>{story.description}</p>}
      {bug !== null && rule !== null && intro && <PaperRule rule={translateToPageLanguage(rule.sentence)} seenIn={bug.seenIn} />}
    </div>
  );
}

function PaperRule({ rule, seenIn }: { rule: string; seenIn: string }) {
  const { story: words, zoo } = useAllWords();
  return (
    <div className={styles.asked}>
      <p className={styles.rule}>
        <span className={styles.label}>{words.asks}</span>
        {rule}
      </p>
      <p className={styles.seen}>{zoo.seenIn(seenIn)}</p>
    </div>
  );
}

/** Renders the navigation buttons of a story (a narrated run): back, and either the next chapter's name or, at the end, replay. */
export function StoryNavButtons({ view: { place, next, reachedLastStop, ended, story } }: { view: OpenStoryState }) {
  const page = usePage();
  const words = useAllWords().story;
  const playing = usePageState((state) => state.playing);
  if (place.is === 'off' || place.is === 'changed') return null;
  const over = reachedLastStop && (ended || story.ending === null);
  const label = reachedLastStop ? words.ending : playing ? words.skip : next === null ? words.goOn : words.next(next);
  return (
    <div className={styles.foot}>
      {place.is !== 'begin' && <Button onClick={() => goToPreviousChapter(page)}>{words.back}</Button>}
      {over ? (
        <Button look="strong" className={styles.next ?? ''} onClick={() => restartStory(page)}>
          {words.again}
        </Button>
      ) : (
        <Button look="strong" className={styles.next ?? ''} title={label} onClick={() => goToNextChapter(page)}>
          <span className="clip">{label}</span>
          <Kbd>PgDn</Kbd>
        </Button>
      )}
    </div>
  );
}
