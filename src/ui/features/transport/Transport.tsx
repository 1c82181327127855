// The row that time is worked from, on a desk and on a phone: clock, speed and branches.

import { ChevronsRight, GitBranch } from 'lucide-react';
import { type ReactNode, useRef } from 'react';
import { formatMsAsSeconds, roundToSignificantDigits } from '../../../base/numberText.ts';
import type { BranchInfo } from '../../../session/contract/frame.ts';
import type { Page } from '../../../session/contract/page.ts';
import { MAX_PLAYBACK_SPEED, MIN_PLAYBACK_SPEED } from '../../../session/contract/pageState.ts';
import { axisOf } from '../../../session/facts/timeline/timelineData.ts';
import type { Words } from '../../../i18n/catalogue.ts';
import { Button } from '../../components/Button.tsx';
import { MarkKey, MessageFilterControl } from '../../components/MarkKey.tsx';
import { Menu, Popover } from '../../components/Menu.tsx';
import type { MenuAction } from '../../components/menuEntry.ts';
import { Slider } from '../../components/Slider.tsx';
import { useWords } from '../../state/language.tsx';
import { TEXT_PACE, useMotion } from '../../state/motion.ts';
import { useCluster, useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { GrainChoice, GrainControl, PlayButtons } from './PlayButtons.tsx';
import { Strip } from './Strip.tsx';
import styles from './Transport.module.css';
import mobileTransportStyles from './MobileTransport.module.css';

/** Shown while the cursor stands in the past: back to where the run has got to. */
export function NewestButton() {
  const page = usePage();
  const words = useWords().transport;
  const playing = usePageState((state) => state.playing);
  const past = useClusterState(({ frame }) => frame.eventCount < frame.endEvents);
  if (playing || !past) return null;
  return (
    <Button
      look="quiet"
      className={styles.newest}
      icon={<ChevronsRight size={15} />}
      aria-label={words.newestLabel}
      title={words.newestTitle}
      onClick={() => page.seekEnd()}
    >
      <span className={styles.word}>{words.newest}</span>
    </Button>
  );
}

/** Shown once somebody has acted in the past: every future is kept, and this goes from one to another. */
export function BranchMenu() {
  const page = usePage();
  const words = useWords().transport;
  const branches = useClusterState((state) => state.frame.branches);
  const current = useClusterState((state) => state.frame.branch);
  if (branches.length < 2) return null;
  const branch = branches.find(({ id }) => id === current) ?? { id: 0, begunBy: null };
  const label = words.branch(branch);
  return (
    <Menu
      label={words.branches}
      align="start"
      entries={branchEntries(page, words, branches, current)}
      trigger={
        <Button
          look="quiet"
          icon={<GitBranch size={15} />}
          className={styles.branch}
          aria-label={words.branchLabel(branch, branches.length)}
          title={label}
        >
          <span className={`clip ${styles.branchName}`}>{label}</span>
        </Button>
      }
    />
  );
}

/** Virtual time at the cursor, to the millisecond. In a manual run, where time stands still, the number of events. */
export function Clock() {
  const { store } = useCluster();
  const { clock } = usePage();
  const words = useWords().transport;
  const figures = useRef<HTMLSpanElement>(null);
  const manual = useClusterState((state) => axisOf(state) === 'events');
  const count = useClusterState((state) => (axisOf(state) === 'events' ? state.frame.eventCount : 0));
  useMotion((now) => {
    const place = figures.current;
    if (place === null || axisOf(store.getState()) === 'events') return;
    const text = formatMsAsSeconds(now);
    const { firstChild } = place;
    if (!(firstChild instanceof Text) || firstChild.data === text) return;
    if (firstChild.length !== text.length) place.style.width = widthOf(text);
    firstChild.data = text;
  }, TEXT_PACE);
  if (manual) {
    return (
      <span className={styles.clock} data-testid="clock" title={words.countTitle}>
        <span className={styles.unit}>{words.event}</span> {count}
      </span>
    );
  }
  return (
    <span className={styles.clock} data-testid="clock" title={words.clockTitle}>
      <span ref={figures} className={styles.figures} style={{ width: widthOf(formatMsAsSeconds(clock.now())) }}>
        {formatMsAsSeconds(clock.now())}
      </span>
      <span className={styles.unit}> s</span>
    </span>
  );
}

/** Told, not measured, so that new figures lay out nothing but themselves. */
function widthOf(text: string): string {
  return `${text.length * 0.99}ch`;
}

/** How fast virtual time runs: a button that opens a slider, presets, and what they mean in words; under them `more`. `inWords`: the button is a quiet word. */
export function SpeedControl({ more, inWords = false }: { more?: ReactNode; inWords?: boolean }) {
  const page = usePage();
  const words = useWords().transport;
  const speed = usePageState((state) => state.speed);
  const reached = usePageState((state) => state.reachedSpeed ?? null);
  const { slower } = useWords().moments;
  const [low, high] = useClusterState((state) => state.frame.network.latencyMs);
  const latency = (low + high) / 2;
  return (
    <Popover
      label={words.speed}
      side="top"
      align="start"
      trigger={
        <button
          type="button"
          className={styles.button}
          data-words={inWords || undefined}
          aria-label={words.speedLabel(speed)}
          title={reached === null ? words.speedTitle : slower.long(words.speedText(reached))}
        >
          {inWords ? words.speedWords(speed) : words.speedText(speed)}
          {reached !== null && <span className={styles.reached}> {slower.short(words.speedText(reached))}</span>}
        </button>
      }
    >
      <div className={styles.panel}>
        <Slider
          label={words.speed}
          min={SLIDER_MIN}
          max={SLIDER_MAX}
          value={sliderOf(speed)}
          format={(at) => words.speedSentence(speedAt(at), latency)}
          onChange={(at) => page.setSpeed(speedAt(at))}
        />
        <div className={styles.ends} aria-hidden>
          <span>{words.speedText(speedAt(SLIDER_MIN))}</span>
          <span>{words.fastest}</span>
        </div>
        <p className={styles.sentence}>
          {words.speedSentence(speed, latency)}
          {reached !== null && ` ${slower.long(words.speedText(reached))}`}
        </p>
        <div className={styles.presets}>
          {presets.map((preset) => (
            <button
              key={preset}
              type="button"
              aria-pressed={preset === speed}
              aria-label={words.speedSpoken(preset)}
              onClick={() => page.setSpeed(preset)}
            >
              {words.speedText(preset)}
            </button>
          ))}
        </div>
        {more}
      </div>
    </Popover>
  );
}

/** The row above the timeline: time, speed, which messages, and the key of marks. */
export function Transport() {
  return (
    <div className={styles.transport}>
      <PlayButtons />
      <Clock />
      <GrainControl />
      <SpeedControl />
      <NewestButton />
      <BranchMenu />
      <div className={styles.filter}>
        <MessageFilterControl />
      </div>
      <MarkKey />
    </div>
  );
}

/** Time at hand on a phone: the run as a strip, and the buttons under it. */
export function MobileTransport() {
  return (
    <div className={mobileTransportStyles.transport}>
      <Strip />
      <div className={mobileTransportStyles.row}>
        <Clock />
        <PlayButtons />
        <div className={mobileTransportStyles.end}>
          <BranchMenu />
          <SpeedControl more={<GrainChoice />} />
        </div>
      </div>
    </div>
  );
}

// The branches of a run as lines of a menu.

/** One line per branch, the current one ticked. Going to another one offers the way back to where the cursor stood. */
export function branchEntries(page: Page, words: Words['transport'], branches: readonly BranchInfo[], current: number): MenuAction[] {
  const seen = new Map<string, number>();
  return branches.map((branch) => {
    const label = words.branchLine(branch, 1);
    const repeats = (seen.get(label) ?? 0) + 1;
    seen.set(label, repeats);
    return {
      label: words.branchLine(branch, repeats),
      checked: branch.id === current,
      run: () => {
        if (branch.id !== current) switchTo(page, branch);
      },
    };
  });
}

function switchTo(page: Page, branch: BranchInfo): void {
  const { branch: left, eventCount, time } = page.first.store.getState().frame;
  page.switchBranch(branch.id);
  page.notify(
    'info',
    { kind: 'onBranch', id: branch.id, begunBy: branch.begunBy },
    {
      label: { kind: 'undo' },
      run: () => {
        page.switchBranch(left);
        page.first.seekEvent(eventCount, time);
      },
    },
  );
}

// Where speeds stand on the slider.

/** A tenth of a decade or so per step. */
const STEPS_PER_DECADE = 20;
export const SLIDER_MIN = Math.round(Math.log10(MIN_PLAYBACK_SPEED) * STEPS_PER_DECADE);
/** The last notch, a little apart from 100×: as fast as it can. */
export const SLIDER_MAX = Math.round(Math.log10(MAX_PLAYBACK_SPEED) * STEPS_PER_DECADE) + 3;

/** Offered by name. */
export const presets: readonly number[] = [1 / 1000, 1 / 100, 1 / 20, 1 / 10, 1 / 2, 1, 10, 100, Infinity];

/** Where a speed stands on the slider. */
export function sliderOf(speed: number): number {
  if (speed === Infinity) return SLIDER_MAX;
  const at = Math.round(Math.log10(speed) * STEPS_PER_DECADE);
  return Math.min(SLIDER_MAX - 3, Math.max(SLIDER_MIN, at));
}

/** The speed at a place of the slider, a round one. */
export function speedAt(slider: number): number {
  if (slider > SLIDER_MAX - 2) return Infinity;
  const speed = 10 ** (Math.min(slider, SLIDER_MAX - 3) / STEPS_PER_DECADE);
  return speed < 1 ? 1 / roundToSignificantDigits(1 / speed) : roundToSignificantDigits(speed);
}
