/**
 * Parses the debug output that students of MIT's course 6.5840 commonly print, following a popular article. A line such as
 * `008258 VOTE S1 <- S0 Got vote` has the time in tenths of a millisecond, a topic, the acting node and free text. Only common
 * phrases in the text are interpreted, and other lines become notes. Each test of the lab becomes a separate cluster.
 */
import type { NodeId, Term } from '../../raft/types.ts';
import type { LoggedSendOrReceive, LogLineParser, DetectableFormat, ParsedEventCollector } from '../recorder.ts';
import type { Timestamp } from '../timestamps.ts';
import type { ImportedEventKind, LoggedNodeState } from '../importedTrace.ts';

export const mitLabFormat: DetectableFormat = {
  id: 'lab',
  signature: /^\d{5,9} [A-Z][A-Z0-9]{3} (?:\[?S\d+\b|-)/,
  reader: (record) => new LabReader(record),
  stampOf,
};

const LINE = /^(\d{5,9}) ([A-Z][A-Z0-9]{3}) \[?(S\d+)\b[\]:,]? ?(.*)$/;
const TEST = /^(?:=== RUN\s+|Test(?: \(\w+\))?:? ?)(.*?)(?: \.\.\.)?$/;

function stampOf(line: string): Timestamp | null {
  const digits = /^(\d{5,9}) [A-Z]/.exec(line)?.[1];
  return digits === undefined ? null : { ms: Number(digits) / 10, resolution: 0.1 };
}

class LabReader implements LogLineParser {
  readonly #record: ParsedEventCollector;
  #tests = 0;

  constructor(record: ParsedEventCollector) {
    this.#record = record;
  }

  line(text: string): void {
    const found = LINE.exec(text);
    if (found !== null) {
      const [, , topic = '', node = '', rest = ''] = found;
      this.#record.setTime(stampOf(text));
      this.#addEvent(topic, node, rest);
    } else if (/^Test(?: \(\w+\))?:/.test(text)) {
      this.#tests += 1;
      // Each test restarts the clock. The title is numbered because the same test may run many times.
      this.#record.restartClock();
      this.#record.setCluster(`${this.#tests}. ${TEST.exec(text)?.[1] ?? text}`);
    } else if (/^\s*\.\.\. Passed/.test(text)) this.#record.setTestResult(true);
    else if (/^\s*--- FAIL/.test(text)) this.#record.setTestResult(false);
  }

  #addEvent(topic: string, node: NodeId, rest: string): void {
    const term = termIn(rest);
    const peer = /(?:<-|->|\bto|\bfrom|\bfor) \[?(S\d+)/.exec(rest)?.[1];
    const at = term === undefined ? {} : { term };
    const role = roleIn(rest);
    if (topic === 'VOTE' && peer !== undefined && peer !== node) {
      const [kind, reported, messages] = voteOf(node, peer, rest, term);
      this.#record.addEvent(node, kind, reported, messages);
    } else if (role !== undefined) this.#record.addEvent(node, 'role', { role, term: term ?? null });
    else if (/^(?:Saved State|Restored State)/i.test(rest)) this.#record.addEvent(node, 'note', at);
    else if (/\b(?:kill|crash)/i.test(rest)) this.#record.addEvent(node, 'stop');
    else this.#record.addEvent(node, kindOf(topic, rest));
  }
}

/**
 * Extracts a term written as `at T3`, `T:3`, `term 3` or `term: 3`. Returns undefined if the line names several terms, since it
 * is unclear which is the node's own.
 */
function termIn(text: string): Term | undefined {
  const terms = new Set(Array.from(text.matchAll(/\b(?:T:? ?|term[:= ]+)(\d{1,9})\b/gi), ([, term]) => Number(term)));
  const [term] = terms;
  return terms.size === 1 ? term : undefined;
}

/** Extracts the role that the node says it is changing to. Other mentions of a role are ignored. */
function roleIn(text: string): 'follower' | 'candidate' | 'leader' | undefined {
  const word =
    /\b(?:convert(?:ing|ed)? to|becom(?:es|ing)|became|become|turn(?:ed|ing)? into|now|to) (?:an? |the )?(follower|candidate|leader)\b/i
      .exec(text)?.[1]
      ?.toLowerCase();
  return word === 'follower' || word === 'candidate' || word === 'leader' ? word : undefined;
}

function voteOf(
  node: NodeId,
  peer: NodeId,
  text: string,
  term: Term | undefined,
): [ImportedEventKind, LoggedNodeState, { sends?: LoggedSendOrReceive[]; receives?: LoggedSendOrReceive }] {
  const reply = { type: 'RequestVoteReply', term: term ?? null, granted: true } as const;
  // Either line may have the receiver's term or no term, so the key doesn't reliably identify a message.
  const key = (from: NodeId, to: NodeId): { key: string; isAmbiguous: true } => ({ key: `vote ${from} ${to} ${term}`, isAmbiguous: true });
  if (/\bgrant(?:s|ed|ing)?\b/i.test(text) && !/\b(?:not|den(?:y|ies|ied))\b/i.test(text) && !text.startsWith('<-')) {
    return [
      'vote',
      { ...(term === undefined ? {} : { term, vote: peer }) },
      { sends: [{ ...reply, from: node, to: peer, ...key(node, peer) }] },
    ];
  }
  if (/got vote/i.test(text)) return ['receive', {}, { receives: { ...reply, from: peer, to: node, ...key(peer, node) } }];
  if (/\b(?:reject|refus|den)/i.test(text)) return ['refusal', {}, {}];
  return [/->|\b(?:ask|request|send)/i.test(text) ? 'send' : 'note', {}, {}];
}

function kindOf(topic: string, text: string): ImportedEventKind {
  if (/^LOG/.test(topic)) return /->|\bsend/i.test(text) ? 'send' : 'log';
  if (topic === 'CMIT') return 'commit';
  if (topic === 'SNAP') return 'snapshot';
  return 'note';
}
