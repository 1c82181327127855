// Controls of the time bar: the clock, *Back to now*, and the menu of the run's branches (alternative histories).

import { ArrowRightToLine, GitBranch } from 'lucide-react';
import { useRef } from 'react';
import { formatMsAsSeconds } from '../../../base/numberFormat.ts';
import type { RunBranchInfo } from '../../../session/contract/frame.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { timelineAxisOf } from '../../../session/facts/timeline/timelineData.ts';
import type { CoreUiWords } from '../../../i18n/catalogue.ts';
import { Button } from '../../components/Button.tsx';
import { Menu } from '../../components/Menu.tsx';
import type { MenuAction } from '../../components/menuEntry.ts';
import { useAllWords } from '../../state/language.tsx';
import { COUNTER_ANIMATION_PACE, useClockAnimation } from '../../state/motion.ts';
import { useCluster, useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { useIsTimed } from '../../state/useIsTimed.ts';
import styles from './TimeBarControls.module.css';

/** Renders a button that jumps to the latest simulated point of the run. It appears only while playback is paused in the past. */
export function BackToNowButton() {
  const page = usePage();
  const words = useAllWords().transport;
  const playing = usePageState((state) => state.playing);
  const past = useClusterState(({ frame }) => frame.eventCount < frame.endEvents);
  if (playing || !past) return null;
  return (
    <Button className={styles.backToNow} aria-label={words.backToNow} title={words.backToNowTitle} onClick={() => page.seekEnd()}>
      <span className={styles.word}>{words.backToNow}</span>
      <ArrowRightToLine size={15} aria-hidden />
    </Button>
  );
}

/**
 * Renders the menu for switching between the run's branches (alternative histories). It appears once the user has created a
 * second branch by rewinding and then acting.
 */
export function BranchMenu() {
  const page = usePage();
  const words = useAllWords().transport;
  const branches = useClusterState((state) => state.frame.branches);
  const current = useClusterState((state) => state.frame.branch);
  const isTimed = useIsTimed();
  if (branches.length < 2) return null;
  const branch = branches.find(({ id }) => id === current) ?? { id: 0, begunBy: null };
  const label = words.branch(branch);
  return (
    <Menu
      label={words.branches}
      align="start"
      entries={branchMenuEntries(page, words, branches, current, isTimed)}
      trigger={
        <Button
          look="quiet"
          icon={<GitBranch size={15} />}
          className={styles.branch}
          aria-label={words.branchLabel(branch, branches.length)}
          title={label}
        >
          <span className={`clip ${styles.branchName}`}>{label}</span>
        </Button>
      }
    />
  );
}

/**
 * Shows the virtual time at the playback position, to the millisecond. In manual mode, where the user triggers each event and
 * time doesn't advance, it shows the number of events.
 */
export function VirtualTimeDisplay() {
  const { store } = useCluster();
  const { clock } = usePage();
  const words = useAllWords().transport;
  const digits = useRef<HTMLSpanElement>(null);
  const manual = !useIsTimed();
  const count = useClusterState((state) => (timelineAxisOf(state) === 'events' ? state.frame.eventCount : 0));
  useClockAnimation((now) => {
    const place = digits.current;
    if (place === null || timelineAxisOf(store.getState()) === 'events') return;
    const text = formatMsAsSeconds(now);
    const { firstChild } = place;
    if (!(firstChild instanceof Text) || firstChild.data === text) return;
    if (firstChild.length !== text.length) place.style.width = widthOf(text);
    firstChild.data = text;
  }, COUNTER_ANIMATION_PACE);
  if (manual) {
    return (
      <span className={styles.clock} data-testid="clock" title={words.countTitle}>
        <span className={styles.unit}>{words.event}</span> {count}
      </span>
    );
  }
  return (
    <span className={styles.clock} data-testid="clock" title={words.clockTitle} translate="no">
      <span ref={digits} className={styles.figures} style={{ width: widthOf(formatMsAsSeconds(clock.now())) }}>
        {formatMsAsSeconds(clock.now())}
      </span>
      <span className={styles.unit}> s</span>
    </span>
  );
}

/** Returns a fixed CSS width for the clock's digits, so that updating them doesn't lay out the rest of the page again. */
function widthOf(text: string): string {
  return `${text.length * 0.99}ch`;
}

/**
 * Returns one menu entry per branch (alternative history) of the run, with the current one checked. Switching shows a notice
 * whose Undo returns to the previous branch and position.
 */
export function branchMenuEntries(
  page: PageController,
  words: CoreUiWords['transport'],
  branches: readonly RunBranchInfo[],
  current: number,
  isTimed: boolean,
): MenuAction[] {
  const seen = new Map<string, number>();
  return branches.map((branch) => {
    const label = words.branchLine(branch, 1, isTimed);
    const repeats = (seen.get(label) ?? 0) + 1;
    seen.set(label, repeats);
    return {
      label: words.branchLine(branch, repeats, isTimed),
      checked: branch.id === current,
      run: () => {
        if (branch.id !== current) switchTo(page, branch);
      },
    };
  });
}

function switchTo(page: PageController, branch: RunBranchInfo): void {
  const { branch: left, eventCount, time } = page.first.store.getState().frame;
  page.switchBranch(branch.id);
  page.notify(
    'info',
    { kind: 'onBranch', id: branch.id, begunBy: branch.begunBy },
    {
      label: { kind: 'undo' },
      run: () => {
        page.switchBranch(left);
        page.first.seekEvent(eventCount, time);
      },
    },
  );
}
