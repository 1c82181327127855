import type { ReactNode } from 'react';
import { Segmented } from '../../components/Segmented.tsx';
import { showBeside, showTabOfLogs, useForeign, useLogs } from '../../state/foreign/foreignStore.ts';
import { useForeignWords } from '../../state/language.ts';
import { useLayout } from '../../state/roomStore.ts';
import styles from './ForeignView.module.css';
import { Headline } from './Headline.tsx';
import { HistoryProof } from './HistoryProof.tsx';
import { HistoryPicture, HistoryView, useHistory } from './HistoryView.tsx';
import { LanesPicture } from './LanesPicture.tsx';
import { LeaderAnswer } from './leader/LeaderAnswer.tsx';
import { LinesBehind } from './leader/LinesBehind.tsx';
import { LogsTold } from './LogsTold.tsx';
import { NodesPicture } from './NodesPicture.tsx';
import { Steps } from './Steps.tsx';
import tabStyles from './TextColumn.module.css';
import { TextColumn } from './TextColumn.tsx';
import { useLogKeys } from './useLogKeys.ts';
import { Verdicts } from './Verdicts.tsx';

/** Logs of another system: their text, the nodes at the selected line, what can be asked of them, and all of it over time. `run`: the playground's own, for who wants it beside them. */
export function ForeignView({ run }: { run: ReactNode }) {
  const layout = useLayout();
  const { trace } = useLogs().read;
  useLogKeys();
  if (layout === 'mobile') return <Tabs run={run} />;
  return trace.lanes.length + trace.why.length === 0 ? <HistoryView /> : <Wide run={run} />;
}

function Wide({ run }: { run: ReactNode }) {
  const words = useForeignWords().tabs;
  const hasNodes = useLogs().read.trace.lanes.length > 0;
  const answer = useForeign((state) => state.answer);
  const view = useForeign(({ tab }) => (tab === 'leader' || tab === 'verdicts' ? tab : 'text'));
  const views = (['leader', 'text', 'verdicts'] as const).filter((each) => (each === 'leader' ? answer !== null : hasNodes));
  if (useForeign((state) => state.beside)) {
    return (
      <main className={styles.beside}>
        <TextColumn />
        <div className={styles.nodes}>
          <NodesPicture />
        </div>
        {run}
        <Time />
      </main>
    );
  }
  return (
    <main className={styles.wide} data-view={view}>
      <div className={styles.side}>
        <div className={tabStyles.files} role="group" aria-label={words.label}>
          {views.map((each) => (
            <button key={each} type="button" className={tabStyles.file} aria-pressed={each === view} onClick={() => showTabOfLogs(each)}>
              {each === 'text' ? words.stage : words[each]}
            </button>
          ))}
        </div>
        {view === 'leader' && answer !== null && <LeaderAnswer choice={answer} />}
        {view === 'text' && <NodesPicture />}
        {view === 'verdicts' && <Verdicts />}
      </div>
      {view === 'leader' && answer !== null ? <LinesBehind choice={answer} /> : <TextColumn />}
      {view === 'text' && (
        <div className={styles.side}>
          <LogsTold />
          <Verdicts />
        </div>
      )}
      {hasNodes && <Time />}
    </main>
  );
}

/** A phone has room for one at a time. */
function Tabs({ run }: { run: ReactNode }) {
  const words = useForeignWords().tabs;
  const shown = useHistory();
  const { trace } = useLogs().read;
  const hasNodes = trace.lanes.length > 0;
  const answer = useForeign((state) => state.answer);
  const others = hasNodes ? (['text', 'picture', 'lanes', 'verdicts', 'run'] as const) : (['text', 'history', 'verdicts'] as const);
  const tabs = answer === null ? others : (['leader', ...others] as const).filter((each) => each !== 'history');
  const tab = useForeign((state) => (state.beside && hasNodes ? 'run' : state.tab));
  return (
    <main className={styles.narrow}>
      <div className={styles.tabs}>
        <Segmented
          label={words.label}
          value={tab}
          options={tabs.map((value) => ({ value, label: words[value] }))}
          onChange={(next) => (next === 'run' ? showBeside(true) : showTabOfLogs(next))}
        />
      </div>
      {hasNodes && (tab === 'text' || tab === 'lanes') && <Headline />}
      {tab === 'leader' && answer !== null && <LeaderAnswer choice={answer} />}
      {tab === 'text' && <TextColumn />}
      {tab === 'picture' && <NodesPicture />}
      {tab === 'lanes' && <Time />}
      {tab === 'run' && run}
      {tab === 'history' && shown !== null && <HistoryPicture {...shown} />}
      {tab === 'verdicts' && (hasNodes || shown === null ? <Verdicts /> : <HistoryProof history={shown.history} />)}
    </main>
  );
}

function Time() {
  const words = useForeignWords().lanes;
  const { axis } = useLogs().read;
  return (
    <div className={styles.time}>
      <Steps />
      <LanesPicture />
      <p className={styles.note}>{axis.of === 'order' ? words.order : axis.resolution >= 1000 ? words.seconds : words.keys}</p>
    </div>
  );
}
