// The components that the default, simplified layout adds to its opening view: the side panel with the logs, the timeline, and
// the step and speed controls.

import { PanelBottom, Plus, X } from 'lucide-react';
import { useState } from 'react';
import { stepUnits } from '../../../trace/stepUnit.ts';
import { Button } from '../../components/Button.tsx';
import { IconButton } from '../../components/Controls.tsx';
import { ContextMenu, Menu } from '../../components/Menu.tsx';
import type { MenuEntry } from '../../components/menuEntry.ts';
import { StepUnitField, StepBackButton, StepForwardButton } from '../../features/transport/PlayButtons.tsx';
import { MiniTimeline } from '../../features/transport/MiniTimeline.tsx';
import { BranchMenu } from '../../features/transport/PlaybackBar.tsx';
import { SpeedControl } from '../../features/transport/SpeedControl.tsx';
import { autoOpenLayoutSection, setLayoutSectionPreference, useLayoutSectionShown } from '../../state/calmParts.ts';
import { useWords } from '../../state/language.tsx';
import { setStepUnit, useStepUnit } from '../../state/stepping.ts';
import { messageFilters, setMessageFilter, useTimelineState } from '../../state/timelineStore.ts';
import { showTab, useUiState } from '../../state/uiStore.ts';
import type { Point } from '../../viz/geometry.ts';
import { findPanelOrFirst, panelsInDock, type PanelDefinition, useAvailablePanels } from '../panel.ts';
import { PanelView } from '../PanelView.tsx';
import styles from './CalmSides.module.css';

/** Renders one of the right-hand panels of the default, simplified layout, under its name and with a menu for switching to the others. */
export function CalmSidePanel({ panels }: { panels: readonly PanelDefinition[] }) {
  const all = useWords();
  const { calm: words } = all;
  const present = useAvailablePanels(panelsInDock(panels, 'right'));
  const shown = findPanelOrFirst(
    present,
    useUiState((state) => state.tabs.right),
  );
  const knows = useLayoutSectionShown('knows');
  if (shown === null) return null;
  const { label } = shown.words(all);
  return (
    <section className={styles.side} data-region="right" aria-label={label}>
      <header className={styles.head}>
        <h2>{label}</h2>
        {shown.id === 'logs' && !knows && <p className="clip">{words.logs.detail}</p>}
        <span className={styles.space} />
        <Menu
          label={words.views}
          entries={[
            ...present.map((panel) => ({
              label: panel.words(all).label,
              checked: panel === shown,
              run: () => showTab('right', panel.id),
            })),
            'separator',
            {
              ...words.knows,
              checked: knows,
              run: () => {
                setLayoutSectionPreference('knows', !knows);
                showTab('right', 'logs');
              },
            },
          ]}
          trigger={
            <Button look="quiet" icon={<Plus size={15} aria-hidden />}>
              {words.views}
            </Button>
          }
        />
        <IconButton
          label={words.logs.close}
          shortcut="Shift+L"
          onClick={({ detail }) => detail < 2 && setLayoutSectionPreference('logs', false)}
        >
          <X size={16} aria-hidden />
        </IconButton>
      </header>
      <div className={shown.scrolls ? styles.scroll : styles.fill}>
        <PanelView key={shown.id} panel={shown} />
      </div>
    </section>
  );
}

/** Renders the run as a one-line strip, with a button that expands it to the full timeline. */
export function CollapsedTimelineStrip() {
  const { timeline: words } = useWords().calm;
  return (
    <div className={styles.strip}>
      {/* Expand only on pointer up, because the strip must stay in place while it is dragged. */}
      <div className={styles.line} data-mark="time" onPointerUp={() => autoOpenLayoutSection('timeline')}>
        <MiniTimeline />
      </div>
      <BranchMenu />
      <Button look="quiet" title={words.openTitle} onClick={() => setLayoutSectionPreference('timeline', true)}>
        {words.open}
        <PanelBottom size={15} aria-hidden />
      </Button>
    </div>
  );
}

/** Renders the full timeline, with a lane for each node and the messages between them. */
export function CalmTimeline({ panels }: { panels: readonly PanelDefinition[] }) {
  const { timeline: words } = useWords().calm;
  const [menuAt, setMenuAt] = useState<Point | null>(null);
  const kinds = useTimelineMenu();
  return (
    <div
      className={styles.lanes}
      onContextMenu={(event) => {
        event.preventDefault();
        setMenuAt({ x: event.clientX, y: event.clientY });
      }}
    >
      <ContextMenu at={menuAt} label={words.kinds} entries={kinds} onClose={() => setMenuAt(null)} />
      {panelsInDock(panels, 'time').map((panel) => (
        <PanelView key={panel.id} panel={panel} />
      ))}
      <div className={styles.corner}>
        <BranchMenu />
        <IconButton label={words.close} shortcut="Shift+T" onClick={() => setLayoutSectionPreference('timeline', false)}>
          <X size={16} aria-hidden />
        </IconButton>
      </div>
    </div>
  );
}

/** Returns the context menu's entries, which set the message filter and the step unit. */
function useTimelineMenu(): MenuEntry[] {
  const { ui, transport } = useWords();
  const filter = useTimelineState((state) => state.filter);
  const grain = useStepUnit();
  return [
    ...messageFilters.map((each) => ({
      label: ui.messages.filters[each].label,
      checked: each === filter,
      run: () => setMessageFilter(each),
    })),
    'separator',
    ...stepUnits.map((each) => ({ label: transport.grain.by(each), checked: each === grain, run: () => setStepUnit(each) })),
  ];
}

/** Renders the step buttons and the speed control beside the play button. */
export function StepAndSpeedControls() {
  return (
    <div className={styles.steps}>
      <StepBackButton />
      <StepForwardButton />
      <span className={styles.sideSpace} />
      <SpeedControl inWords more={<StepUnitField />} />
    </div>
  );
}
