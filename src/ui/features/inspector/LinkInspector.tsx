import type { NodeId } from '../../../raft/types.ts';
import type { Frame } from '../../../session/contract/frame.ts';
import { isCut } from '../../../session/facts/clusterFacts.ts';
import { Button } from '../../components/Button.tsx';
import { useCluster } from '../../state/PageProvider.tsx';
import { useAllWords } from '../../state/WordsProvider.tsx';
import { useClusterState } from '../../state/useClusterState.ts';
import { FactTable } from './FactTable.tsx';
import { InspectorHead } from './InspectorHead.tsx';
import inspector from './Inspector.module.css';
import { MessageRows } from './MessageRows.tsx';
import { useCalm } from '../../state/calmPage.ts';

/** One link, both directions: whether it carries messages, and which are on it. */
export function LinkInspector({ a, b }: { a: NodeId; b: NodeId }) {
  const { link: own } = useAllWords().inspector;
  const frame = useClusterState((state) => state.frame);
  const there = isCut(frame, a, b);
  const back = isCut(frame, b, a);
  const state = there && back ? 'cut' : there || back ? 'half' : 'open';
  return (
    <>
      <InspectorHead kicker={own.kicker} title={own.title(a, b, state)} actions={<LinkActions a={a} b={b} there={there} back={back} />} />
      <div className={inspector.block}>
        <FactTable
          title={own.direction}
          columns={[`${a} → ${b}`, `${b} → ${a}`]}
          rows={[
            { label: own.state, values: [own.states[there ? 'cut' : 'open'], own.states[back ? 'cut' : 'open']] },
            { label: own.onTheWay, values: [onTheWay(frame, a, b).length, onTheWay(frame, b, a).length] },
            { label: own.latency, values: [own.range(frame.network.latencyMs), own.range(frame.network.latencyMs)], hint: own.latencyHint },
          ]}
        />
        {(there || back) && <p className={inspector.meta}>{own.lostInCut}</p>}
      </div>
      <OnTheWay frame={frame} a={a} b={b} />
    </>
  );
}

function onTheWay(frame: Frame, from: NodeId, to: NodeId) {
  return frame.inFlight.filter(({ message }) => message.from === from && message.to === to);
}

function LinkActions({ a, b, there, back }: { a: NodeId; b: NodeId; there: boolean; back: boolean }) {
  const { link: own } = useAllWords().inspector;
  const cluster = useCluster();
  const links = [
    { from: a, to: b, cut: there },
    { from: b, to: a, cut: back },
  ];
  const act = (type: 'cut' | 'heal', which: typeof links) => () =>
    void cluster.command({ type, links: which.map(({ from, to }) => ({ from, to })) });
  return (
    <>
      {links.every((link) => !link.cut) && (
        <Button
          onClick={act(
            'cut',
            links.filter((link) => !link.cut),
          )}
        >
          {own.cutBoth}
        </Button>
      )}
      {links.every((link) => link.cut) && (
        <Button
          onClick={act(
            'heal',
            links.filter((link) => link.cut),
          )}
        >
          {own.healBoth}
        </Button>
      )}
      {links.map((link) => (
        <Button key={link.from} onClick={act(link.cut ? 'heal' : 'cut', [link])}>
          {own.act(link.cut, link.from, link.to)}
        </Button>
      ))}
    </>
  );
}

function OnTheWay({ frame, a, b }: { frame: Frame; a: NodeId; b: NodeId }) {
  const { link: own } = useAllWords().inspector;
  const messages = [...onTheWay(frame, a, b), ...onTheWay(frame, b, a)];
  // The calm page has sliders below, which rows that come and go would move.
  if (useCalm() || messages.length === 0) return null;
  return (
    <section className={inspector.block} aria-label={own.messages}>
      <MessageRows title={own.messagesTitle} messages={messages} tell={({ message }) => `${message.from} → ${message.to}`} />
    </section>
  );
}
