// The playback buttons (play, pause, step back and step forward), and the control that chooses how far one step goes.

import { Pause, Play, RotateCcw, SkipBack, SkipForward } from 'lucide-react';
import { type StepUnit, stepUnits } from '../../../trace/stepUnit.ts';
import { Button } from '../../components/Button.tsx';
import { IconButton } from '../../components/Controls.tsx';
import { Menu } from '../../components/Menu.tsx';
import { useWords } from '../../state/language.tsx';
import { useClusterState, usePage } from '../../state/PageProvider.tsx';
import { setStepUnit, stepBack, stepForward, useStepUnit } from '../../state/stepping.ts';
import { togglePlayOrRestart } from '../../state/storyNavigation.ts';
import { usePlayButtonAction } from './usePlayButtonAction.ts';
import styles from './PlayButtons.module.css';
import stepUnitStyles from './StepUnitControl.module.css';

/**
 * The props of the playback buttons. Set `hideShortcuts` where the page doesn't handle keyboard shortcuts, so that tooltips don't
 * mention them.
 */
export interface PlaybackButtonProps {
  readonly hideShortcuts?: boolean;
}

export function StepBackButton({ hideShortcuts = false }: PlaybackButtonProps) {
  const page = usePage();
  const words = useWords().transport;
  const stepUnit = useStepUnit();
  const atStart = useClusterState((state) => state.frame.eventCount === 0);
  return (
    <IconButton
      label={words.previous(stepUnit)}
      {...(hideShortcuts ? {} : { shortcut: '←' })}
      disabledReason={atStart ? words.atStart : null}
      onClick={() => stepBack(page)}
    >
      <SkipBack size={16} fill="currentColor" />
    </IconButton>
  );
}

export function StepForwardButton({ hideShortcuts = false }: PlaybackButtonProps) {
  const page = usePage();
  const words = useWords().transport;
  const stepUnit = useStepUnit();
  return (
    <IconButton
      data-anchor="step"
      label={words.next(stepUnit)}
      {...(hideShortcuts ? {} : { shortcut: '→' })}
      onClick={() => stepForward(page)}
    >
      <SkipForward size={16} fill="currentColor" />
    </IconButton>
  );
}

/** Renders the buttons for stepping back, playing or pausing, and stepping forward. */
export function PlayButtons({ hideShortcuts = false }: PlaybackButtonProps) {
  const page = usePage();
  const words = useWords().transport;
  const action = usePlayButtonAction();
  const label = action === 'again' ? words.again : action === 'pause' ? words.pause : words.play;
  return (
    <div className={styles.buttons}>
      <StepBackButton hideShortcuts={hideShortcuts} />
      <button
        type="button"
        className={styles.play}
        aria-label={label}
        aria-disabled={action === 'off' || undefined}
        title={action === 'off' ? words.atEnd : action === 'again' || hideShortcuts ? label : words.playTitle(action === 'pause')}
        onClick={() => {
          if (action !== 'off') togglePlayOrRestart(page);
        }}
      >
        {action === 'again' ? (
          <RotateCcw size={15} />
        ) : action === 'pause' ? (
          <Pause size={16} fill="currentColor" strokeWidth={1} />
        ) : (
          <Play size={16} fill="currentColor" />
        )}
      </button>
      <StepForwardButton hideShortcuts={hideShortcuts} />
    </div>
  );
}

/** Returns a function that says why a step unit is unavailable in this run, or null if it is available. */
function useStepUnitDisabledReason(): (stepUnit: StepUnit) => string | null {
  const words = useWords().transport.grain;
  const cannotViolate = useClusterState(
    ({ setup, frame }) =>
      frame.hidesConclusions !== true &&
      setup.cluster.bugs.length === 0 &&
      frame.invariants.every(({ violation, undecided }) => violation === null && !undecided),
  );
  return (stepUnit) => (stepUnit === 'violation' && cannotViolate ? words.noViolation : null);
}

/** Renders the choice of how far the step buttons move the playback: as a row of buttons if there is space, and otherwise as a menu. */
export function StepUnitControl() {
  const words = useWords().transport.grain;
  const stepUnit = useStepUnit();
  const reason = useStepUnitDisabledReason();
  return (
    <div className={stepUnitStyles.grain}>
      <div className={stepUnitStyles.all}>
        <span className={stepUnitStyles.label}>{words.label}</span>
        <StepUnitButtons />
      </div>
      <div className={stepUnitStyles.menu}>
        <Menu
          label={words.label}
          align="start"
          entries={stepUnits.map((each) => ({
            label: words.names[each],
            checked: each === stepUnit,
            disabledReason: reason(each),
            run: () => setStepUnit(each),
          }))}
          trigger={
            <Button title={words.title} aria-label={`${words.label} ${words.names[stepUnit]}`}>
              {words.by(stepUnit)}
            </Button>
          }
        />
      </div>
    </div>
  );
}

/**
 * Renders the choice of how far the Step button advances (such as to the next event, commit or election) as a labelled row of
 * buttons, for use inside a popover.
 */
export function StepUnitField() {
  const { grain: words } = useWords().transport;
  return (
    <div className={stepUnitStyles.choice}>
      <span className={stepUnitStyles.label}>{words.label}</span>
      <StepUnitButtons />
    </div>
  );
}

function StepUnitButtons() {
  const words = useWords().transport.grain;
  const stepUnit = useStepUnit();
  const reason = useStepUnitDisabledReason();
  return (
    <div className={stepUnitStyles.row} role="group" aria-label={words.label}>
      {stepUnits.map((each) => {
        const disabledReason = reason(each);
        return (
          <button
            key={each}
            type="button"
            aria-pressed={each === stepUnit}
            aria-disabled={disabledReason !== null || undefined}
            title={disabledReason ?? words.titles[each]}
            onClick={() => {
              if (disabledReason === null) setStepUnit(each);
            }}
          >
            {words.names[each]}
          </button>
        );
      })}
    </div>
  );
}
