/**
 * A hook that asks the simulation worker what hypothetical inputs would do at the current playback position. It asks again
 * whenever that position or the inputs change.
 */
import { useEffect, useMemo, useState } from 'react';
import type { DryRunResult } from '../../session/contract/dryRun.ts';
import { LatestOnlyQueue } from '../../session/page/channel/latestOnlyQueue.ts';
import type { HypotheticalInput } from '../../simulation/hypothetical.ts';
import { useCluster, useClusterState, usePageState } from './PageProvider.tsx';

/** Hypothetical inputs to try on a copy of the simulation. `key` identifies them, because equal inputs may arrive as new objects. */
export interface DryRunQuery {
  readonly key: string;
  readonly what: readonly HypotheticalInput[];
}

type DryRunResults = readonly (DryRunResult | null)[];

/**
 * Simulates what each hypothetical input would do at the current playback position, and returns the results in order. While new
 * results are pending, returns those of the previous position. Null if there are no inputs, or no results for this `key` yet.
 */
export function useDryRun(query: DryRunQuery): DryRunResults | null {
  const cluster = useCluster();
  const playing = usePageState((state) => state.playing);
  const moment = useClusterState(({ frame }) => `${frame.branch} ${frame.eventCount} ${frame.time}`);
  const [result, setResult] = useState<{ readonly key: string; readonly answers: DryRunResults } | null>(null);
  const latest = useMemo(
    () =>
      new LatestOnlyQueue<DryRunQuery, DryRunResults>(
        ({ what }) => cluster.dryRun(what),
        ({ key }, answers) => {
          setResult({ key, answers });
        },
      ),
    [cluster],
  );
  useEffect(() => {
    if (query.what.length > 0) latest.submit(query);
  }, [latest, query, moment, playing]);
  return result?.key === query.key && query.what.length > 0 ? result.answers : null;
}
