// The menu of all built-in experiments.

import type { ReactNode } from 'react';
import { assertDefined } from '../../../base/assert.ts';
import { builtInExperiment, builtInExperimentJson } from '../../../experiments/builtInExperiments.ts';
import { Menu } from '../../components/Menu.tsx';
import { translateToPageLanguage } from '../../state/language.tsx';
import { openExperiment } from './entries.ts';
import { usePage } from '../../state/PageProvider.tsx';

export function QuestionsMenu({ label, trigger }: { label: string; trigger: ReactNode }) {
  const page = usePage();
  const entries = () =>
    Object.keys(builtInExperimentJson).map((id) => ({
      label: translateToPageLanguage(assertDefined(builtInExperiment(id), id).name),
      run: () => void openExperiment(page, id),
    }));
  return <Menu label={label} trigger={trigger} entries={entries} align="start" />;
}
