// Recognises the server log lines that are evidence about a lost leader, such as slow syncs, stop signals and connection errors.
// Each kind is found by a fixed phrase in the line. A line's own guess at the cause ("likely from slow disk") is ignored.

import { stampAt } from '../stamps.ts';

/** The number of characters that the phrase search hashes at a time. */
const GRAM = 3;

const gramAt = (text: string, last: number): number =>
  ((text.charCodeAt(last - 2) << 10) ^ (text.charCodeAt(last - 1) << 5) ^ text.charCodeAt(last)) & 0x7fff;

type PhraseSearch = (text: string) => string | undefined;

/**
 * The window can only be as wide as the shortest phrase. The few phrases shorter than this are therefore searched for only in
 * texts that contain one, so that most texts get a wide window.
 */
const WIDE = 13;

/**
 * Returns a function that finds the first of `phrases` in a text. Each phrase must have at least three characters.
 *
 * The search uses the Wu-Manber algorithm: a window slides along the text, and its last three characters determine how far it can
 * skip. If they occur in no phrase, it skips nearly its whole width. This matters because every log line is searched, and a
 * regular expression with a hundred alternatives would have to stop at each character.
 */
function phraseFinder(phrases: readonly string[]): PhraseSearch {
  const short = phrases.filter(({ length }) => length < WIDE);
  const hasShort = new RegExp(short.map((phrase) => phrase.replaceAll(/[^\w ]/g, String.raw`\$&`)).join('|'));
  const [narrow, wide] = [windowSearch(phrases), windowSearch(phrases.filter(({ length }) => length >= WIDE))];
  return (text) => (hasShort.test(text) ? narrow(text) : wide(text));
}

function windowSearch(phrases: readonly string[]): PhraseSearch {
  const width = Math.min(...phrases.map(({ length }) => length));
  const shifts = new Uint8Array(0x8000).fill(width - GRAM + 1);
  const byGram = new Map<number, string[]>();
  for (const phrase of phrases) {
    for (let last = GRAM - 1; last < width; last += 1) {
      const gram = gramAt(phrase, last);
      shifts[gram] = Math.min(shifts[gram] ?? 0, width - 1 - last);
      if (last === width - 1) byGram.set(gram, [...(byGram.get(gram) ?? []), phrase]);
    }
  }
  return (text) => {
    for (let last = width - 1; last < text.length;) {
      const gram = gramAt(text, last);
      const shift = shifts[gram] ?? 0;
      const from = last - width + 1;
      if (shift === 0)
        for (const phrase of byGram.get(gram) ?? [])
          if (
            text.charCodeAt(Math.min(text.length, from + phrase.length) - 1) === phrase.charCodeAt(phrase.length - 1) &&
            text.startsWith(phrase, from)
          )
            return phrase;
      last += shift || 1;
    }
    return undefined;
  };
}

/** The kinds of log line that are evidence about a lost leader. */
export type SignKind =
  // Raft events, which come from any format. `stands` means that the member became a candidate.
  | 'won'
  | 'follows'
  | 'stands'
  | 'timerFired'
  | 'votes'
  /** `peer` refused a vote. */
  | 'refuses'
  | 'heard'
  | 'follower'
  /** The member lost its leader, `peer`. */
  | 'missed'
  /** Gossip announced that `peer` was elected. */
  | 'announced'
  /** The member rejected `peer`'s vote request because it still has a leader. */
  | 'content'
  | 'quorumLost'
  /** The member reports that it has no leader. */
  | 'leaderless'
  /** The application on top of Raft reports that it is no longer the leader. */
  | 'deposed'
  /** A higher term arrived in a reply. For `laterRequest`, it arrived in a request. */
  | 'laterAnswer'
  | 'laterRequest'
  | 'handsOver'
  | 'takesOver'
  | 'handOverFailed'
  | 'start'
  | 'signal'
  | 'crash'
  // Activities that take time. With `ms`, they started that long before their line. A chore is a snapshot, compaction or defragmentation.
  | 'lateHeartbeat'
  | 'slowSync'
  | 'slowRequest'
  | 'noContact'
  | 'pause'
  | 'choreEnds'
  | 'choreBegins'
  /** An error on the connection to `peer`. */
  | 'link'
  | 'linkUp'
  | 'added'
  | 'removed'
  | 'clockApart'
  | 'clockJump'
  | 'full'
  /** A Kubernetes controller lost its leader lock, which has nothing to do with Raft's leader. */
  | 'lock'
  | 'electionTimeout'
  /** The line only reveals the names of members. */
  | 'naming';

