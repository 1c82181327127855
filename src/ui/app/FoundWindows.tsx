/** What has its button only on the page with everything. The palette opens these in its own place, on any page. */
import { BarWindow } from '../components/AtButton.tsx';
import { NetworkDials } from '../features/faults/NetworkDials.tsx';
import { InvariantList } from '../features/invariants/InvariantList.tsx';
import { useWords } from '../state/language.tsx';

export function NetworkWindow({ onClose }: { onClose: () => void }) {
  return (
    <BarWindow anchor="palette" title={useWords().faults.network.label} width={322} onClose={onClose}>
      <NetworkDials />
    </BarWindow>
  );
}

export function PropertiesWindow({ onClose }: { onClose: () => void }) {
  return (
    <BarWindow anchor="palette" title={useWords().invariants.label} width={462} onClose={onClose}>
      <InvariantList onGo={onClose} />
    </BarWindow>
  );
}
