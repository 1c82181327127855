// Renders the client bar: a form for sending requests to the cluster by hand, and the outcome of the newest request.

import { Check, ChevronUp, CircleHelp, Hourglass, RotateCcw, UserRoundPlus, X } from 'lucide-react';
import { useState } from 'react';
import type { LogIndex, NodeId } from '../../../raft/types.ts';
import { currentLeader } from '../../../session/facts/clusterFacts.ts';
import { logIndexOfRequest, type ClientRequestSummary, summarizeClientRequest } from '../../../session/facts/eventWindow.ts';
import type { RequestRecord, TraceEvent } from '../../../trace/event.ts';
import { requestFromRecord } from '../../../trace/request.ts';
import { IconButton } from '../../components/Controls.tsx';
import { LazyBoundary, lazyComponent } from '../../components/lazyComponent.tsx';
import { Menu, Popover } from '../../components/Menu.tsx';
import { RunAnnouncement } from '../../components/RichTextView.tsx';
import { useAllWords } from '../../state/language.tsx';
import { useClusterState } from '../../state/PageProvider.tsx';
import { openDialog } from '../../state/uiStore.ts';
import { useIsTimed } from '../../state/useIsTimed.ts';
import { ClientForm } from './ClientForm.tsx';
import { type ClientBarState, useClientBarState } from './useClientBarState.ts';
import requestsStyles from './Requests.module.css';
import styles from './ClientBar.module.css';

/** Shows a request's state as an icon: an hourglass (waiting), a check (done), a cross (refused) or a question mark (unknown). */
export function RequestStateIcon({ state }: { state: ClientRequestSummary['state'] }) {
  const label = useAllWords().client.states[state];
  switch (state) {
    case 'waiting':
      return <Hourglass size={13} className={requestsStyles.waiting} aria-label={label} />;
    case 'done':
      return <Check size={14} className={requestsStyles.done} aria-label={label} />;
    case 'refused':
      return <X size={14} className={requestsStyles.refused} aria-label={label} />;
    case 'unknown':
      return <CircleHelp size={14} className={requestsStyles.unknown} aria-label={label} />;
  }
}

/** Renders a button such as "Ask S5" that resends a refused request to the leader named in the refusal. Renders nothing if `to` is null. */
export function RedirectButton({ request, to, client }: { request: RequestRecord; to: NodeId | null; client: ClientBarState }) {
  const words = useAllWords().client;
  if (to === null) return null;
  return (
    <button type="button" className={requestsStyles.resend} onClick={() => client.send(to, requestFromRecord(request))}>
      {words.ask(to)}
    </button>
  );
}

/**
 * Renders a menu that resends the identical request to a node of the user's choice. A command with a client id and sequence
 * number still takes effect only once (thesis §6.3).
 */
export function RetryMenu({ request, client }: { request: RequestRecord; client: ClientBarState }) {
  const words = useAllWords().client;
  const nodes = useClusterState((state) => state.frame.nodes.map((node) => node.id), 'shallow');
  const leader = useClusterState((state) => currentLeader(state.frame)?.id ?? null);
  if (request.op === 'change' || request.op === 'transfer') return null;
  const stamped = request.op === 'propose' && request.command?.client !== undefined;
  const again = request.op === 'read' ? 'read' : stamped ? 'once' : 'again';
  return (
    <Menu
      label={words.retryAt}
      trigger={
        <button type="button" className={requestsStyles.retry} aria-label={words.retry} title={words.retryTitle[again]}>
          <RotateCcw size={13} aria-hidden />
        </button>
      }
      entries={nodes.map((id) => ({
        label: words.retryChoice(id, id === leader ? 'leader' : id === request.to ? 'before' : null),
        run: () => client.send(id, requestFromRecord(request)),
      }))}
    />
  );
}

/**
 * Returns whether a request was answered from its client's session because the command had already been applied (thesis §6.3).
 * @param index the log index at which the leader appended the command; if it is null (unknown), the result is false
 */
export function wasDeduplicated(request: RequestRecord, index: LogIndex | null, events: readonly TraceEvent[]): boolean {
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

// Loaded lazily: the list brings in the code that predicts pending replies, and few users need it straight away.
const RequestList = lazyComponent(async () => (await import('./RequestList.tsx')).RequestList);

/** Shows the newest request in the bar. A click opens the list of recent requests. */
function RequestHistory({ client }: { client: ClientBarState }) {
  const words = useAllWords().client;
  const [open, setOpen] = useState(false);
  const newest = client.requests.at(-1);
  return (
    <div className={requestsStyles.history}>
      {newest === undefined ? (
        <span className={requestsStyles.none}>{words.none}</span>
      ) : (
        <>
          <Popover
            label={words.requests}
            side="top"
            align="end"
            open={open}
            onOpenChange={setOpen}
            className={requestsStyles.surface ?? ''}
            trigger={
              <button type="button" className={requestsStyles.newest} title={words.show}>
                <NewestRequestSummary request={newest} />
                <ChevronUp size={14} aria-hidden />
              </button>
            }
          >
            <LazyBoundary>
              <RequestList client={client} />
            </LazyBoundary>
          </Popover>
          <RedirectButton request={newest} to={summarizeClientRequest(newest).redirect} client={client} />
          <RetryMenu request={newest} client={client} />
        </>
      )}
      {/* The narration reports writes, but not reads. */}
      <RunAnnouncement text={newest?.op === 'read' ? `${words.asked(newest)} ${words.outcome(newest, null)}` : ''} />
    </div>
  );
}

function NewestRequestSummary({ request }: { request: RequestRecord }) {
  const words = useAllWords().client;
  const index = useClusterState((state) => logIndexOfRequest(request, state.events));
  const repeated = useClusterState((state) => wasDeduplicated(request, index, state.events));
  const { state, tookMs } = summarizeClientRequest(request);
  const isTimed = useIsTimed();
  const command = words.asked(request);
  const outcome = `${words.outcome(request, index)}${repeated ? words.notAgain : ''}`;
  const whole = [command, outcome, words.took(isTimed ? tookMs : null)].filter((part) => part !== '').join(' · ');
  return (
    <>
      <RequestStateIcon state={state} />
      <span className={requestsStyles.words} title={whole.slice(0, 400)}>
        {command.slice(0, 40)} <span>{outcome}</span>
      </span>
    </>
  );
}

/** Lets the user act as a client of the cluster: send a read or a write to a node, and see the outcome. */
export function ClientBar() {
  const words = useAllWords().client;
  const client = useClientBarState();
  return (
    <div className={styles.bar}>
      <ClientForm onSend={client.send} />
      <RequestHistory client={client} />
      <IconButton label={words.addActing} shortcut="K" onClick={() => openDialog('client')}>
        <UserRoundPlus size={15} aria-hidden />
      </IconButton>
    </div>
  );
}
