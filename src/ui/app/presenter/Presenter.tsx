// Fills the frame for a presentation to a class: a slide in the text column and a large stage, controlled with a clicker.

import { CircleHelp, NotebookText } from 'lucide-react';
import { Fragment, type ReactNode, useEffect, useRef, useState } from 'react';
import { Button, Kbd } from '../../components/Button.tsx';
import { LazyBoundary, lazyComponent } from '../../components/lazyComponent.tsx';
import { Popover } from '../../components/Menu.tsx';
import { MetricsTable } from '../../features/compare/ComparisonMetrics.tsx';
import { DifferingSettings } from '../../features/compare/ComparisonSettings.tsx';
import { MiniTimeline } from '../../features/transport/MiniTimeline.tsx';
import { VirtualTimeDisplay } from '../../features/transport/TimeBarControls.tsx';
import { useEditorState } from '../../state/editor/editorStore.ts';
import { focusWithoutRing } from '../../state/focus.ts';
import { usePresenterWords } from '../../state/language.tsx';
import { useLayoutState } from '../../state/layoutStore.ts';
import { isOverlayPageShown, screenStore } from '../../state/mode.ts';
import { useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import {
  beginPresentation,
  endPresentation,
  performPresenterAction,
  presentationStore,
  usePresentationState,
} from '../../state/presenting/presentation.ts';
import { ComparisonStages } from '../comparison/ComparisonStages.tsx';
import { Frame } from '../frame/Frame.tsx';
import { OpenRunTitle } from '../frame/OpenRunTitle.tsx';
import { StageArea } from '../frame/StageArea.tsx';
import { TextColumn } from '../frame/TextColumn.tsx';
import { TimeBarPlayButton } from '../frame/TimeBar.tsx';
import timeBar from '../frame/TimeBar.module.css';
import { TopBar } from '../frame/TopBar.tsx';
import { FittedSlide } from './FittedSlide.tsx';
import { PresentedPanel } from './PresentedPanel.tsx';
import type { ExerciseNotes } from './slide.ts';
import { SlideView } from './SlideView.tsx';
import { type PresentedContent, usePresentedContent } from './usePresentedContent.ts';
import { usePresenterControls } from './usePresenterControls.ts';
import { useSpotlight } from './useSpotlight.ts';
import { useWakeLock } from './useWakeLock.ts';
import styles from './Presenter.module.css';

const ExerciseSlide = lazyComponent(async () => (await import('../editor/CourseParts.tsx')).ExercisePresentationView);
const ExerciseCode = lazyComponent(async () => (await import('../editor/CourseParts.tsx')).PresentedExerciseCode);

/** The number of metrics below the stages of a comparison. */
const KEY_METRICS = 2;

/** Presents the open lesson, story, comparison, coding exercise or free run. */
export function Presenter() {
  const page = usePage();
  const words = usePresenterWords();
  const root = useRef<HTMLDivElement>(null);
  const content = usePresentedContent();
  const { source, title, slide, notes } = content;
  const spotlight = useSpotlight(slide, words);
  const [exercise, setExercise] = useState<ExerciseNotes | null>(null);
  const openNotes = usePresenterControls({ ...slide, title: exercise?.title ?? slide.title }, { ...notes, ...exercise });
  const { text, stage, side, kind } = useFrameParts(content, setExercise);
  // On a phone, a wide panel would hide the slide's question.
  const isSideWide = useLayoutState((state) => !state.phone) && kind === 'exercise';
  const isPollOpen = useClusterState(({ story }) => story?.lesson?.asks === true) && slide.extra?.is === 'answers';
  useWakeLock();
  useEffect(() => {
    beginPresentation(page);
    if (root.current !== null) focusWithoutRing(root.current);
    // Opening an overlay page, such as the library, counts as leaving the presentation.
    return screenStore.subscribe(() => isOverlayPageShown() && endPresentation(page));
  }, [page]);
  return (
    <div
      ref={root}
      className={styles.presenter}
      data-presenter
      data-crowded={side !== null || kind === 'comparison' || undefined}
      data-headline-on-slide={(source === 'freeRun' && kind === 'run') || undefined}
      tabIndex={-1}
    >
      {spotlight !== null && <style>{spotlight}</style>}
      <Frame
        sideWidth={isSideWide ? 'wide' : 'normal'}
        bar={
          <TopBar actions={<TopBarActions onNotes={openNotes} />}>
            <OpenRunTitle {...title} more={null} onLeave={() => endPresentation(page)} />
          </TopBar>
        }
        column={
          <TextColumn label={words.slide} size="compact" staysOnSelection>
            {text}
          </TextColumn>
        }
        foot={<SlideButtons next={isPollOpen ? words.reveal : words.next} isLast={notes.isLast} />}
        stage={<div className={styles.stage}>{stage}</div>}
        side={side}
        time={<PresenterTimeBar bare={source === 'lesson'} />}
      />
      <BlankScreen />
    </div>
  );
}

interface FrameParts {
  readonly kind: 'run' | 'comparison' | 'exercise';
  readonly text: ReactNode;
  readonly stage: ReactNode;
  readonly side: ReactNode;
}

function useFrameParts(
  { source, slide, panel: needed }: PresentedContent,
  onExerciseNotes: (notes: ExerciseNotes | null) => void,
): FrameParts {
  const second = usePageState((state) => state.second);
  const phone = useLayoutState((state) => state.phone);
  const hasCode = useClusterState(({ setup }) => setup.cluster.code !== undefined);
  const isExercise = useEditorState(({ column }) => column === 'rule' || column === 'course' || column === 'holdOut') && hasCode;
  const isOwnRaft = useEditorState(({ open }) => open !== null) && hasCode && source === 'freeRun' && !phone;
  // On a phone the panel would replace the stage, so the nodes show their logs instead.
  const panel = usePanelChoice(phone || isOwnRaft ? null : needed);
  const slideView = <SlideView slide={slide} announces={source !== 'freeRun'} />;
  if (second !== null) {
    const settings = (
      <FittedSlide>
        <DifferingSettings second={second} />
      </FittedSlide>
    );
    const stage = (
      <ComparisonStages second={second} compact>
        <MetricsTable second={second} limit={KEY_METRICS} />
      </ComparisonStages>
    );
    return { kind: 'comparison', text: source === 'freeRun' ? settings : slideView, stage, side: null };
  }
  const code = (
    <LazyBoundary fallback={<section aria-busy="true" />}>
      <ExerciseCode />
    </LazyBoundary>
  );
  if (isExercise) {
    return {
      kind: 'exercise',
      text: (
        <LazyBoundary>
          <FittedSlide>
            <ExerciseSlide onNotes={onExerciseNotes} />
          </FittedSlide>
        </LazyBoundary>
      ),
      stage: <StageArea miniLogs />,
      side: code,
    };
  }
  return {
    kind: 'run',
    text: slideView,
    stage: <StageArea miniLogs={needed !== null && panel !== 'logs'} />,
    side: panel !== null ? <PresentedPanel id={panel} /> : isOwnRaft ? code : null,
  };
}

/** Returns the side panel to show. The teacher can open the logs or close the panel, until a step needs another one. */
function usePanelChoice(needed: string | null): string | null {
  const isToggled = usePresentationState((state) => state.isPanelToggled);
  useEffect(() => () => presentationStore.setState({ isPanelToggled: false }), [needed]);
  if (!isToggled) return needed;
  return needed === null ? 'logs' : null;
}

function TopBarActions({ onNotes }: { onNotes: () => void }) {
  const words = usePresenterWords();
  return (
    <>
      <Button look="quiet" icon={<NotebookText size={14} aria-hidden />} title={words.notesTitle} aria-keyshortcuts="N" onClick={onNotes}>
        {words.teacher.title}
      </Button>
      <Popover
        label={words.keys}
        trigger={
          <Button look="quiet" icon={<CircleHelp size={14} aria-hidden />}>
            {words.help}
          </Button>
        }
      >
        <dl className={styles.keys}>
          {[...words.teacher.keyList, ...words.ownWindowKeys].map(([key = '', action]) => (
            <Fragment key={key}>
              <dt>
                <Kbd>{key}</Kbd>
              </dt>
              <dd>{action}</dd>
            </Fragment>
          ))}
        </dl>
      </Popover>
    </>
  );
}

function SlideButtons({ next, isLast }: { next: string; isLast: boolean }) {
  const page = usePage();
  const words = usePresenterWords();
  return (
    <div className={styles.foot}>
      <Button aria-keyshortcuts="PageUp" onClick={() => performPresenterAction(page, 'previous')}>
        {words.previous}
      </Button>
      <Button
        look="strong"
        aria-keyshortcuts="PageDown"
        disabledReason={isLast ? words.teacher.lastSlide : null}
        onClick={() => performPresenterAction(page, 'next')}
      >
        {next}
      </Button>
    </div>
  );
}

/** Renders the closed time bar. `bare` leaves out its labels, which could give away a lesson's answer. */
function PresenterTimeBar({ bare }: { bare: boolean }) {
  const phone = useLayoutState((state) => state.phone);
  // The run waits at a lesson's question until the teacher reveals the outcome.
  const waits = useClusterState(({ story }) => story?.lesson?.asks === true);
  return (
    <div className={`${timeBar.row} ${styles.time}`}>
      {!waits && <TimeBarPlayButton />}
      <div className={timeBar.strip}>
        <MiniTimeline bare={bare} />
      </div>
      {!phone && <VirtualTimeDisplay />}
    </div>
  );
}

function BlankScreen() {
  const page = usePage();
  const words = usePresenterWords();
  const isBlank = usePresentationState((state) => state.blank);
  if (!isBlank) return null;
  return (
    <button type="button" className={styles.blank} onClick={() => performPresenterAction(page, 'blank')}>
      <span className="spoken">{words.blank}</span>
    </button>
  );
}
