// The hooks through which the views of the raftos lab read its facts and texts.

import { type LabFacts, labFacts } from '../../../session/facts/lab/labFacts.ts';
import { useCatalogue } from '../language.tsx';
import { useClusterState } from '../PageProvider.tsx';

export const useLabWords = () => useCatalogue('lab');

export function useLabFacts(): LabFacts {
  // Select a JSON string, so that frames with the same facts don't cause a re-render.
  return JSON.parse(useClusterState(({ frame }) => JSON.stringify(labFacts(frame)))) as LabFacts;
}
