/** Tells views whether a time means anything in the run. */
import { timelineAxisOf } from '../../session/facts/timeline/timelineData.ts';
import { useClusterState } from './PageProvider.tsx';

/** Returns false in a manual run, which is counted in events because its clock doesn't advance by itself. */
export function useIsTimed(): boolean {
  return useClusterState(timelineAxisOf) === 'time';
}
