/** Lists the requests that the user sent by hand with their outcomes, either in the client bar's popover or in the Clients panel. */
import { predictClientReply } from '../../../session/facts/requestAttempts.ts';
import { logIndexOfRequest, summarizeClientRequest } from '../../../session/facts/eventWindow.ts';
import { Switch } from '../../components/Field.tsx';
import { useCluster, useClusterState } from '../../state/PageProvider.tsx';
import { useAllWords } from '../../state/language.tsx';
import { useIsTimed } from '../../state/useIsTimed.ts';
import { RedirectButton, RequestStateIcon, RetryMenu, wasDeduplicated } from './ClientBar.tsx';
import styles from './Requests.module.css';
import { type ClientBarState, useClientBarState } from './useClientBarState.ts';

const MAX_LISTED_REQUESTS = 60;

/** Renders the popover of the bar for sending client requests by hand: the switch for following redirects, and the recent requests. */
export function RequestList({ client }: { client: ClientBarState }) {
  const words = useAllWords().client;
  return (
    <div className={styles.list}>
      <Switch {...words.follow} checked={client.followRedirect} onChange={client.setFollowRedirect} />
      <RecentRequests client={client} />
    </div>
  );
}

/** Renders the requests that the user sent by hand as a section of a panel. Renders nothing if there are none. */
export function UserSentRequestsSection() {
  const words = useAllWords().client;
  const client = useClientBarState();
  if (client.requests.length === 0) return null;
  return (
    <section className={styles.list} aria-label={words.byHand}>
      <strong>{words.byHand}</strong>
      <RecentRequests client={client} />
    </section>
  );
}

/** Lists the recent requests and their outcomes, newest first. */
function RecentRequests({ client }: { client: ClientBarState }) {
  const words = useAllWords().client;
  const { store } = useCluster();
  const isTimed = useIsTimed();
  // Subscribe to the predicted replies too, because they can change while the requests stay the same.
  useClusterState((now) => client.requests.slice(-MAX_LISTED_REQUESTS).map((request) => predictClientReply(request, now)?.kind), 'shallow');
  const state = store.getState();
  const { events } = state;
  const newestFirst = client.requests.slice(-MAX_LISTED_REQUESTS).reverse();
  return (
    <ol aria-label={words.recent}>
      {newestFirst.map((request) => {
        const index = logIndexOfRequest(request, events);
        const story = summarizeClientRequest(request);
        const command = words.asked(request);
        const ahead = predictClientReply(request, state);
        return (
          <li key={request.id} className={styles.item}>
            <RequestStateIcon state={story.state} />
            <span className={styles.command} title={command}>
              {command.slice(0, 80)}
            </span>
            <span className={styles.asked}>{words.whereAndWhen(request.to, isTimed ? request.submittedAt : null)}</span>
            <span className={styles.outcome}>
              {words.outcome(request, index)}
              {wasDeduplicated(request, index, events) && words.fromSession}
              {ahead !== null && <span>{words.answerAhead(ahead)}</span>}
              <RedirectButton request={request} to={story.redirect} client={client} />
            </span>
            <span className={styles.took}>
              {isTimed && words.took(story.tookMs)}
              <RetryMenu request={request} client={client} />
            </span>
          </li>
        );
      })}
    </ol>
  );
}