/** The way in which a connection between two members failed, according to the logged error text. */
export type LinkError = 'refused' | 'closed' | 'timeout' | 'noRoute' | 'address' | 'certificate' | 'removed' | 'other';

/** The facts about a lost leader that one log line provides. `peer` is named as in the line, and `ms` is a duration that it reports. */
export interface LineSign {
  readonly kind: SignKind;
  readonly peer?: string | undefined;
  readonly term?: number | undefined;
  readonly ms?: number | undefined;
  readonly error?: LinkError | undefined;
  /**
   * A qualifier for `kind`:
   * - `asLeader`, `asCandidate`: only a leader, or only a candidate, logs this line.
   * - `anyPeer`: `peer` may be a client rather than a member.
   * - `empty`: the process started without data.
   * - `memory`, `space`: the process crashed for lack of memory or disk space.
   */
  readonly detail?: 'anyPeer' | 'nonVoter' | 'preVote' | 'asLeader' | 'asCandidate' | 'empty' | 'memory' | 'space' | undefined;
}

type SignReader = (text: string) => LineSign | null;

const first = (pattern: RegExp, text: string): string | undefined => pattern.exec(text)?.find((group, i) => i > 0 && group !== undefined);

/** Returns a pattern that captures the value of any of these keys, in JSON, logfmt or TiKV's brackets. */
const field = (keys: string): string => String.raw`[ "[](?:${keys})(?:": ?"?|="?)((?:\[[\da-f:]+\])?[^\s",\]{}[]+)`;
const either = (...patterns: readonly string[]): RegExp => new RegExp(patterns.join('|'));

const COUNTED_UNIT = /(\d+(?:\.\d+)?)(ms|µs|us|ns|h|m|s)/g;
const UNIT_MS: Readonly<Record<string, number>> = { h: 3_600_000, m: 60_000, s: 1000, ms: 1, µs: 1e-3, us: 1e-3, ns: 1e-6 };

/**
 * Extracts a duration in ms, written as in Go (`1m2.5s`) or as nanoseconds in hclog's JSON. A number that is truncated at the end
 * of a paste has no unit, and gives undefined.
 */
function duration(pattern: RegExp, text: string): number | undefined {
  const written = first(pattern, text)?.slice(0, 40) ?? '';
  if (/^\d+$/.test(written)) return text.includes('"@message"') && text.endsWith('}') ? Number(written) / 1e6 : undefined;
  if (!/s\W*$/.test(written)) return undefined;
  let ms = 0;
  for (let found = COUNTED_UNIT.exec(written); found !== null; found = COUNTED_UNIT.exec(written))
    ms += Number(found[1]) * (UNIT_MS[found[2] ?? ''] ?? 0);
  return ms;
}

