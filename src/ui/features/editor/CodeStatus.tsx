/**
 * Renders the status bars around the code editor: the handler call being shown, the nodes that run the current code, and notices
 * that need the user's attention.
 */
import { Check, ChevronDown, ChevronLeft, ChevronRight, Timer, User } from 'lucide-react';
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import type { ClusterHandle } from '../../../session/contract/cluster.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { failureAtPlayhead } from '../../../session/facts/story/storyMoments.ts';
import type { EventId } from '../../../trace/ids.ts';
import { plainText } from '../../../i18n/text.ts';
import { RichTextView } from '../../components/RichTextView.tsx';
import { Button } from '../../components/Button.tsx';
import { IconButton } from '../../components/Controls.tsx';
import { Menu } from '../../components/Menu.tsx';
import { goToLine, type OpenEditorDocument, useEditorState } from '../../state/editor/editorStore.ts';
import { MY_RAFT_DOCUMENT_NAME } from '../../state/editor/savedSources.ts';
import { downloadSource } from '../../state/editor/openEditor.ts';
import { SHARED_CODE_DOCUMENT_NAME, useEditorSyncState, getEditorRunSync } from '../../state/editor/editorSync.ts';
import { codeChangesInRun, codeRunningOnNode } from '../../state/editor/runningCode.ts';
import { useAllWords, useEditorWords } from '../../state/language.tsx';
import { useLayoutState } from '../../state/layoutStore.ts';
import { useMode } from '../../state/mode.ts';
import { useCluster, useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import styles from './UserCodeEditor.module.css';
import { MessageIcon } from './InlineLineValues.tsx';
import { firstViolation, findCodeErrorEvent } from './tracedLines.ts';
import type { EditorAnnotations } from './useEditorAnnotations.tsx';
import { navigateToEditor, navigateToExercise } from '../../state/lazyModes.ts';

/** Pauses playback, seeks to an event and selects it, so that the editor shows the lines that it ran. Does nothing if there is no event. */
export function seekToHandlerEvent(page: PageController, cluster: ClusterHandle, event: EventId | null | undefined): void {
  if (event === null || event === undefined) return;
  page.pause();
  cluster.seekEvent(event);
  cluster.select({ kind: 'event', event, followsCursor: true });
}

/**
 * Renders the bar above the editor. It says which node ran which handler and when, with buttons for the handler's previous and
 * next call. If no step is shown, it says how to get one.
 */
export function HandlerCallNavigationBar({
  shown: { run, ranOtherCode },
  short = false,
  children,
}: {
  shown: EditorAnnotations;
  short?: boolean;
  children?: ReactNode;
}) {
  const page = usePage();
  const cluster = useCluster();
  const { strip: words } = useEditorWords();
  const all = useAllWords();
  const head = useEditorState(({ marks }) => [...marks.values()].findLast((each) => each.head !== undefined)?.head);
  const event = run?.traceEvent ?? null;
  const violation = useClusterState(firstViolation);
  const isTimed = useClusterState(({ frame }) => frame.network.mode === 'timed');
  const isThere = useClusterState(({ frame }) => frame.eventCount === violation?.event);
  const selected = useClusterState(({ selection }) => selection?.kind === 'event' || selection?.kind === 'message');
  const phone = useLayoutState((state) => state.phone);
  const isPresented = useMode() === 'room';
  const failure = useClusterState(failureAtPlayhead);
  const step = (to: 'earlier' | 'later', Icon: typeof ChevronLeft) =>
    run !== null &&
    (run.earlier ?? run.later) !== null && (
      <IconButton
        label={words[to](run.trace.node)}
        shortcut={to === 'earlier' ? 'Alt+↑' : 'Alt+↓'}
        disabledReason={run[to] === null ? words.none[to] : null}
        onClick={() => seekToHandlerEvent(page, cluster, run[to])}
      >
        <Icon size={15} />
      </IconButton>
    );
  const Actor = event?.kind === 'timer' ? Timer : User;
  const description = (): ReactNode => {
    if (violation !== null && (run === null ? !selected : violation.event === run.event)) {
      const sentence = all.breach(violation);
      const isOnStage = isPresented && !phone && failure?.kind === 'test' && failure.sentence.includes(plainText(sentence));
      return (
        <>
          <p className={styles.breach} title={plainText(sentence)}>
            <strong className={styles.bad}>{violation.property}</strong> {!isOnStage && <RichTextView text={sentence} noLinks />}
          </p>
          {!isThere && !short && <Button onClick={() => seekToHandlerEvent(page, cluster, violation.event)}>{words.goThere}</Button>}
        </>
      );
    }
    if (run !== null) {
      return (
        <>
          {event?.message ? <MessageIcon message={event.message.message} /> : <Actor size={14} aria-hidden />}
          <strong className="clip">{words.step(run.trace, event?.message?.message ?? null, short)}</strong>
          {event !== null && isTimed && <span className={styles.aside}>{words.time(event.time)}</span>}
          {ranOtherCode && !short && <span className={`${styles.aside} clip`}>{words.otherText}</span>}
        </>
      );
    }
    return <p className={`${styles.hint} clip`}>{selected ? words.noCode : words.hint(short)}</p>;
  };
  return (
    <div className={styles.strip} role="group" aria-label={words.label}>
      {head ?? (
        <>
          {description()}
          <span className={styles.space} />
          {step('earlier', ChevronLeft)}
          {step('later', ChevronRight)}
        </>
      )}
      {children}
    </div>
  );
}

/**
 * Returns the page, and re-renders once pending commands have settled. Selectors that read the run's commands need this, because
 * the commands aren't in the cluster's store and reach the page slightly later.
 */
function usePageWithCommands(): PageController {
  usePageState(({ pending }) => pending === 0);
  return usePage();
}

/** Shows which nodes run the code that is in the editor, or why they don't, with a link to the line at fault. */
export function RunningCodeStatus() {
  const page = usePageWithCommands();
  const { who: words } = useEditorWords();
  const text = useEditorState((state) => state.text);
  const busy = useEditorSyncState((state) => state.busy);
  const refused = useEditorSyncState(({ checked }) => checked?.runs === false);
  const rule = useClusterState(({ setup }) => setup.cluster.code?.rule !== undefined);
  const isUnused = useClusterState(({ setup }) => setup.cluster.code?.nodes?.length === 0);
  const all = useClusterState(({ frame }) => frame.nodes.length);
  const stopped = useClusterState(
    ({ frame }) => frame.nodes.filter(({ status, error }) => status === 'down' && error !== null).map(({ id }) => id),
    'shallow',
  );
  const running = useClusterState(({ frame, setup }) => {
    const runsUserCode = (id: string): boolean => setup.cluster.code?.nodes?.includes(id) !== false;
    return frame.nodes.filter(({ id }) => runsUserCode(id) && codeRunningOnNode(page, id, frame.eventCount) === text).map(({ id }) => id);
  }, 'shallow');
  const diagnosticLine = useEditorSyncState(({ checked }) => checked?.slips[0]?.line ?? null);
  const line = useClusterState((state) => findCodeErrorEvent(state)?.slip?.line ?? null);
  const problem = busy ? null : refused ? diagnosticLine : (line ?? diagnosticLine);
  if (rule) return null;
  const onNodes = isUnused ? words.unused : words.run(running, all);
  const isRed = !busy && !refused && stopped.length > 0;
  const description = busy ? words.busy : refused ? words.lastWhole : isRed ? words.stopped(stopped) : onNodes;
  return (
    <p className={styles.who} title={description}>
      {!busy && !refused && stopped.length === 0 && running.length > 0 && <Check size={14} className={styles.ok} aria-hidden />}
      <span className={isRed ? styles.bad : undefined} data-testid="who-runs">
        {description}
      </span>
      {problem !== null && (
        <button
          type="button"
          className={styles.problem}
          data-bad={isRed || undefined}
          title={words.lookTitle}
          onClick={() => goToLine(problem)}
        >
          {words.look(problem)}
        </button>
      )}
    </p>
  );
}

/**
 * Renders the rolling upgrade menu, which applies an edit of the user's code without replaying the run. The past stays unchanged,
 * and all nodes or a single node switch to the new code at the current time.
 */
export function SwitchCodeNowMenu() {
  const page = usePageWithCommands();
  const { later: words } = useEditorWords();
  const text = useEditorState((state) => state.text);
  const offered = useEditorSyncState(({ previousSource, checked }) => previousSource !== null && checked?.runs === true);
  const waiting = useClusterState(({ frame, setup: { cluster } }) => {
    const isRemade = codeChangesInRun(page).length === 0;
    const ids = frame.nodes.map(({ id }) => id).filter((id) => cluster.code?.nodes?.includes(id) !== false);
    return ids.filter((id) => isRemade || codeRunningOnNode(page, id) !== text);
  }, 'shallow');
  const isExercise = useEditorState(({ open }) => open?.place !== undefined);
  if (isExercise || !offered || waiting.length === 0) return null;
  const give = (nodes?: readonly string[]) => () => void getEditorRunSync(page).applyFromNowOn(nodes);
  return (
    <Menu
      label={words.label}
      align="end"
      trigger={
        <Button look="quiet" className={styles.later} title={words.title}>
          {words.label} <ChevronDown size={14} aria-hidden />
        </Button>
      }
      entries={[
        { label: words.all(waiting), detail: words.title, run: give() },
        ...(waiting.length > 1 ? ['separator' as const, ...waiting.map((id) => ({ label: words.one(id), run: give([id]) }))] : []),
      ]}
    />
  );
}

/** Identifies the line of the starter code that a newcomer is invited to break. */
const SUGGESTED_EDIT_LINE = 'term <= node.currentTerm';

/** Suggests a first edit of the complete Raft, and leads to the exercises. It stays until the user edits the code. */
function Invitation({ text }: { text: string }) {
  const page = usePage();
  const { invitation: words } = useEditorWords();
  const line = text.split('\n').findIndex((each) => each.includes(SUGGESTED_EDIT_LINE)) + 1;
  return (
    <div className={`${styles.remark} ${styles.invitation}`}>
      <p>{words.text(line)}</p>
      <Button onClick={() => goToLine(line)}>{words.toLine(line)}</Button>
      <Button look="quiet" onClick={() => void navigateToExercise(page, 'rule')}>
        {words.oneRule}
      </Button>
      <Button look="quiet" onClick={() => void navigateToExercise(page, 'course')}>
        {words.course}
      </Button>
    </div>
  );
}

/** Shows notices above the editor if the code is untouched, isn't saved, came from someone else, or differs from the code that the run was made with. */
export function EditorNotices({ open }: { open: OpenEditorDocument }) {
  const page = usePageWithCommands();
  const { remarks: words } = useEditorWords();
  const saved = useStore(open.kept.store, (state) => state.saved);
  const text = useEditorState((state) => state.text);
  const ran = useClusterState(() => codeRunningOnNode(page));
  const isSettled = useEditorSyncState(({ busy, checked }) => !busy && checked?.text === text && checked.runs);
  return (
    <>
      {saved !== 'device' && (
        <div className={styles.remark} data-warn role="alert">
          <p>{words.unsaved[saved]}</p>
          <Button onClick={() => void downloadSource(open)}>{words.download}</Button>
        </div>
      )}
      {open.name === MY_RAFT_DOCUMENT_NAME && text === open.start && <Invitation text={text} />}
      {open.name === SHARED_CODE_DOCUMENT_NAME && (
        <div className={styles.remark}>
          <p>{words.guest}</p>
          <Button look="quiet" onClick={() => void navigateToEditor(page)}>
            {words.toMine}
          </Button>
        </div>
      )}
      {isSettled && ran !== undefined && ran !== text && open.remakes !== false && (
        <div className={styles.remark}>
          <p>{words.earlier}</p>
          <Button onClick={() => getEditorRunSync(page).rerunNow()}>{words.runThis}</Button>
          <Button look="quiet" onClick={() => open.kept.replace(ran, 'version')}>
            {words.backToThat}
          </Button>
        </div>
      )}
    </>
  );
}
