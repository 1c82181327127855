import { SkipBack, SkipForward } from 'lucide-react';
import { IconButton } from '../../components/IconButton.tsx';
import { usePage } from '../../state/PageProvider.tsx';
import { useWords } from '../../state/WordsProvider.tsx';
import { stepBack, stepOn, useGrain } from '../../state/stepping.ts';
import { useClusterState } from '../../state/useClusterState.ts';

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
