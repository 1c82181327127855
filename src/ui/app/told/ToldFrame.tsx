import { PanelRight, X } from 'lucide-react';
import { type ReactNode, useEffect, useLayoutEffect, useRef, useState } from 'react';
import type { StepNeeds } from '../../../session/lessons/stepNeeds.ts';
import { Button } from '../../components/Button.tsx';
import { IconButton } from '../../components/IconButton.tsx';
import type { MenuEntry } from '../../components/menuEntry.ts';
import { ClientBar } from '../../features/client/ClientBar.tsx';
import { LogsPanel } from '../../features/logs/LogsPanel.tsx';
import { type CalmPart, isPartShown, showPart, useCalmPart } from '../../state/calmParts.ts';
import { usePage } from '../../state/PageProvider.tsx';
import type { LayoutName } from '../../state/pageRoom.ts';
import { showTab, uiStore, useUi } from '../../state/uiStore.ts';
import { useMediaQuery } from '../../state/useMediaQuery.ts';
import { usePageState } from '../../state/usePageState.ts';
import { useAllWords } from '../../state/WordsProvider.tsx';
import { CalmFrame } from '../calm/CalmFrame.tsx';
import { Answer } from '../calm/Questions.tsx';
import { ErrorBoundary } from '../ErrorBoundary.tsx';
import { chosen, docked, type Panel } from '../panel.ts';
import { PanelView } from '../PanelView.tsx';
import { usePresent } from '../usePresent.ts';
import { PhoneBar, PhoneHead, ToldBar, type ToldHead } from './ToldBar.tsx';
import styles from './ToldFrame.module.css';
import { ToldStage } from './ToldStage.tsx';
import { RunTime } from './ToldTime.tsx';

export interface ToldPlace {
  readonly layout: LayoutName;
  readonly panels: readonly Panel[];
}

interface ToldFrameProps extends ToldPlace {
  /** The name of the text's landmark. */
  readonly label: string;
  /** What the reader opens, closes and types lasts as long as this stays the same. */
  readonly scene: string;
  readonly head: ToldHead;
  /** Without it, everything. */
  readonly needs?: StepNeeds | undefined;
  /** The logs show what the leader knows of them. */
  readonly knows?: boolean;
  readonly time: ReactNode;
  /** The text, with its buttons. */
  readonly children: ReactNode;
}

const everything: StepNeeds = { side: 'logs', data: true, acts: true, client: true, tools: true };

/** Stage and text, and what the text needs beside them. From 1024 px on the text is at the left; below that it's under the stage. */
export function ToldFrame({ layout, panels, label, scene, head, needs = everything, knows = false, time, children }: ToldFrameProps) {
  const words = useAllWords();
  // A phone on its side is a phone, whatever its width.
  const turned = useMediaQuery('(max-height: 560px) and (max-width: 1023px) and (orientation: landscape)');
  const phone = layout === 'mobile' || turned;
  const { free, setFree, open } = useScene(scene, needs.side, phone);
  const { acts, tools, client, data } = free ? everything : needs;
  const known = usePartFrom('knows', knows, head.name);
  const lanes = usePartFrom('timeline', false, head.name) && !phone;
  const views = [...usePresent(docked(panels, 'right')), ...(phone ? docked(panels, 'time') : [])];
  const tab = useUi(({ tabs }) => (phone && open && tabs.phone !== 'logs' ? tabs.phone : tabs.right));
  const view = chosen(views, tab);
  const viewName = view?.words(words).label ?? '';
  const more: MenuEntry[] = [
    ...(head.more ?? []),
    ...(needs.client && needs.tools ? [] : [{ label: words.told.allTools, checked: free, run: () => setFree(!free) }]),
    ...views.map((panel) => ({ label: panel.words(words).label, checked: open && panel === view, run: () => showSide(panel.id, phone) })),
    ...(open && view?.id === 'logs' ? [{ ...words.calm.knows, checked: known, run: () => showPart('knows', !known) }] : []),
    ...(phone ? [] : [{ label: words.app.panels.timeline.label, checked: lanes, run: () => showPart('timeline', !lanes) }]),
  ];
  const opener = (
    <Button look="quiet" onClick={() => showPart('logs')}>
      {viewName}
      <PanelRight size={15} aria-hidden />
    </Button>
  );
  const stage = (
    <ToldStage
      acts={acts}
      tools={tools}
      onWrite={client && !open ? () => showSide(view?.id ?? 'logs', phone) : null}
      corner={!phone && !open && opener}
    />
  );
  const side = open && view !== null ? <Side key={scene} view={view} data={data} client={client} closes={!phone} /> : null;
  const clock = (
    <div className={styles.times} data-lanes={lanes || undefined}>
      {free ? <RunTime /> : time}
      {lanes &&
        docked(panels, 'time').map((panel) => (
          <div key={panel.id}>
            <PanelView panel={panel} />
          </div>
        ))}
    </div>
  );
  const text = (
    <TextOrWhy label={label} panels={panels} acts={acts} size={phone ? 'phone' : open || layout !== 'desktop' ? 'narrow' : 'wide'}>
      {phone && head.of > 1 && <PhoneHead head={head} />}
      {children}
    </TextOrWhy>
  );
  const bar = phone ? <PhoneBar more={more} side={open ? null : viewName} /> : <ToldBar head={head} more={more} />;
  if (layout !== 'desktop')
    return (
      <div
        className={styles.stack}
        data-beside={turned || layout === 'laptop' || undefined}
        data-lanes={lanes || undefined}
        data-share={acts ? 'less' : head.chapters === undefined ? 'more' : undefined}
      >
        {bar}
        <main className={styles.pictures}>
          {!(phone && open) && <section aria-label={words.app.panels.stage.label}>{stage}</section>}
          {side}
        </main>
        <section className={styles.clock} aria-label={words.app.regions.time}>
          {clock}
        </section>
        {text}
      </div>
    );
  return <CalmFrame layout={layout} wide lanes={lanes} bar={bar} column={text} foot={null} stage={stage} logs={side} time={clock} />;
}

