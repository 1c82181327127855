// Renders the form in which the user composes a client request and chooses the node to send it to.

import { UserRound } from 'lucide-react';
import { type FormEvent, type KeyboardEvent, type RefObject, useEffect, useId, useRef, useState } from 'react';
import { keyOfCommand } from '../../../trace/commandKey.ts';
import { ruleDescriptions } from '../../../raft/ruleDescriptions.ts';
import type { ClientId, ClientRequest, NodeId, ReadMode } from '../../../raft/types.ts';
import { logEntryAt, currentLeader } from '../../../session/facts/clusterFacts.ts';
import { isLessonRun } from '../../../session/facts/story/storyMoments.ts';
import { NODE_ID_MAX } from '../../../trace/inputLimits.ts';
import { ruleByReadMode } from '../../../session/facts/readModeRules.ts';
import { Button } from '../../components/Button.tsx';
import { PaperSectionTag } from '../../components/InlineMarks.tsx';
import { Popover } from '../../components/Menu.tsx';
import { returnFocus } from '../../state/focus.ts';
import { translateToPageLanguage, useAllWords } from '../../state/language.tsx';
import { useCluster, useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { stampWithSession, nextClientSequenceNumber } from './useClientBarState.ts';
import {
  validateRequestDraft,
  type RequestDraftOperation,
  emptyRequestDraft,
  resetDraftForNewRun,
  type RequestDraft,
} from './requestDraft.ts';
import { VERBATIM_INPUT } from '../../components/verbatimInput.ts';
import styles from './ClientBar.module.css';

/** Lets the user choose the read mode, which decides how (and whether) a read is linearizable (thesis §6.4). */
function ModeField({ mode, onChange }: { mode: ReadMode; onChange: (mode: ReadMode) => void }) {
  const words = useAllWords().client;
  const rule = ruleDescriptions[ruleByReadMode[mode]];
  const page = usePage();
  const hasLeases = useClusterState(({ frame, setup }) =>
    frame.nodes.some(({ options }) => (options ?? setup.cluster.options).checkQuorum),
  );
  const choose = (chosen: ReadMode) => {
    if (chosen === 'lease' && !hasLeases) page.notify('info', words.noLeases);
    onChange(chosen);
  };
  return (
    <select
      aria-label={words.read}
      className={styles.field}
      data-mode
      title={translateToPageLanguage(rule.sentence)}
      value={mode}
      onChange={(event) => choose(event.target.value as ReadMode)}
    >
      {(Object.keys(ruleByReadMode) as ReadMode[]).map((each) => (
        <option key={each} value={each}>
          {words.modes[each]}
        </option>
      ))}
    </select>
  );
}

/**
 * Renders the inputs that the chosen operation needs: the key and, where they apply, the expected value, the new value and the
 * read mode.
 */
function DraftFields({
  draft,
  invalid,
  onChange,
}: {
  draft: RequestDraft;
  invalid: boolean;
  onChange: (part: Partial<RequestDraft>) => void;
}) {
  const { fields, expectAbsent } = useAllWords().client;
  const swaps = draft.operation === 'cas';
  return (
    <>
      <Field name="key" placeholder={fields.key} text={draft.key} invalid={invalid} onChange={(key) => onChange({ key })} />
      {swaps && (
        <span className={styles.expected}>
          <Field
            name="expected"
            text={draft.expectAbsent ? '' : draft.expected}
            placeholder={draft.expectAbsent ? fields.absent : fields.expected}
            disabled={draft.expectAbsent}
            invalid={invalid}
            onChange={(expected) => onChange({ expected })}
          />
          <button
            type="button"
            className={styles.absent}
            aria-label={expectAbsent}
            aria-pressed={draft.expectAbsent}
            title={expectAbsent}
            onClick={() => onChange({ expectAbsent: !draft.expectAbsent })}
          >
            ∅
          </button>
        </span>
      )}
      {draft.operation === 'read' && <ModeField mode={draft.mode} onChange={(mode) => onChange({ mode })} />}
      {draft.operation !== 'delete' && draft.operation !== 'read' && (
        <Field
          name="value"
          text={draft.value}
          placeholder={swaps ? fields.newValue : fields.value}
          invalid={invalid}
          onChange={(value) => onChange({ value })}
        />
      )}
    </>
  );
}

function Field({
  name,
  text,
  placeholder,
  disabled = false,
  invalid,
  onChange,
}: {
  name: 'key' | 'expected' | 'value';
  text: string;
  placeholder: string;
  disabled?: boolean;
  invalid: boolean;
  onChange: (text: string) => void;
}) {
  return (
    <input
      name={name}
      className={styles.field}
      aria-label={placeholder}
      aria-invalid={invalid || undefined}
      placeholder={placeholder}
      value={text}
      disabled={disabled}
      autoComplete="off"
      {...VERBATIM_INPUT}
      onChange={(event) => onChange(event.target.value)}
    />
  );
}

const operations: readonly RequestDraftOperation[] = ['set', 'delete', 'cas', 'append', 'read'];

/** The client's name outlives the form, which closes whenever the user asks for an explanation. */
const sessionsByRun = new WeakMap<object, ClientId>();

/** Renders the request form: operation, arguments, target node and a Send button. A validation error appears on a line above it. */
export function ClientForm({ onSend }: { onSend: (to: NodeId, asked: ClientRequest) => void }) {
  const words = useAllWords().client;
  const page = usePage();
  const cluster = useCluster();
  const nodes = useClusterState((state) => state.frame.nodes.map((node) => node.id), 'shallow');
  const leader = useClusterState((state) => currentLeader(state.frame)?.id ?? null);
  const [tried, setTried] = useState(false);
  const setup = useClusterState((state) => state.openedAs);
  const [draft, setDraft] = useState<RequestDraft>({ ...emptyRequestDraft, client: sessionsByRun.get(setup ?? cluster) ?? '' });
  useEffect(() => void sessionsByRun.set(setup ?? cluster, draft.client), [setup, cluster, draft.client]);
  // Clear the draft when a lesson opens another run, since input for one task is of no use in the next.
  const inLesson = useClusterState(isLessonRun);
  const [draftedIn, setDraftedIn] = useState(setup);
  if (draftedIn !== setup) {
    setDraftedIn(setup);
    setDraft(inLesson ? emptyRequestDraft : resetDraftForNewRun);
    setTried(false);
  }
  const form = useRef<HTMLFormElement>(null);
  const problemId = useId();
  useSelectedKey((key, before) => setDraft((old) => (old.key === '' || old.key === before ? { ...old, key } : old)));
  useClientTool(form, (node) => setDraft((old) => ({ ...old, target: { node } })));

  const checked = validateRequestDraft(draft, leader, nodes, words);
  const problem = tried ? checked.problem : null;
  const wrongFields = tried && checked.problem !== null && checked.about === 'fields';
  const change = (part: Partial<RequestDraft>) => setDraft((old) => ({ ...old, ...part }));
  const submit = (event: FormEvent) => {
    event.preventDefault();
    setTried(checked.problem !== null);
    if (checked.problem !== null) return;
    const { asked } = checked;
    const { frame } = cluster.store.getState();
    onSend(
      checked.to,
      asked.op === 'propose' && asked.command !== null
        ? { ...asked, command: stampWithSession(asked.command, draft.client, frame) }
        : asked,
    );
    form.current?.querySelector<HTMLInputElement>('[name="value"]')?.select();
  };
  const leave = (event: KeyboardEvent<HTMLElement>) => {
    if (event.key !== 'Escape' || !(event.target instanceof HTMLElement)) return;
    event.stopPropagation();
    event.target.blur();
    returnFocus(event.currentTarget);
    if (page.store.getState().tool === 'client') page.setTool('select');
  };
  const submitLabel = draft.operation === 'read' ? words.read : words.write;
  return (
    <form
      ref={form}
      className={styles.form}
      aria-label={words.form}
      aria-describedby={problem === null ? undefined : problemId}
      noValidate
      onSubmit={submit}
      onKeyDown={leave}
    >
      {problem !== null && (
        <p id={problemId} role="alert" className={styles.problem}>
          {problem}
        </p>
      )}
      <select
        aria-label={words.operation}
        className={styles.field}
        data-operation={draft.operation}
        value={draft.operation}
        onChange={(event) => change({ operation: event.target.value as RequestDraftOperation })}
      >
        {operations.map((value) => (
          <option key={value} value={value}>
            {words.operations[value]}
          </option>
        ))}
      </select>
      <DraftFields draft={draft} invalid={wrongFields} onChange={change} />
      <select
        aria-label={words.sendTo}
        className={styles.field}
        title={leader === null ? words.nobodyLeads : words.leads(leader)}
        value={draft.target === 'leader' ? 'leader' : `node ${draft.target.node}`}
        onChange={({ target: { value } }) => change({ target: value === 'leader' ? 'leader' : { node: value.slice('node '.length) } })}
      >
        <option value="leader">{words.toLeader}</option>
        {nodes.map((node) => (
          <option key={node} value={`node ${node}`}>
            {words.toNode(node)}
          </option>
        ))}
      </select>
      <SessionField client={draft.client} reads={draft.operation === 'read'} onChange={(client) => change({ client })} />
      <Button type="submit" gives="propose" className={styles.send} title={words.submitTitle(submitLabel)}>
        {submitLabel}
      </Button>
    </form>
  );
}

/**
 * Reports the key of the selected log entry, so that the form can prefill its key field. `before` is the key reported last time,
 * which lets the caller avoid overwriting what the user typed.
 */
function useSelectedKey(onKey: (key: string, before: string) => void): void {
  const selected = useClusterState(({ selection, frame }) => {
    if (selection?.kind !== 'entry') return null;
    const node = frame.nodes.find(({ id }) => id === selection.node);
    const entry = node === undefined ? null : logEntryAt(node, selection.index);
    return entry === null ? null : keyOfCommand(entry.command);
  });
  const put = useRef('');
  useEffect(() => {
    if (selected === null || selected === put.current) return;
    onKey(selected, put.current);
    put.current = selected;
  });
}

/** Focuses the form when the client tool is chosen. While the tool is active, a click on a node makes that node the target. */
function useClientTool(form: RefObject<HTMLFormElement | null>, onNode: (node: NodeId) => void): void {
  const chosen = usePageState((state) => state.tool === 'client');
  const node = useClusterState((state) => (state.selection?.kind === 'node' ? state.selection.node : null));
  const before = useRef(node);
  useEffect(() => {
    if (chosen) form.current?.querySelector<HTMLInputElement>('[name="key"]')?.focus();
  }, [chosen, form]);
  useEffect(() => {
    if (chosen && node !== null && node !== before.current) onNode(node);
    before.current = node;
  });
}

/** Lets the user send requests anonymously or as a named client, whose commands are numbered and take effect only once (thesis §6.3). */
function SessionField({ client, reads, onChange }: { client: ClientId; reads: boolean; onChange: (client: ClientId) => void }) {
  const words = useAllWords().client.session;
  const seq = useClusterState((state) => (client === '' ? 0 : nextClientSequenceNumber(client, state.frame)));
  const named = client !== '' && !reads;
  return (
    <Popover
      label={words.label}
      side="top"
      className={styles.sessionSurface ?? ''}
      trigger={
        <button
          type="button"
          className={styles.session}
          data-named={named || undefined}
          aria-label={words.named(named ? `${client} #${seq}` : words.none)}
          title={named ? words.sentAs(client, seq) : words.noneTitle}
        >
          <UserRound size={14} aria-hidden />
          {named && (
            <span>
              <span className={styles.sessionName}>{client} </span>#{seq}
            </span>
          )}
        </button>
      }
    >
      <label>
        {words.name}
        <input
          className={styles.field}
          autoFocus
          onFocus={({ target }) => target.select()}
          value={client}
          maxLength={NODE_ID_MAX}
          placeholder={words.none}
          autoComplete="off"
          {...VERBATIM_INPUT}
          onChange={(event) => onChange(event.target.value.trim())}
        />
      </label>
      <p>
        {words.explained} <PaperSectionTag sections={['T6.3']} />
      </p>
    </Popover>
  );
}