const PEER = either(
  field(
    'remote-peer-id|remote-member-id|peer-id|added-peer-id|removed-remote-peer-id|transferee-member-id|server-id|peer|from|Address|member',
  ),
  String.raw`\{(?:Voter|Nonvoter|Staging) \S+ ([^\s}]+)\}`,
  String.raw`(?:peer|member|read|dial|write|from|to|with) ([0-9a-f]{12,16})\b`,
  String.raw`(?:to|contact|peer|from) ([\w.-]+:\d+|[0-9a-f-]{36})`,
  String.raw`(?:from|leadership to|MsgTimeoutNow to) ([0-9a-f]{1,11})(?: |"|$)`,
  String.raw`(?:Suspect|EventMemberFailed:) ([\w.-]+)`,
  String.raw`(?:AddStaging|AddVoter|RemoveServer) \(([^,]+),`,
  String.raw`(?:"remote-addr": ?|connection from )"([^"]+):\d+"`,
);
const TOOK = either(field('took|time|takes'), String.raw`(?:duration of |too long \(| in )(\d[\w.µ]+)`);
const EXPECTED = either(field('expected-duration'));
const EXCEEDED = either(field('exceeded-duration'), String.raw`(?:timeout|exceeded) for (\d[\w.µ]+)`);
const DRIFT = either(field('clock-drift'), String.raw`too high \[(\S+)`);
const LAST_LEADER = either(field('last-leader-addr|last-leader'), 'timeout from "([^"]+)"');
const LEADER = either(field('leader-address|leader'), 'Leader: "([^"]+)"');
const ANNOUNCED = either(field('payload'), String.raw`elected: ([\w.-]+)\s*$`);
const ELECTION = either(field('election-timeout'), String.raw`election = (\w+)`);
const LATER_TERM = either(field('message_term'), String.raw`from \w+ \[term: (\d+)\]`);

/** Patterns for the kinds of connection error. The first match wins. Null means that the writer closed the connection itself. */
const linkErrors: readonly (readonly [RegExp, LinkError | null])[] = [
  [/context canceled|use of closed network|transport shutdown|pipeline closed|: <nil>|\(stopped\)/, null],
  [/permanently removed/, 'removed'],
  // These come before `refused`, because a name server that refuses a connection says nothing about the member.
  [/no such host|cluster ID mismatch/, 'address'],
  [/lookup \S+ on /, 'other'],
  [/x509:|tls: (?!first record)|bad certificate/, 'certificate'],
  [/connection refused|actively refused/i, 'refused'],
  [/no route to host|network is unreachable|host is down/, 'noRoute'],
  [/i\/o timeout|timed out|deadline exceeded|handshake timeout/, 'timeout'],
  [/EOF|reset by peer|broken pipe|forcibly closed/, 'closed'],
];

function link(text: string): LineSign | null {
  const [, error = 'other'] = linkErrors.find(([pattern]) => pattern.test(text)) ?? [];
  const peer = first(PEER, text);
  if (error === null || peer === undefined) return null;
  if (/rejected connection|no acks|EventMember/.test(text)) return { kind: 'link', peer, error, detail: 'anyPeer' };
  if (text.includes('Vote RPC')) return { kind: 'link', peer, error, detail: 'asCandidate' };
  return { kind: 'link', peer, error, detail: /to (?:heartbeat|appendEntries) to/i.test(text) ? 'asLeader' : undefined };
}

/** Accepts a line only with one of these errors. This is for phrases that are also logged in normal operation, or about clients. */
const linkWith =
  (...errors: readonly LinkError[]): SignReader =>
  (text) => {
    const sign = link(text);
    return errors.some((error) => error === sign?.error) ? sign : null;
  };

const plainly =
  (kind: SignKind): SignReader =>
  () => ({ kind });

const about =
  (kind: SignKind, pattern = PEER): SignReader =>
  (text) => ({ kind, peer: first(pattern, text) });

const naming =
  (kind: SignKind, pattern: RegExp): SignReader =>
  (text) => {
    const peer = first(pattern, text);
    return peer === undefined ? null : { kind, peer };
  };

const lasting =
  (kind: SignKind, pattern = TOOK): SignReader =>
  (text) => {
    const ms = duration(pattern, text);
    return ms === undefined ? null : { kind, ms };
  };

const withPeer =
  (read: SignReader): SignReader =>
  (text) => {
    const sign = read(text);
    return sign && { kind: sign.kind, ms: sign.ms, peer: first(PEER, text) };
  };