function showSide(panel: string, phone: boolean): void {
  showTab('right', panel);
  if (phone) showTab('phone', 'logs');
  showPart('logs', !phone);
}

/** Whether the part is on show. Each lesson or story starts it as `shown`, and free play gets it back as it was. */
function usePartFrom(part: CalmPart, shown: boolean, name: string): boolean {
  useLayoutEffect(() => {
    const before = isPartShown(part);
    showPart(part, shown);
    return () => showPart(part, before);
  }, [part, shown, name]);
  return useCalmPart(part);
}

/** A scene starts with what it needs. `open`: the side is on show. `free`: the reader has asked for all tools. */
function useScene(scene: string, side: StepNeeds['side'], phone: boolean) {
  const page = usePage();
  const [freeIn, setFreeIn] = useState<string | null>(null);
  const beside = useCalmPart('logs');
  const instead = useUi(({ tabs }) => ![null, 'stage', 'inspector'].includes(tabs.phone));
  const writes = usePageState((state) => state.tool === 'client');
  useLayoutEffect(() => {
    const { title } = page.first.store.getState();
    const special = side !== null && side !== 'logs';
    page.setTool('select');
    showTab('phone', 'stage');
    if (special) showTab('right', side);
    // A link may have named a view.
    showPart('logs', !phone && (side !== null || (uiStore.getState().tabs.right ?? 'logs') !== 'logs'));
    return () => {
      // The lab's console doesn't stay for the next run.
      if (special && page.first.store.getState().title !== title) showTab('right', 'logs');
      showPart('logs', false);
    };
  }, [page, scene, side, phone]);
  useLayoutEffect(() => {
    if (!writes) return;
    if (phone) showTab('phone', 'logs');
    else showPart('logs');
  }, [writes, phone]);
  return { open: phone ? instead : beside, free: freeIn === scene, setFree: (free: boolean) => setFreeIn(free ? scene : null) };
}

/** The logs or another view, and under it the form for writes and reads. */
function Side({ view, data, client, closes }: { view: Panel; data: boolean; client: boolean; closes: boolean }) {
  const words = useAllWords();
  const writes = usePageState((state) => state.tool === 'client');
  const { label, part } = view.words(words);
  return (
    <section className={styles.side} data-region="right" aria-label={words.app.regions.right}>
      {closes && (
        <header>
          <h2>{label}</h2>
          <IconButton label={words.told.closeSide(label)} onClick={() => showPart('logs', false)}>
            <X size={16} aria-hidden />
          </IconButton>
        </header>
      )}
      <div className={styles.view} data-scrolls={view.scrolls || undefined}>
        <ErrorBoundary key={view.id} part={part}>
          {view.id === 'logs' && !data ? <LogsPanel /> : <PanelView panel={view} />}
        </ErrorBoundary>
      </div>
      {(client || writes) && (
        <div className={styles.client} data-region="client">
          <ClientBar />
        </div>
      )}
    </section>
  );
}

interface TextProps extends Pick<ToldFrameProps, 'label' | 'panels' | 'children'> {
  readonly acts: boolean;
  readonly size: 'wide' | 'narrow' | 'phone';
}

/** A click on a mark is answered where the text is. While the reader `acts` a click only chooses, and the answer waits for *Why?*. */
function TextOrWhy({ label, panels, acts, size, children }: TextProps) {
  const words = useAllWords();
  const [inspector] = usePresent(docked(panels, 'over'));
  const wanted = useUi((state) => state.tabs.phone === 'inspector');
  useEffect(() => {
    if (wanted && inspector === undefined) showTab('phone', 'stage');
  }, [wanted, inspector]);
  const why = acts && !wanted ? undefined : inspector;
  const text = useRef<HTMLElement>(null);
  useEffect(() => {
    // The way back had the focus, and is gone.
    if (why === undefined && document.activeElement === document.body)
      text.current?.querySelector<HTMLElement>('[data-heading]')?.focus({ preventScroll: true });
  }, [why]);
  return (
    <div className={styles.words}>
      <section ref={text} className={styles.text} data-told={size} data-region="left" aria-label={label} inert={why !== undefined}>
        <ErrorBoundary part={words.app.parts.view}>{children}</ErrorBoundary>
      </section>
      {why !== undefined && (
        <aside className={styles.why}>
          <Answer panel={why} back={label} />
        </aside>
      )}
    </div>
  );
}
