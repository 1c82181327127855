/** Renders the control for the playback speed, and converts between speeds and the positions of its slider. */
import { roundToSignificantDigits } from '../../../base/numberFormat.ts';
import { MAX_PLAYBACK_SPEED, MIN_PLAYBACK_SPEED } from '../../../session/contract/pageState.ts';
import { Popover } from '../../components/Menu.tsx';
import { Slider } from '../../components/Slider.tsx';
import { useAllWords } from '../../state/language.tsx';
import { useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import styles from './TimeBarControls.module.css';

/** Renders a button that shows the playback speed and opens a popover with a slider and presets. */
export function SpeedControl() {
  const page = usePage();
  const words = useAllWords().transport;
  const speed = usePageState((state) => state.speed);
  const reached = usePageState((state) => state.reachedSpeed ?? null);
  const { slower } = useAllWords().moments;
  const [low, high] = useClusterState((state) => state.frame.network.latencyMs);
  const latency = (low + high) / 2;
  return (
    <Popover
      label={words.speed}
      side="top"
      align="start"
      trigger={
        <button type="button" className={styles.button} title={reached === null ? words.speedTitle : slower.long(words.speedText(reached))}>
          {words.speedWords(speed)}
          {reached !== null && <span className={styles.reached}> {slower.short(words.speedText(reached))}</span>}
        </button>
      }
    >
      <div className={styles.panel}>
        <Slider
          label={words.speed}
          min={SPEED_SLIDER_MIN}
          max={SPEED_SLIDER_MAX}
          value={[speedToSliderPosition(speed)]}
          format={(at) => words.speedSentence(sliderPositionToSpeed(at), latency)}
          onValueChange={([at = 0]) => page.setSpeed(sliderPositionToSpeed(at))}
        />
        <div className={styles.ends} aria-hidden>
          <span>{words.speedText(sliderPositionToSpeed(SPEED_SLIDER_MIN))}</span>
          <span>{words.fastest}</span>
        </div>
        <p className={styles.sentence}>
          {words.speedSentence(speed, latency)}
          {reached !== null && ` ${slower.long(words.speedText(reached))}`}
        </p>
        <div className={styles.presets}>
          {speedPresets.map((preset) => (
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
      </div>
    </Popover>
  );
}

/** The speed slider is logarithmic, with this many steps for each factor of ten. */
const STEPS_PER_DECADE = 20;
export const SPEED_SLIDER_MIN = Math.round(Math.log10(MIN_PLAYBACK_SPEED) * STEPS_PER_DECADE);
/** The speed slider's last position, which means "as fast as possible". It is set a little apart from 100×. */
export const SPEED_SLIDER_MAX = Math.round(Math.log10(MAX_PLAYBACK_SPEED) * STEPS_PER_DECADE) + 3;

/** The playback speeds that have their own buttons, as ratios of virtual time to real time. */
export const speedPresets: readonly number[] = [1 / 1000, 1 / 100, 1 / 20, 1 / 10, 1 / 2, 1, 10, 100, Infinity];

/** Converts a playback speed to a position on the logarithmic speed slider. */
export function speedToSliderPosition(speed: number): number {
  if (speed === Infinity) return SPEED_SLIDER_MAX;
  const at = Math.round(Math.log10(speed) * STEPS_PER_DECADE);
  return Math.min(SPEED_SLIDER_MAX - 3, Math.max(SPEED_SLIDER_MIN, at));
}

/** Converts a position on the speed slider to a playback speed, rounded to two significant digits. The last positions give Infinity. */
export function sliderPositionToSpeed(slider: number): number {
  if (slider > SPEED_SLIDER_MAX - 2) return Infinity;
  const speed = 10 ** (Math.min(slider, SPEED_SLIDER_MAX - 3) / STEPS_PER_DECADE);
  return speed < 1 ? 1 / roundToSignificantDigits(1 / speed) : roundToSignificantDigits(speed);
}
