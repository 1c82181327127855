// The hooks through which the recorder's views read the recording and their texts.

import { useMemo } from 'react';
import type { RecordingResults } from '../../../session/contract/recording.ts';
import type { ScenarioDocument } from '../../../trace/scenario.ts';
import { useCatalogue } from '../language.tsx';
import { useClusterState } from '../PageProvider.tsx';
import { parseRecording } from './recording.ts';

export const useRecorderWords = () => useCatalogue('recorder');

/** The views can render once more after another run has replaced the recording. */
const noRecording = {
  scenario: { version: 1, cluster: { nodes: [] } },
  results: { steps: [], nodes: [], violated: [], changedStep: -1 },
} as const;

export function useRecording(): { readonly scenario: ScenarioDocument; readonly results: RecordingResults } {
  const story = useClusterState((state) => state.story);
  return useMemo(
    () => (story?.recording === undefined ? noRecording : { scenario: parseRecording(story.document), results: story.recording }),
    [story],
  );
}