/** Reads how long the leader was silent: the expected time, which is two heartbeat intervals, plus the excess. */
function lateHeartbeat(text: string): LineSign {
  const expected = duration(EXPECTED, text) ?? 2 * (duration(/exceeded the (\w+) timeout/, text) ?? 100);
  return { kind: 'lateHeartbeat', ms: expected + (duration(EXCEEDED, text) ?? 0), detail: 'asLeader' };
}

function laterTerm(text: string): LineSign {
  const term = first(LATER_TERM, text);
  // This is the only line in which raft-rs reveals which leader a member follows.
  const isOfLeader = /=Msg(?:Append|Heartbeat|Snapshot)\]/.test(text);
  return {
    kind: isOfLeader ? 'follows' : /Msg(?:App|Append|Heartbeat)Resp/.test(text) ? 'laterAnswer' : 'laterRequest',
    peer: first(PEER, text),
    term: term === undefined ? undefined : Number(term),
  };
}

function crash(text: string): LineSign {
  return { kind: 'crash', detail: /memory|oom-kill/i.test(text) ? 'memory' : text.includes('no space left') ? 'space' : undefined };
}

/** Accepts a line only if it names a known server, since a journal also has the lines of other programs. */
const ofServer =
  (read: SignReader): SignReader =>
  (text) =>
    /\b(?:etcd|consul|vault|nomad|tikv|k3s|rke2)[\w-]*(?:\.service|\))/.test(text) && !text.includes('status=0/') ? read(text) : null;

/**
 * Reads a clock warning from TiKV's Placement Driver, which logs two readings of both the wall clock and the monotonic clock. If
 * both advanced equally, the clock didn't jump, and the process was paused.
 */
function clockOffset(text: string): LineSign | null {
  const [before, now] = Array.from(text.matchAll(/\d{4}-\d\d-\d\d [^m]{8,40}m=\+([\d.]+)/g), (found) => ({
    wall: stampAt(text, found.index)?.ms ?? 0,
    monotonic: Number(found[1]) * 1000,
  }));
  if (before === undefined || now === undefined) return lasting('pause', either(field('jet-lag'), String.raw`offset: ([\w.]+)`))(text);
  const ms = now.monotonic - before.monotonic;
  const jump = Math.abs(now.wall - before.wall - ms);
  return jump > 100 ? { kind: 'clockJump', ms: jump } : { kind: 'pause', ms };
}

function configuration(text: string): LineSign | null {
  return about(text.includes('RemoveServer') ? 'removed' : /AddVoter|AddStaging/.test(text) ? 'added' : 'naming')(text);
}

/**
 * Maps phrases, separated by `|`, to the parser for their lines. The first phrase in a line wins. A phrase omits its first letter
 * if versions differ in capitalising it.
 */
