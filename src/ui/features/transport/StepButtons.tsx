// The buttons that step back and forward, and the control that chooses how far one step goes.

import { SkipBack, SkipForward } from 'lucide-react';
import { type StepUnit, stepUnits } from '../../../trace/stepUnit.ts';
import { IconButton, TextMenu } from '../../components/Controls.tsx';
import { useAllWords } from '../../state/language.tsx';
import { useClusterState, usePage } from '../../state/PageProvider.tsx';
import { setStepUnit, stepBack, stepForward, useStepUnit } from '../../state/stepping.ts';
import { raftGuaranteesApply } from '../../../session/facts/clusterFacts.ts';

/**
 * The props of the playback buttons. Set `hideShortcuts` where the page doesn't handle keyboard shortcuts, so that tooltips don't
 * mention them.
 */
interface PlaybackButtonProps {
  readonly hideShortcuts?: boolean;
}

export function StepBackButton({ hideShortcuts = false }: PlaybackButtonProps) {
  const page = usePage();
  const words = useAllWords().transport;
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
  const words = useAllWords().transport;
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

/** Returns a function that says why a step unit is unavailable in this run, or null if it is available. */
export function useStepUnitDisabledReason(): (stepUnit: StepUnit) => string | null {
  const words = useAllWords().transport.grain;
  const cannotViolate = useClusterState(
    ({ frame }) => frame.hidesConclusions !== true && raftGuaranteesApply(frame) && frame.invariants.every(({ undecided }) => !undecided),
  );
  return (stepUnit) => (stepUnit === 'violation' && cannotViolate ? words.noViolation : null);
}

/** Renders the menu that chooses how far the step buttons move the playback. */
export function StepUnitMenu() {
  const words = useAllWords().transport.grain;
  const stepUnit = useStepUnit();
  const reason = useStepUnitDisabledReason();
  return (
    <TextMenu
      label={words.label}
      title={words.title}
      aria-label={words.spoken(stepUnit)}
      align="start"
      entries={stepUnits.map((each) => ({
        label: words.names[each],
        detail: words.titles[each],
        checked: each === stepUnit,
        disabledReason: reason(each),
        run: () => setStepUnit(each),
      }))}
    >
      {words.by(stepUnit)}
    </TextMenu>
  );
}
