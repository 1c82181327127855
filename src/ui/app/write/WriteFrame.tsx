/** A run with somebody's code: rail, stage and code side by side, over the timeline. It's made of the other pages' panels. */
import { Code as CodeIcon, ListChecks } from 'lucide-react';
import { type ComponentType, type CSSProperties, useMemo } from 'react';
import { Late } from '../../components/lazyPart.tsx';
import { ClientBar } from '../../features/client/ClientBar.tsx';
import { DeskEditor } from '../../features/code/DeskEditor.tsx';
import { useDesk } from '../../state/code/desk.ts';
import { useEditorWords, useWords } from '../../state/language.tsx';
import type { LayoutName } from '../../state/roomStore.ts';
import { Column, TimeRegion } from '../WideLayout.tsx';
import { MobileLayout } from '../MobileLayout.tsx';
import { docked, type Panel } from '../panel.ts';
import { panels as usual } from '../panels.ts';
import { PanelView } from '../PanelView.tsx';
import { TopBar } from '../TopBar.tsx';
import wide from '../WideLayout.module.css';
import { rails, statuses } from './slots.tsx';

/** The stage's part of what the rail leaves. */
const STAGE_SHARE = 0.42;

const DeskView = () => <DeskEditor />;

function usePanels(): readonly Panel[] {
  const words = useEditorWords();
  const rail = useDesk((state) => (state.rail === null ? undefined : rails[state.rail]));
  return useMemo(() => {
    const panel = (id: string, View: ComponentType) => ({ id, of: 'cluster', scrolls: false, content: { View } }) as const;
    const code: Panel = { ...panel('code', rail?.Code ?? DeskView), words: () => words.panel, dock: 'right', phone: { Icon: CodeIcon } };
    if (rail === undefined) return [code, ...usual];
    return [
      { ...panel('rail', rail.Rail), words: () => words.rails[rail.called], dock: 'left', phone: { Icon: ListChecks } },
      code,
      ...usual,
    ];
  }, [words, rail]);
}

export function WriteFrame({ layout }: { layout: LayoutName }) {
  const words = useWords();
  const panels = usePanels();
  if (layout === 'mobile') return <MobileLayout panels={panels} />;
  return (
    <div className={wide.page} data-layout={layout}>
      <TopBar compact={layout !== 'desktop'} />
      <Column side="left" panels={panels} />
      <main className={wide.main} style={{ '--stage-share': STAGE_SHARE } as CSSProperties}>
        {docked(panels, 'stage').map((panel) => (
          <section key={panel.id} className={wide.stage} aria-label={panel.words(words).label}>
            <PanelView panel={panel} />
          </section>
        ))}
        <Column side="right" panels={panels}>
          {statuses.map((Status, i) => (
            <Late key={i}>
              <Status />
            </Late>
          ))}
          <div className={wide.client} data-region="client">
            <ClientBar />
          </div>
        </Column>
      </main>
      <TimeRegion panels={panels} />
    </div>
  );
}
