// One request in a line: how it stands, whether it was answered from its session, and asking again.

import { Check, CircleHelp, Hourglass, RotateCcw, X } from 'lucide-react';
import type { LogIndex, NodeId } from '../../../raft/types.ts';
import { newestLeader } from '../../../session/facts/clusterFacts.ts';
import type { RequestStory } from '../../../session/facts/eventWindow.ts';
import type { RequestRecord, TraceEvent } from '../../../trace/event.ts';
import { askedBy } from '../../../trace/request.ts';
import { Menu } from '../../components/Menu.tsx';
import { useWords } from '../../state/language.tsx';
import { useClusterState } from '../../state/PageProvider.tsx';
import type { ClientBarState } from './useClient.ts';
import styles from './Requests.module.css';

/** How a request stands, by form: hourglass, check, cross, question mark. */
export function RequestMark({ state }: { state: RequestStory['state'] }) {
  const label = useWords().client.states[state];
  switch (state) {
    case 'waiting':
      return <Hourglass size={13} className={styles.waiting} aria-label={label} />;
    case 'done':
      return <Check size={14} className={styles.done} aria-label={label} />;
    case 'refused':
      return <X size={14} className={styles.refused} aria-label={label} />;
    case 'unknown':
      return <CircleHelp size={14} className={styles.unknown} aria-label={label} />;
  }
}

/** `Ask S5`, for a request that was refused by a node that knows who leads. */
export function Redirect({ request, to, client }: { request: RequestRecord; to: NodeId | null; client: ClientBarState }) {
  const words = useWords().client;
  if (to === null) return null;
  return (
    <button type="button" className={styles.resend} onClick={() => client.send(to, askedBy(request))}>
      {words.ask(to)}
    </button>
  );
}

/** The very same request again, to the same node or another: with its client's number it takes effect once. T6.3 */
export function Retry({ request, client }: { request: RequestRecord; client: ClientBarState }) {
  const words = useWords().client;
  const nodes = useClusterState((state) => state.frame.nodes.map((node) => node.id), 'shallow');
  const leader = useClusterState((state) => newestLeader(state.frame)?.id ?? null);
  if (request.op === 'change' || request.op === 'transfer') return null;
  const stamped = request.op === 'propose' && request.command?.client !== undefined;
  const again = request.op === 'read' ? 'read' : stamped ? 'once' : 'again';
  return (
    <Menu
      label={words.retryAt}
      trigger={
        <button type="button" className={styles.retry} aria-label={words.retry} title={words.retryTitle[again]}>
          <RotateCcw size={13} aria-hidden />
        </button>
      }
      entries={nodes.map((id) => ({
        label: words.retryChoice(id, id === leader ? 'leader' : id === request.to ? 'before' : null),
        run: () => client.send(id, askedBy(request)),
      }))}
    />
  );
}

// Whether a request was answered from its client's session, because the command had taken effect before. T6.3

/** `index`: where the leader put the command; null: not known, and so neither is this. */
export function wasRepeated(request: RequestRecord, index: LogIndex | null, events: readonly TraceEvent[]): boolean {
  if (index === null || request.op !== 'propose' || request.command?.client === undefined) return false;
  const { client, seq } = request.command;
  for (let i = events.length - 1; i >= 0; i -= 1) {
    const event = events[i];
    if (event === undefined || event.time < request.submittedAt) return false;
    for (const { what, values } of event.notes) {
      if (what === 'commandRepeated' && values.index === index && values.client === client && values.seq === seq) return true;
    }
  }
  return false;
}
