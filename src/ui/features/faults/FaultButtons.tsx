// Trouble from the stage's toolbar: crashing the leader, cutting and slowing the network, and the autopilot.

import { Gauge, Split, Zap } from 'lucide-react';
import { currentLeader } from '../../../session/facts/clusterFacts.ts';
import { partitionShapes, planPartition } from '../../../session/facts/partitionShapes.ts';
import { crashLeader } from '../../../session/page/pageActs.ts';
import { Button } from '../../components/Button.tsx';
import { Late, lazyPart } from '../../components/lazyPart.tsx';
import { Menu, Popover } from '../../components/Menu.tsx';
import type { MenuEntry } from '../../components/menuEntry.ts';
import { useWords } from '../../state/language.tsx';
import { useCluster, useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { openDialog } from '../../state/uiStore.ts';
import styles from './FaultButtons.module.css';

/** Network and disk settings in few words. */
export function formatMsRange([low, high]: readonly [number, number]): string {
  return low === high ? `${low} ms` : `${low}–${high} ms`;
}

/** A probability as percent, as exact as it was set: 0.025 is `2.5 %`. */
export function formatPercent(probability: number): string {
  return `${Math.round(probability * 10_000) / 100} %`;
}

/**
 * The top of a slider that shows `value`: a round number above it, so that a
 * value typed elsewhere (a preset, a scenario) has its place on the track.
 */
export function sliderMax(value: number, least: number): number {
  let max = least;
  while (max < value) max *= 2;
  return max;
}

// Sliders are heavy and seldom the first thing somebody wants.
const NetworkDials = lazyPart(async () => (await import('./NetworkDials.tsx')).NetworkDials);

/** Latency and loss as they are now, in the stage's toolbar; a click opens the dials. */
export function NetworkPopover() {
  const words = useWords().faults.network;
  const latency = useClusterState((state) => formatMsRange(state.frame.network.latencyMs));
  const loss = useClusterState((state) => formatPercent(state.frame.network.loss));
  return (
    <Popover
      label={words.label}
      side="top"
      trigger={
        <button type="button" className={styles.readout} aria-label={words.summary(latency, loss)} title={words.title}>
          <Gauge size={15} aria-hidden data-stands />
          <span data-yields={6}>
            <span data-yields={2}>{words.latency} </span>
            <span className={styles.value}>{latency}</span>
          </span>
          <span data-yields={5}>
            <span data-yields={2}>{words.loss} </span>
            <span className={styles.value}>{loss}</span>
          </span>
        </button>
      }
    >
      <Late fallback={<div className={styles.popoverRoom} />}>
        <NetworkDials />
      </Late>
    </Popover>
  );
}

// Trouble from the stage's toolbar: crashing the leader, cutting the network, and the autopilot.

/** While trouble comes by itself: that it does, and the way to stop it. */
export function AutopilotBar() {
  const page = usePage();
  const words = useWords().faults.autopilot;
  const pace = usePageState((state) => state.autopilot);
  if (pace === null) return null;
  return (
    <div className={styles.bar} role="group" aria-label={words.label}>
      <span>{words.on(pace)}</span>
      <Button onClick={() => page.setAutopilot(null)}>{words.stop}</Button>
    </div>
  );
}

/** The first experiment of everybody, one click. */
export function CrashLeaderButton() {
  const page = usePage();
  const cluster = useCluster();
  const words = useWords().faults;
  const leader = useClusterState((state) => currentLeader(state.frame)?.id ?? null);
  const first = useClusterState((state) => state.frame.nodes[0]?.id ?? null);
  return (
    <Button
      look="quiet"
      gives="crash"
      icon={<Zap size={15} aria-hidden />}
      title={words.crashLeaderTitle(leader)}
      disabledReason={leader === null ? words.noLeaderToCrash : null}
      aria-label={words.crashLeader(leader)}
      onClick={() => crashLeader(page, cluster)}
    >
      <span data-yields={4} className={styles.name}>
        <span>{leader === null ? words.crash : words.crashLeader(leader)}</span>
        {/* The room for a name, so that nothing beside it moves when a leader is lost. */}
        <span className={styles.room} aria-hidden>
          {words.crashLeader(first)}
        </span>
      </span>
    </Button>
  );
}

function useCuts(): readonly MenuEntry[] {
  const cluster = useCluster();
  const words = useWords().faults.partition;
  const frame = useClusterState((state) => state.frame);
  const shapes = partitionShapes.map((shape) => {
    const made = planPartition(frame, shape);
    return typeof made === 'string'
      ? { shape, sides: '', reason: made, commands: [] }
      : { shape, sides: made.sides.join(' | '), reason: null, commands: made.commands };
  });
  const halves = shapes.find(({ shape }) => shape === 'halves');
  return [
    ...shapes.map(({ shape, sides, reason, commands }) => {
      // In a small cluster a third may be as many as half of it.
      const why = reason ?? (shape === 'third' && sides === halves?.sides ? 'sameAsHalves' : null);
      return {
        label: words.shapes[shape],
        gives: 'partition' as const,
        detail: words.shapeDoes[shape],
        shortcut: sides,
        disabledReason: why === null ? null : words.noShape[why],
        run: () => commands.forEach((command) => void cluster.command(command)),
      };
    }),
    'separator',
    { label: words.choose, gives: 'partition', shortcut: 'G', run: () => openDialog('partition') },
    {
      label: words.healAll,
      gives: 'heal',
      shortcut: 'H',
      disabledReason: frame.cuts.length === 0 ? words.noneCut : null,
      run: () => void cluster.command({ type: 'heal', links: null }),
    },
  ];
}

/** Cuts that are made in one click, the way to groups of one’s own, and the way back. */
export function PartitionButton() {
  const words = useWords().faults.partition;
  return (
    <Menu
      label={words.title}
      align="start"
      trigger={
        <Button look="quiet" icon={<Split size={15} aria-hidden />} aria-label={words.open} title={words.openTitle}>
          <span data-yields={3}>{words.open}</span>
        </Button>
      }
      entries={useCuts}
    />
  );
}
