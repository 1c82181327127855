// The menu *Add a step*: the suggested steps, and a second menu for each node's disk.

import { Plus } from 'lucide-react';
import { useState } from 'react';
import { editableToPlainText } from '../../../i18n/editableText.ts';
import type { NodeFrame } from '../../../session/contract/frame.ts';
import { suggestSteps } from '../../../session/facts/recorder/recorderActions.ts';
import { Button } from '../../components/Button.tsx';
import { buildDiskMenu } from '../../components/diskMenu.ts';
import { ContextMenu, Menu } from '../../components/Menu.tsx';
import type { MenuEntry } from '../../components/menuEntry.ts';
import { useAllWords } from '../../state/language.tsx';
import { useClusterState, usePage } from '../../state/PageProvider.tsx';
import { insertStep } from '../../state/recorder/recording.ts';
import { useRecorderWords } from '../../state/recorder/useRecording.ts';

export function AddStepMenu() {
  const page = usePage();
  const words = useRecorderWords();
  const { disk } = useAllWords().stageMenus.menu;
  const [anchor, setAnchor] = useState<HTMLElement | null>(null);
  const [chosen, choose] = useState<NodeFrame | null>(null);
  const useEntries = (): MenuEntry[] => {
    const frame = useClusterState((state) => state.frame);
    return [
      ...suggestSteps(frame).map((step) => ({ label: editableToPlainText(words.step(step)), run: () => void insertStep(page, step) })),
      'separator',
      ...frame.nodes.map((node) => ({ label: words.diskSteps(node.id), run: () => choose(node) })),
    ];
  };
  return (
    <div ref={setAnchor}>
      <Menu
        label={words.addStep}
        align="start"
        entries={useEntries}
        trigger={
          <Button look="quiet" icon={<Plus size={15} aria-hidden />}>
            {words.addStep}
          </Button>
        }
      />
      {chosen !== null && (
        <ContextMenu
          at={anchor?.getBoundingClientRect() ?? null}
          label={disk.of(chosen.id)}
          entries={buildDiskMenu(page.first, chosen, disk)}
          onClose={() => choose(null)}
        />
      )}
    </div>
  );
}
