/**
 * Reads the log of any system that has a `SystemDefinition`. Who wrote a line may depend on other files, so the reader stores the
 * facts of each line first, and turns them into events after all files have been read.
 */
import type { NodeId, Term } from '../../raft/types.ts';
import { omitUndefined } from '../jsonFields.ts';
import type { LoggedNodeState } from '../importedTrace.ts';
import type { CrossFileImportState, DetectableFormat, LogLineParser, ParsedEventCollector } from '../recorder.ts';
import { parseDateTimeAt, type Timestamp } from '../timestamps.ts';
import { STEP_BACK_MS } from '../why/interleavedLogs.ts';
import { MAX_INITIAL_TERM } from '../termResets.ts';
import { identifyNodes, type WriterLog } from './identifyNodes.ts';
import { separateClusters } from './separateClusters.ts';
import { discardFacts, type LineFacts, msBetween, type SystemDefinition, type SystemLogLine } from './systemDefinition.ts';

/** No relevant line is longer, not even the configuration of a replica set with 50 members. */
const MAX_LINE_LENGTH = 20_000;
/** A line's own date ends within this many characters. */
const MAX_DATE_OFFSET = 32;
/** The lines about one won election or one step-down are logged within this time. */
const SAME_ELECTION_MS = 1000;

/** One system's logs in one import. `clusterIds` is set once their nodes have been identified. */
interface SystemImport {
  readonly logs: WriterLog[];
  clusterIds?: ReadonlyMap<string, string>;
}

export function systemFormat(system: SystemDefinition): DetectableFormat {
  const { id, signature, startupPattern, profile } = system;
  const imports = new WeakMap<CrossFileImportState, SystemImport>();
  const reader = (record: ParsedEventCollector): LogLineParser => {
    const all = imports.get(record.shared) ?? { logs: [] };
    imports.set(record.shared, all);
    return new SystemReader(system, record, all);
  };
  return { id, signature, startupPattern, reader, stampOf, isServerLog: true, profiles: [profile], findsEvidence: true };
}

export function parseSystemLine(system: SystemDefinition, text: string): ReturnType<SystemDefinition['parse']> {
  return system.parse(text.slice(0, MAX_LINE_LENGTH));
}

function stampOf(line: string): Timestamp | null {
  const at = line.slice(0, MAX_DATE_OFFSET).search(/\d{4}[-/.]\d\d[-/.]\d\d/);
  return at < 0 ? null : parseDateTimeAt(line, at);
}

/**
 * Gives a term to wins that are logged without one, and drops repeated lines about one win. Only a candidacy just before can supply
 * the term: in a filtered log, the last term that the node logged may be one that another node led.
 */
function completeWins(lines: readonly SystemLogLine[]): void {
  let previous: SystemLogLine | undefined;
  for (const line of lines) {
    const { role, term } = line.facts.state ?? {};
    if (role === undefined) continue;
    const before = previous !== undefined && msBetween(previous, line) < SAME_ELECTION_MS ? previous.facts.state : undefined;
    if (role === 'leader' && before?.role === 'leader' && term !== null && (term ?? before.term) === before.term) {
      discardFacts(line);
      continue;
    }
    if (role === 'leader' && term === undefined)
      line.facts = { ...line.facts, state: { role, term: before?.role === 'candidate' ? (before.term ?? null) : null } };
    previous = line;
  }
}

/** Several threads can report the same lost majority, which would look like a new tenure each. */
function dropRepeatedStepDowns(lines: readonly SystemLogLine[]): void {
  let previous: SystemLogLine | undefined;
  for (const line of lines) {
    if (line.facts.state?.role === 'leader') previous = undefined;
    if (line.facts.evidence?.kind !== 'quorumLost') continue;
    if (previous !== undefined && msBetween(previous, line) < SAME_ELECTION_MS) discardFacts(line);
    previous = line;
  }
}

/** A vote shows that its candidate asked for it, also in a log whose writer is unknown and whose votes therefore aren't recorded. */
function withRequestForVote(facts: LineFacts): LineFacts {
  const { kind, state, evidence } = facts;
  if (kind !== 'vote' || typeof state?.vote !== 'string' || evidence !== undefined) return facts;
  return { ...facts, evidence: { kind: 'askedBy', peer: state.vote, term: state.term ?? undefined } };
}

/** Completes the facts of all logs. Returns the result of `separateClusters`. */
function resolveLogs(system: SystemDefinition, logs: readonly WriterLog[]): ReadonlyMap<string, string> {
  for (const { lines } of logs) system.reviseLog?.(lines);
  const clusterIds = separateClusters(system, logs);
  for (const own of Map.groupBy(logs, ({ name }) => clusterIds.get(name)).values()) resolveCluster(system, own);
  return clusterIds;
}

