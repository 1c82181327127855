// Shows how to check a solution of the MIT lab with the command `lab`, and offers a failed run as an example.

import { Button } from '../../components/Button.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { useLazyDialogWords } from '../../state/language.tsx';
import { usePage } from '../../state/PageProvider.tsx';
import { CommandList } from './CommandList.tsx';
import { navigateAfter } from '../../state/navigation.ts';

export function MitLabDialog({ onChooseFiles, onClose }: { onChooseFiles: () => void; onClose: () => void }) {
  const { mitLab: words, entries } = useLazyDialogWords().explore;
  const page = usePage();
  const closeAnd = (action: () => unknown) => (): void => {
    onClose();
    action();
  };
  const openExample = () => navigateAfter(page, import('./exampleLabRun.ts'), ({ openExampleLabRun }) => openExampleLabRun());
  return (
    <Dialog
      title={entries.mitLab}
      detail={words.detail}
      width={640}
      textOnly
      onClose={onClose}
      footer={
        <>
          <Button onClick={closeAnd(onChooseFiles)}>{words.choose}</Button>
          <Button look="strong" onClick={closeAnd(openExample)}>
            {words.example}
          </Button>
        </>
      }
    >
      <p>{words.where}</p>
      <CommandList commands={words.commands} />
      <p>{words.needs}</p>
    </Dialog>
  );
}
