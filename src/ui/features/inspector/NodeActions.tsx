import { ChevronDown } from 'lucide-react';
import { useState } from 'react';
import type { NodeFrame } from '../../../session/contract/frame.ts';
import { MemberMenu, HandOver } from './MemberActions.tsx';
import { Button } from '../../components/Button.tsx';
import { useCluster } from '../../state/PageProvider.tsx';
import { useAllWords } from '../../state/WordsProvider.tsx';
import { useCalm } from '../../state/calmPage.ts';
import { useClusterState } from '../../state/useClusterState.ts';
import { isFreePlay } from '../../../session/facts/story/moments.ts';

/** What a person can do to a node: to its process, and to its place in the cluster. */
export function NodeActions({ node }: { node: NodeFrame }) {
  const { node: words } = useAllWords().inspector;
  const { more } = useAllWords().yourTurn;
  // A lesson may ask for any of them.
  const free = useClusterState(isFreePlay);
  const folds = useCalm() && free;
  const [open, setOpen] = useState(false);
  const cluster = useCluster();
  const { id: name, status, role } = node;
  const give = (type: 'crash' | 'restart' | 'pause' | 'resume' | 'campaign' | 'heartbeat') => () =>
    void cluster.command({ type, node: name });
  if (status === 'down') {
    return (
      <>
        <Button onClick={give('restart')}>{words.restart}</Button>
        <MemberMenu node={node} />
      </>
    );
  }
  const asleep = status === 'paused' ? words.timersStand(name) : null;
  return (
    <>
      <Button onClick={give('crash')}>{words.crash}</Button>
      {status === 'paused' ? (
        <Button onClick={give('resume')}>{words.resume}</Button>
      ) : (
        <Button onClick={give('pause')}>{words.pause}</Button>
      )}
      {folds && (
        <Button aria-expanded={open} onClick={() => setOpen(!open)}>
          {more} <ChevronDown size={13} aria-hidden />
        </Button>
      )}
      {(open || !folds) && (
        <>
          {role === 'leader' ? (
            <Button onClick={give('heartbeat')} disabledReason={asleep} title={words.heartbeatTitle}>
              {words.heartbeat}
            </Button>
          ) : (
            <Button onClick={give('campaign')} disabledReason={role === 'learner' ? words.noVote(name) : asleep} title={words.timeoutTitle}>
              {words.timeout}
            </Button>
          )}
          <HandOver node={node} />
          <MemberMenu node={node} />
        </>
      )}
    </>
  );
}
