/** Assembles the Clients panel from components in different feature folders, which may not import each other. */
import { UserSentRequestsSection } from '../features/client/RequestList.tsx';
import { ClientsPanel } from '../features/clients/ClientsPanel.tsx';

/** Lists all requests to the cluster, from the user and from automatic clients. */
export function ClientsView() {
  return <ClientsPanel manualRequests={<UserSentRequestsSection />} />;
}
