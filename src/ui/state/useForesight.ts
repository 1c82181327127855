/** What the engine says would happen now, asked again whenever the moment or the question changes. */
import { useEffect, useMemo, useState } from 'react';
import type { DryRunResult } from '../../session/contract/foresight.ts';
import { LatestOnlyQueue } from '../../session/page/channel/engineClient.ts';
import type { HypotheticalInput } from '../../simulation/suppose.ts';
import { useCluster, useClusterState, usePageState } from './PageProvider.tsx';

/** A question, and what tells it from another: the same one may be put in new objects. */
export interface Supposed {
  readonly key: string;
  readonly what: readonly HypotheticalInput[];
}

type Foresights = readonly (DryRunResult | null)[];

/** The answers in order, of the moment before while the new ones are on their way; null: not there yet, or nothing is asked. */
export function useForesight(supposed: Supposed): Foresights | null {
  const cluster = useCluster();
  const playing = usePageState((state) => state.playing);
  const moment = useClusterState(({ frame }) => `${frame.branch} ${frame.eventCount} ${frame.time}`);
  const [told, setTold] = useState<{ readonly key: string; readonly answers: Foresights } | null>(null);
  const latest = useMemo(
    () =>
      new LatestOnlyQueue<Supposed, Foresights>(
        ({ what }) => cluster.dryRun(what),
        ({ key }, answers) => {
          setTold({ key, answers });
        },
      ),
    [cluster],
  );
  useEffect(() => {
    if (supposed.what.length > 0) latest.submit(supposed);
  }, [latest, supposed, moment, playing]);
  return told?.key === supposed.key && supposed.what.length > 0 ? told.answers : null;
}
