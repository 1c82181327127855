/**
 * Extracts hashicorp/raft's message and the timestamp from a log line. Behind hclog's own prefix, every message counts. Programs with
 * another logger put anything in front, so there a message is recognised by its wording.
 */
import { type UnvalidatedJsonObject, asNonEmptyString, parseJsonObject } from '../jsonFields.ts';
import { type Timestamp, parseDateTimeAt } from '../timestamps.ts';

/** The text that hashicorp/raft logged in one line, split into the message and its key-value pairs. */
export interface HashicorpLogMessage {
  readonly message: string;
  /** The line's text or JSON object, in which `valueOfKey` looks up values. */
  readonly keys: string | UnvalidatedJsonObject;
}

const LOGGER = String.raw`(?:[\w-]+\.){0,8}raft`;
/** Matches a prefix such as `[INFO] raft/raft.go:152: agent.server.raft: `. */
const HCLOG_TEXT = new RegExp(String.raw`\[(?:TRACE|DEBUG|INFO|WARN|ERROR|ERR)\] +(?:\S{1,200}\.go:\d+: )?(${LOGGER}): `);
const HCLOG_JSON = new RegExp(`"@module": ?"${LOGGER}"`);
const LOGGER_AT_END = new RegExp(`(${LOGGER}): $`);

/** The messages that no other program writes, and that therefore identify the format. */
const DISTINCTIVE_MESSAGES = [
  'entering (?:follower|candidate|leader) state(?=: (?:follower|node|leader)=|")',
  String.raw`Node at \S{1,300} \[\w+\] entering \w+ state`,
  String.raw`[Hh]eartbeat timeout (?:from \S{1,300} )?reached, (?:not )?starting`,
  'Election timeout reached, restarting election',
  String.raw`election won: (?:term|tally)=|Election won\. Tally`,
  '(?:no known peers|not part of stable configuration)[,.] [Aa]borting election',
  String.raw`[Rr]ejecting (?:pre-)?vote (?:request )?(?:from \S{1,300} )?since `,
  String.raw`Failed to (?:make RequestVote RPC|heartbeat|AppendEntries) to |Failed to contact \S{1,300} in \d|failed to contact: server-id=`,
  '[Ff]ailed to contact quorum of nodes',
  'failed to (?:make requestVote RPC|heartbeat to|appendEntries to)(?=: (?:target|peer)=|")',
].join('|');
/** The other messages that the reader interprets. They count only in a file that is known to be of this format. */
const OTHER_MESSAGES = [
  '(?:initial|updating) configuration|election won|(?:pre-)?vot(?:e granted|e denied|ing for self)|asking for (?:pre-)?vote',
  'pre-vote (?:successful|campaign failed)|newer term discovered|duplicate requestVote|rejecting (?:pre-)?vote request',
  'failed to contact|pipelining replication|(?:added|removed) peer, st|clearing log suffix',
].join('|');
const MESSAGE_START = new RegExp(String.raw`(?<=^|[\s"])(?:${DISTINCTIVE_MESSAGES}|(?:${OTHER_MESSAGES})(?=[^:"]{0,50}(?:: [\w-]+=|")))`);

/** What the programs log about their leader. An excerpt may have only such lines, and none of the library. */
const PROGRAM_MESSAGES = String.raw`No cluster leader|STREAM: server (?:became leader|lost leadership)|core: (?:leadership lost, stopping|acquired lock, enabling)|Vault shutdown triggered|(?:core: |"@message":")marked as sealed|cluster leadership (?:acquired|lost)|(?:consul|server): New leader elected|^\[store\] .{20,200} is now Leader`;

export const HASHICORP_SIGNATURE = new RegExp(`${HCLOG_TEXT.source}|${HCLOG_JSON.source}|${DISTINCTIVE_MESSAGES}|${PROGRAM_MESSAGES}`);

/** Only this many characters of a line are examined. The rest would be a list or an error text that adds nothing. */
const MAX_EXAMINED_LENGTH = 4000;
/** A message starts within this many characters of a line. */
const MAX_PREFIX_LENGTH = 400;

type ExtractedMessage = (HashicorpLogMessage & { readonly logger: string }) | 'half' | null;

/** Returns the Raft library's message in a log line, `half` if the line is malformed, or null if another part of the program wrote it. */
export function extractMessage(text: string): ExtractedMessage {
  if (text.startsWith('{')) return fromJsonLine(text);
  const prefix = HCLOG_TEXT.exec(text);
  const at = prefix === null ? text.slice(0, MAX_PREFIX_LENGTH).search(MESSAGE_START) : prefix.index + prefix[0].length;
  if (at < 0) return null;
  // The form is `message: key=value key="quoted"`, or `msg="message" key=value` in logfmt. Older versions log no keys.
  const all = text.slice(at, at + MAX_EXAMINED_LENGTH);
  const end = all.search(text[at - 1] === '"' ? /: [\w-]+=|"/ : /: [\w-]+=/);
  const logger = (prefix ?? LOGGER_AT_END.exec(text.slice(0, at)))?.[1] ?? 'raft';
  return { logger, message: end < 0 ? all : all.slice(0, end), keys: all };
}

function fromJsonLine(text: string): ExtractedMessage {
  const isHclog = HCLOG_JSON.test(text);
  if (!isHclog && !MESSAGE_START.test(/"(?:msg|message)": ?("[^"]{1,200}")/.exec(text)?.[1] ?? '')) return null;
  const fields = parseJsonObject(text);
  const message = asNonEmptyString(fields?.['@message'] ?? fields?.['msg'] ?? fields?.['message'])?.slice(0, MAX_EXAMINED_LENGTH);
  if (fields === null || message === undefined) return 'half';
  // Some programs pass the library's whole text line to their JSON logger.
  if (!isHclog && /: [\w-]+=/.test(message) && !message.startsWith('{')) return extractMessage(message);
  return { logger: asNonEmptyString(fields['@module']) ?? 'raft', message, keys: fields };
}

/** Returns whether a message is known to be the library's. The quotes mark its end, as they do in JSON. */
export const hasLibraryWording = ({ message }: HashicorpLogMessage): boolean => MESSAGE_START.test(`"${message}"`);

export function valueOfKey({ keys: text }: HashicorpLogMessage, key: string): string | undefined {
  if (typeof text !== 'string') return asNonEmptyString(text[key]);
  const at = text.indexOf(` ${key}=`);
  const [, quoted, plain] = (at < 0 ? null : /^(?:"([^"]+)"|([^\s"]+))/.exec(text.slice(at + key.length + 2))) ?? [];
  return quoted ?? plain;
}

/** Returns the timestamp of any line of the program. It may follow a tag such as rqlite's `[raft]` or NATS's process id. */
export function hashicorpLineTimestamp(line: string): Timestamp | null {
  const before = (line.startsWith('{') ? /"(?:@?timestamp|time|ts)": ?"/ : /^(?:\[[\w-]{1,40}\] |time=")/).exec(line);
  return parseDateTimeAt(line, before === null ? 0 : before.index + before[0].length);
}
