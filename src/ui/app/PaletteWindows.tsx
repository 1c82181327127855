/**
 * Windows for the network settings and the list of properties. Only *Show everything* has buttons for these, so the command palette
 * opens them at its own position.
 */
import { TopBarPopover } from '../components/AnchoredPopover.tsx';
import { NetworkSettings } from '../features/faults/NetworkSettings.tsx';
import { InvariantList } from '../features/invariants/InvariantList.tsx';
import { useAllWords } from '../state/language.tsx';
import { usePageState } from '../state/PageProvider.tsx';

export function NetworkSettingsWindow({ onClose }: { onClose: () => void }) {
  return (
    <TopBarPopover anchor="palette" title={useAllWords().faults.network.label} width={322} onClose={onClose}>
      <NetworkSettings />
    </TopBarPopover>
  );
}

export function InvariantListPopover({ onClose }: { onClose: () => void }) {
  const { invariants, frame } = useAllWords();
  const isCompared = usePageState(({ second }) => second !== null);
  return (
    <TopBarPopover anchor="palette" title={invariants.label} width={462} onClose={onClose}>
      <InvariantList onGo={onClose} heading={isCompared ? frame.ofFirstCluster(invariants.label) : null} />
    </TopBarPopover>
  );
}