function resolveCluster(system: SystemDefinition, logs: readonly WriterLog[]): void {
  identifyNodes(logs);
  const attributed = logs.map(({ lines }) => lines.filter(({ node }) => node !== undefined));
  for (const lines of attributed)
    for (const own of Map.groupBy(lines, ({ node, facts }) => `${node} ${facts.group}`).values()) {
      completeWins(own);
      dropRepeatedStepDowns(own);
    }
  for (const [group, lines] of Map.groupBy(attributed.flat(), ({ facts }) => facts.group))
    if (group !== undefined) system.reviseGroup?.(lines.toSorted((a, b) => (a.time ?? 0) - (b.time ?? 0)));
  if (system.profile.hostsManyGroups === true && attributed.some((lines) => lines.some(({ facts }) => facts.group !== undefined))) return;
  // Without an event, a log that has only errors would belong to no node.
  for (const lines of attributed) {
    const first = lines.find(({ facts }) => facts.evidence !== undefined);
    if (first !== undefined && system.profile.hostsManyGroups === true) first.facts = { kind: 'note', ...first.facts, group: system.name };
    else if (first !== undefined && lines.every(({ facts }) => facts.kind === undefined)) first.facts = { ...first.facts, kind: 'note' };
  }
}

class SystemReader implements LogLineParser {
  readonly #system: SystemDefinition;
  readonly #record: ParsedEventCollector;
  readonly #all: SystemImport;
  /** By writer: its logs. There are several if the time steps back, as where the logs of two nodes were joined. */
  readonly #logs = new Map<string, WriterLog[]>();
  /** By node and cluster: the last term that the running process logged. */
  readonly #terms = new Map<string, Term>();

  constructor(system: SystemDefinition, record: ParsedEventCollector, all: SystemImport) {
    this.#system = system;
    this.#record = record;
    this.#all = all;
  }

  line(text: string): void {
    const record = this.#record;
    const facts = parseSystemLine(this.#system, text);
    if (facts === null) return;
    if (facts === 'malformed') return record.warnMalformed();
    record.setTime(record.stamp);
    this.#currentLog().lines.push({ facts: withRequestForVote(facts), line: record.line, time: record.time });
  }

  #currentLog(): WriterLog {
    const { writer, path, time } = this.#record;
    const logs = this.#logs.get(writer) ?? [];
    const last = logs.at(-1);
    if (last !== undefined && (writer !== '' || (time ?? 0) >= (last.lines.at(-1)?.time ?? 0) - STEP_BACK_MS)) return last;
    const log = { name: writer || (last === undefined ? path : `${path}, part ${logs.length + 1}`), lines: [] };
    logs.push(log);
    this.#logs.set(writer, logs);
    this.#all.logs.push(log);
    return log;
  }

  end(): void {
    const clusterIds = (this.#all.clusterIds ??= resolveLogs(this.#system, this.#all.logs));
    for (const [writer, logs] of this.#logs) {
      this.#record.writer = writer;
      for (const log of logs) this.#recordLog(log, clusterIds.get(log.name) ?? '');
      const attributed = logs.flatMap(({ lines }) => lines).filter(({ node }) => node !== undefined);
      this.#record.collector.setEvidence(
        writer || null,
        new Map(attributed.map(({ line, node, facts: { evidence } }) => [line, evidence && { ...evidence, writer: node }])),
      );
    }
  }

  #recordLog({ lines, identity }: WriterLog, clusterId: string): void {
    const record = this.#record;
    const groups =
      this.#system.profile.hostsManyGroups === true ? [...new Set(lines.flatMap(({ facts }) => facts.group ?? []))] : [this.#system.name];
    // A file that no line identifies may interleave several nodes, whose votes and terms would contradict each other.
    const mayBeInterleaved = record.writer === '' && (identity === 'inferred' || identity === 'unnamed');
    for (const line of lines) {
      const {
        node,
        facts: { kind, group, endpoint, evidence },
      } = line;
      // Passing through one array with the time would turn the line into a float, and make V8 convert the layout of every event.
      record.line = line.line;
      record.time = line.time;
      if (node === undefined) {
        record.warnMissing('writerUnknown');
        continue;
      }
      if (identity === 'inferred' && line === lines[0]) record.warnMissing('writerInferred');
      if (mayBeInterleaved || identity === 'unnamed') record.shared.nodeInfo(node).isOnlyFile = true;
      // The addresses of all clusters share one table, in which their ids would collide.
      if (endpoint !== undefined && clusterId === '') record.collector.addresses.set(endpoint.node ?? node, endpoint.address);
      if (evidence !== undefined) record.markLineParsed();
      if (kind !== undefined)
        for (const cluster of group === undefined ? groups : [group])
          this.#recordEvent(line, node, `${cluster} ${clusterId}`.trim(), mayBeInterleaved);
    }
  }

  #recordEvent({ facts }: SystemLogLine, node: NodeId, cluster: string, mayBeInterleaved: boolean): void {
    const record = this.#record;
    const { kind = 'note', state = {}, replies = [undefined], endsGroup } = facts;
    const key = `${node} ${cluster}`;
    record.setCluster(cluster);
    if (kind === 'start') this.#terms.delete(key);
    if (typeof state.term === 'number') {
      // The node has lost its data, and a filter has removed the line about its start.
      if (state.term <= MAX_INITIAL_TERM && state.term < (this.#terms.get(key) ?? 0)) record.addEvent(node, 'start');
      this.#terms.set(key, state.term);
    }
    const reported = mayBeInterleaved ? omitUndefined<LoggedNodeState>({ ...state, vote: undefined }) : state;
    for (const reply of replies)
      record.addEvent(node, kind, reported, reply && { receives: { ...reply, type: 'RequestVoteReply', to: node } });
    if (endsGroup === true) record.endCluster();
  }
}
