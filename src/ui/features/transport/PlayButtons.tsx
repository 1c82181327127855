// The playback buttons (play, pause, step back and step forward), and the control that chooses how far one step goes.

import { Pause, Play, RotateCcw, SkipBack, SkipForward } from 'lucide-react';
import { type StepUnit, stepUnits } from '../../../trace/grain.ts';
import { Button } from '../../components/Button.tsx';
import { IconButton } from '../../components/Controls.tsx';
import { Menu } from '../../components/Menu.tsx';
import { useWords } from '../../state/language.tsx';
import { useClusterState, usePage } from '../../state/PageProvider.tsx';
import { setGrain, stepBack, stepOn, useGrain } from '../../state/stepping.ts';
import { toggleOrAgain } from '../../state/storyWalk.ts';
import { usePlaying } from './usePlaying.ts';
import styles from './PlayButtons.module.css';
import grainControlStyles from './GrainControl.module.css';

/**
 * The props of the playback buttons. Set `hideShortcuts` where the page doesn't handle keyboard shortcuts, so that tooltips don't
 * mention them.
 */
export interface StepProps {
  readonly keyless?: boolean;
}

export function StepBackButton({ keyless = false }: StepProps) {
  const page = usePage();
  const words = useWords().transport;
  const grain = useGrain();
  const atStart = useClusterState((state) => state.frame.eventCount === 0);
  return (
    <IconButton
      label={words.previous(grain)}
      {...(keyless ? {} : { shortcut: '←' })}
      disabledReason={atStart ? words.atStart : null}
      onClick={() => stepBack(page)}
    >
      <SkipBack size={16} fill="currentColor" />
    </IconButton>
  );
}

export function StepOnButton({ keyless = false }: StepProps) {
  const page = usePage();
  const words = useWords().transport;
  const grain = useGrain();
  return (
    <IconButton data-anchor="step" label={words.next(grain)} {...(keyless ? {} : { shortcut: '→' })} onClick={() => stepOn(page)}>
      <SkipForward size={16} fill="currentColor" />
    </IconButton>
  );
}

/** Renders the buttons for stepping back, playing or pausing, and stepping forward. */
export function PlayButtons({ keyless = false }: StepProps) {
  const page = usePage();
  const words = useWords().transport;
  const does = usePlaying();
  const label = does === 'again' ? words.again : does === 'pause' ? words.pause : words.play;
  return (
    <div className={styles.buttons}>
      <StepBackButton keyless={keyless} />
      <button
        type="button"
        className={styles.play}
        aria-label={label}
        aria-disabled={does === 'off' || undefined}
        title={does === 'off' ? words.atEnd : does === 'again' || keyless ? label : words.playTitle(does === 'pause')}
        onClick={() => {
          if (does !== 'off') toggleOrAgain(page);
        }}
      >
        {does === 'again' ? (
          <RotateCcw size={15} />
        ) : does === 'pause' ? (
          <Pause size={16} fill="currentColor" strokeWidth={1} />
        ) : (
          <Play size={16} fill="currentColor" />
        )}
      </button>
      <StepOnButton keyless={keyless} />
    </div>
  );
}

/** Returns a function that says why a step unit is unavailable in this run, or null if it is available. */
function useReasons(): (grain: StepUnit) => string | null {
  const words = useWords().transport.grain;
  const sound = useClusterState(
    ({ setup, frame }) =>
      frame.hidesConclusions !== true &&
      setup.cluster.bugs.length === 0 &&
      frame.invariants.every(({ violation, undecided }) => violation === null && !undecided),
  );
  return (grain) => (grain === 'violation' && sound ? words.noViolation : null);
}

/** Renders the choice of step unit: as a row of buttons if there is space, and otherwise as a menu. */
export function GrainControl() {
  const words = useWords().transport.grain;
  const grain = useGrain();
  const reason = useReasons();
  return (
    <div className={grainControlStyles.grain}>
      <div className={grainControlStyles.all}>
        <span className={grainControlStyles.label}>{words.label}</span>
        <GrainButtons />
      </div>
      <div className={grainControlStyles.menu}>
        <Menu
          label={words.label}
          align="start"
          entries={stepUnits.map((each) => ({
            label: words.names[each],
            checked: each === grain,
            disabledReason: reason(each),
            run: () => setGrain(each),
          }))}
          trigger={
            <Button title={words.title} aria-label={`${words.label} ${words.names[grain]}`}>
              {words.by(grain)}
            </Button>
          }
        />
      </div>
    </div>
  );
}

/** Renders the choice of step unit as a labelled row of buttons, for use inside a popover. */
export function GrainChoice() {
  const { grain: words } = useWords().transport;
  return (
    <div className={grainControlStyles.choice}>
      <span className={grainControlStyles.label}>{words.label}</span>
      <GrainButtons />
    </div>
  );
}

function GrainButtons() {
  const words = useWords().transport.grain;
  const grain = useGrain();
  const reason = useReasons();
  return (
    <div className={grainControlStyles.row} role="group" aria-label={words.label}>
      {stepUnits.map((each) => {
        const off = reason(each);
        return (
          <button
            key={each}
            type="button"
            aria-pressed={each === grain}
            aria-disabled={off !== null || undefined}
            title={off ?? words.titles[each]}
            onClick={() => {
              if (off === null) setGrain(each);
            }}
          >
            {words.names[each]}
          </button>
        );
      })}
    </div>
  );
}
