// The client bar: its form, and what became of the newest request.

import { ChevronUp, UserRoundPlus } from 'lucide-react';
import { useState } from 'react';
import { requestIndex, requestStory } from '../../../session/facts/eventWindow.ts';
import type { RequestRecord } from '../../../trace/event.ts';
import { IconButton } from '../../components/Controls.tsx';
import { Late, lazyPart } from '../../components/lazyPart.tsx';
import { Popover } from '../../components/Popover.tsx';
import { useWords } from '../../state/language.tsx';
import { useClusterState } from '../../state/PageProvider.tsx';
import { openDialog } from '../../state/uiStore.ts';
import { ClientForm } from './ClientForm.tsx';
import { Redirect, RequestMark, Retry, wasRepeated } from './RequestLine.tsx';
import { type ClientBarState, useClient } from './useClient.ts';
import requestsStyles from './Requests.module.css';
import styles from './ClientBar.module.css';

// With the facts about answers to come it is much for what is seldom the first thing somebody wants.
const RequestList = lazyPart(async () => (await import('./RequestList.tsx')).RequestList);

/** The newest request in the bar; a click opens the list of the recent ones. */
function RequestHistory({ client }: { client: ClientBarState }) {
  const words = useWords().client;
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
              <button type="button" className={requestsStyles.newest} aria-label={words.show}>
                <NewestWords request={newest} />
                <ChevronUp size={14} aria-hidden />
              </button>
            }
          >
            <Late>
              <RequestList client={client} />
            </Late>
          </Popover>
          <Redirect request={newest} to={requestStory(newest).redirect} client={client} />
          <Retry request={newest} client={client} />
        </>
      )}
    </div>
  );
}

function NewestWords({ request }: { request: RequestRecord }) {
  const words = useWords().client;
  const index = useClusterState((state) => requestIndex(request, state.events));
  const repeated = useClusterState((state) => wasRepeated(request, index, state.events));
  const { state, tookMs } = requestStory(request);
  const command = words.asked(request);
  const outcome = `${words.outcome(request, index)}${repeated ? words.notAgain : ''}`;
  const whole = [command, outcome, words.took(tookMs)].filter((part) => part !== '').join(' · ');
  return (
    <>
      <RequestMark state={state} />
      <span className={requestsStyles.words} title={whole.slice(0, 400)}>
        {command.slice(0, 40)} <span>{outcome}</span>
      </span>
    </>
  );
}

/** A client of the cluster: asks it to change the dict, and tells what became of that. */
export function ClientBar() {
  const words = useWords().client;
  const client = useClient();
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
