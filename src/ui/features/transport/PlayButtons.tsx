// Play, pause, steps, and how far a step goes.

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

/** `keyless`: the page leaves keys alone, so none is named. */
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

/** A step back, play or pause, a step forward. */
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

/** Why a step of this grain leads nowhere in this run; null: it may lead somewhere. */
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

/** How far a step goes: all choices in view, or a menu where room ends. */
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

/** The choices by themselves, under a heading. */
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