const phrases: Readonly<Record<string, SignReader>> = {
  ' lost leader |changed leader from': naming('missed', /(?:lost leader|leader from) ([0-9a-f]+) /),
  'eartbeat timeout ': naming('missed', LAST_LEADER),
  'entering follower state|entering Follower state': naming('follows', LEADER),
  'New leader elected': naming('announced', ANNOUNCED),
  'lease is not expired|since we have a leader': about('content'),
  'quorum is not active|contact quorum of nodes': plainly('quorumLost'),
  'cluster leadership lost|leadership lost, stopping': plainly('deposed'),
  'no leader at term|No cluster leader': plainly('leaderless'),
  'with higher term': laterTerm,
  'has newer term': (text) => ({
    kind: 'laterAnswer',
    peer: first(PEER, text),
    detail: /Nonvoter|"Suffrage":1/.test(text) ? 'nonVoter' : 'asLeader',
  }),
  'starts to transfer leadership|sends MsgTimeoutNow|sent MsgTimeoutNow|leadership transfer starting': about('handsOver'),
  'starts leadership transfer|starting leadership transfer|attempting to transfer leadership': plainly('handsOver'),
  'successfully transferred leadership|stepping down from active operation': plainly('handsOver'),
  'received MsgTimeoutNow': about('takesOver'),
  'leadership transfer failed|failed to transfer leadership|leadership transfer timeout': plainly('handOverFailed'),

  'etcd Version: |"Running: "|been already initialized|configuring peer listeners|Welcome to TiKV|Welcome to Placement': plainly('start'),
  'Starting Consul agent|Starting Nomad agent|Vault server configuration': plainly('start'),
  'received signal; shutting|signal, shutting down|Vault shutdown triggered|server starting leave|racefully shutting down':
    plainly('signal'),
  'Got signal to exit|, stopping server|core: marked as sealed': plainly('signal'),
  'Caught signal|Caught: signal|"@message":"Caught"': (text) => (/terminated|interrupt/.test(text) ? { kind: 'signal' } : null),
  '"level":"fatal"|"level":"panic"|[FATAL]|fatal error: |panic: |raft save state and entries error': crash,
  "ain process exited|Killed process|result 'oom-kill'": ofServer(crash),

  'send out heartbeat on time': lateHeartbeat,
  'slow fdatasync|sync duration of': lasting('slowSync'),
  'took too long': lasting('slowRequest'),
  'ailed to contact': (text) => (text.includes('quorum of') ? { kind: 'quorumLost' } : withPeer(lasting('noContact'))(text)),
  'clock offset': clockOffset,
  '"defragmenting"|starting to defragment|tarting snapshot up to|triggering snapshot|start to snapshot': plainly('choreBegins'),
  'finished defragmenting|"defragmented"|finished scheduled compaction|snapshot complete up to|saved snapshot': (text) => ({
    kind: 'choreEnds',
    ms: duration(TOOK, text),
  }),

  'TCP streaming connection with remote|became inactive|prober detected unhealthy': linkWith(
    'refused',
    'closed',
    'timeout',
    'noRoute',
    'address',
    'certificate',
    'removed',
  ),
  'health check for peer|failed to read |failed to dial|failed to write |cluster ID mismatch': link,
  'failed to reach the peer': link,
  'ailed to heartbeat to|to appendEntries to|to AppendEntries to|Vote RPC|ailed to pipeline|no acks received|EventMemberFailed': link,
  'rejected connection': linkWith('certificate'),
  'became active|pipelining replication': about('linkUp'),

  'added member': (text) => (/is-learner": ?true|from store/.test(text) ? null : about('added')(text)),
  'removed member': naming('removed', PEER),
  'pdating configuration': configuration,
  'emoved ourself|permanently removed from': plainly('removed'),
  'high clock drift|clock difference against': withPeer(lasting('clockApart', DRIFT)),
  'NOSPACE|database space exceeded|exceeded backend quota|no space left on device': (text) =>
    /disarm|deactivat/i.test(text) ? null : { kind: 'full' },
  'leaderelection lost|leader election lost|error retrieving resource lock|ailed to renew lease': plainly('lock'),
  'starting an etcd server|election = ': lasting('electionTimeout', ELECTION),
  'nitial configuration|EventMemberJoin|(Addr: |asking for ': plainly('naming'),
};

const readers = new Map(Object.entries(phrases).flatMap(([all, read]) => all.split('|').map((phrase) => [phrase, read] as const)));
const phraseIn = phraseFinder([...readers.keys()]);
/** Only this many characters of a line are parsed for evidence. No relevant line is longer. */
export const SIGN_LENGTH_MAX = 4000;

/** Returns the evidence about a lost leader in one log line, or null if it has none. */
export function signIn(text: string): LineSign | null {
  const phrase = phraseIn(text);
  return phrase === undefined ? null : (readers.get(phrase)?.(text.slice(0, SIGN_LENGTH_MAX)) ?? null);
}
