import { useMemo } from 'react';
import { COLOURS, colouredByNumber, colouredForBoth } from '../../session/facts/colouredTerms.ts';
import { ledTermsOf } from '../../session/foreign/terms.ts';
import { useTermColours } from '../components/useTermColours.ts';
import { ForeignView } from '../features/foreign/ForeignView.tsx';
import { useForeign, useLogs } from '../state/foreign/foreignStore.ts';
import { useClusterState } from '../state/useClusterState.ts';
import { RunBeside, type RunBesideProps } from './RunBeside.tsx';

export { ForeignBar } from '../features/foreign/ForeignBar.tsx';

/** Logs of another system, and beside them, if wanted, the playground's run. */
export function ForeignPage(run: RunBesideProps) {
  return (
    <>
      <ColoursOfLogs />
      <ForeignView run={<RunBeside {...run} />} />
    </>
  );
}

/** A log is read as a whole, so leaders after the selected line have colours too, while some are free. The run beside it gets what's left. */
function ColoursOfLogs(): null {
  const logs = useLogs();
  const led = useMemo(() => ledTermsOf(logs.read.trace, logs.read.terms), [logs]);
  const next = useForeign(({ place }) => logs.nextTo(place, 1)) ?? Infinity;
  const ofRun = useClusterState(({ frame }) => frame.colouredTerms ?? [], 'shallow');
  const beside = useForeign((state) => state.beside);
  const known = led.filter(({ event }, i) => i < COLOURS || event < next).map(({ term }) => term);
  useTermColours(colouredForBoth(colouredByNumber(known).terms, beside ? ofRun : []));
  return null;
}
