// The fault controls in the cluster diagram's toolbar: crash the leader, partition the network, change network and disk settings,
// and stop the automatic injection of random faults.

import { Gauge, Split, Zap } from 'lucide-react';
import { formatMsRange, formatPercent } from '../../../base/numberFormat.ts';
import { currentLeader } from '../../../session/facts/clusterFacts.ts';
import { partitionPresets, planPartition } from '../../../session/facts/partitionShapes.ts';
import { crashLeader } from '../../../session/page/faultActions.ts';
import { Button } from '../../components/Button.tsx';
import { LazyBoundary, lazyComponent } from '../../components/lazyComponent.tsx';
import { Menu, Popover } from '../../components/Menu.tsx';
import type { MenuEntry } from '../../components/menuEntry.ts';
import { useAllWords } from '../../state/language.tsx';
import { useCluster, useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { openDialog } from '../../state/uiStore.ts';
import styles from './FaultButtons.module.css';

/**
 * Returns the maximum for a slider: `defaultMax`, doubled until it is at least `value`. This keeps a large value from a preset or
 * scenario on the slider's track.
 */
export function sliderMax(value: number, defaultMax: number): number {
  let max = defaultMax;
  while (max < value) max *= 2;
  return max;
}

// Loaded lazily, because the slider library is large and seldom needed at first.
const NetworkSettings = lazyComponent(async () => (await import('./NetworkSettings.tsx')).NetworkSettings);

/** Renders a toolbar button that shows the current latency and any message loss, and opens the network and disk settings. */
export function NetworkPopover() {
  const words = useAllWords().faults.network;
  const latency = useClusterState((state) => formatMsRange(state.frame.network.latencyMs));
  const loss = useClusterState((state) => formatPercent(state.frame.network.loss));
  const hasLoss = useClusterState((state) => state.frame.network.loss > 0);
  return (
    <Popover
      label={words.label}
      side="top"
      trigger={
        <button type="button" className={styles.readout} aria-label={words.summary(latency, loss)} title={words.title}>
          <Gauge size={15} aria-hidden />
          <span className={styles.value}>{hasLoss ? `${latency}, ${words.loss} ${loss}` : latency}</span>
        </button>
      }
    >
      <LazyBoundary fallback={<div className={styles.popoverRoom} />}>
        <NetworkSettings />
      </LazyBoundary>
    </Popover>
  );
}

/** Shows that the autopilot is injecting random faults, with a button to stop it. Renders nothing while the autopilot is off. */
export function RandomFaultsStatusBar() {
  const page = usePage();
  const words = useAllWords().faults.autopilot;
  const pace = usePageState((state) => state.autopilot);
  if (pace === null) return null;
  return (
    <div className={styles.bar} role="group" aria-label={words.label}>
      <span>{words.on(pace)}</span>
      <Button onClick={() => page.setAutopilot(null)}>{words.stop}</Button>
    </div>
  );
}

/** Renders the button that crashes the current leader. */
export function CrashLeaderButton() {
  const page = usePage();
  const cluster = useCluster();
  const words = useAllWords().faults;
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
      <span className={styles.name}>
        <span>{leader === null ? words.crash : words.crashLeader(leader)}</span>
        {/* Reserves the width of a node's name, so that the neighbouring buttons don't move while there is no leader. */}
        <span className={styles.room} aria-hidden>
          {words.crashLeader(first)}
        </span>
      </span>
    </Button>
  );
}

function usePartitionEntries(): readonly MenuEntry[] {
  const cluster = useCluster();
  const words = useAllWords().faults.partition;
  const frame = useClusterState((state) => state.frame);
  const shapes = partitionPresets.map((shape) => {
    const plan = planPartition(frame, shape);
    return typeof plan === 'string'
      ? { shape, sides: '', reason: plan, commands: [] }
      : { shape, sides: plan.sides.join(' | '), reason: null, commands: plan.commands };
  });
  const halves = shapes.find(({ shape }) => shape === 'halves');
  return [
    ...shapes.map(({ shape, sides, reason, commands }) => {
      // In a small cluster, splitting off a third can give the same groups as splitting in half.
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

/** Renders the menu of network partitions: predefined shapes, a dialog for custom groups, and healing the network. */
export function PartitionButton() {
  const words = useAllWords().faults.partition;
  return (
    <Menu
      label={words.title}
      align="start"
      trigger={
        <Button look="quiet" icon={<Split size={15} aria-hidden />} aria-label={words.open} title={words.openTitle}>
          {words.open}
        </Button>
      }
      entries={usePartitionEntries}
    />
  );
}
