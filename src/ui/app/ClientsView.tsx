import { ManualRequestsSection } from '../features/client/RequestList.tsx';
import { ClientsPanel } from '../features/clients/ClientsPanel.tsx';

/** Everything that was asked of the cluster: by the reader, and by automatic clients. */
export function ClientsView() {
  return <ClientsPanel manualRequests={<ManualRequestsSection />} />;
}
