/** "Why did we lose our leader?", on the page and on the command line. */
import { grouped } from '../../base/numberText.ts';
import { printable } from '../../base/quote.ts';
import type {
  LeaderChange,
  LeaderReport,
  LoggedProgram,
  LogStatement,
  LossCause,
  StatementKind,
} from '../../importers/why/leaderReport.ts';
import { plain } from '../text.ts';
import { agree, capital, counted, inWords, listed } from './nouns.ts';

const NAMES_MAX = 5;

function names(all: readonly string[], otherwise = 'a member'): string {
  const shown = all
    .toSorted()
    .slice(0, NAMES_MAX)
    .map((name) => printable(name, 40));
  return all.length === 0 ? otherwise : plain(listed(all.length > NAMES_MAX ? [...shown, `${all.length - NAMES_MAX} more`] : shown));
}

const units = [
  [172_800_000, 86_400_000, 'days'],
  [7_200_000, 3_600_000, 'hours'],
  [120_000, 60_000, 'minutes'],
  [100, 1000, 's'],
] as const;

/** `3 ms`, `0.41 s`, `1.1 s`, `38 s`, `21 minutes`. @param like takes the unit of this length */
function length(ms: number, like = ms): string {
  const [, size, unit] = units.find(([from]) => like >= from) ?? [0, 1, 'ms'];
  const count = ms / size;
  return `${Number(count.toFixed(unit !== 's' || count >= 10 ? 0 : count >= 1 ? 1 : 2))} ${unit}`;
}

/** Both ends, never a middle. */
function range([least, most]: readonly [number, number]): string {
  if (most < 1) return 'under 1 ms';
  if (most - least < 5 || length(least, most) === length(most)) return length(most);
  return least < most / 50 ? `up to ${length(most)}` : `${parseFloat(length(least, most))} to ${length(most)}`;
}

const times = (count: number): string => (count === 1 ? 'once' : count === 2 ? 'twice' : `${inWords(count)} times`);

/** A statement's parts, ready for a sentence. */
interface StatementParts {
  readonly who: string;
  readonly whom: string;
  readonly was: string;
  readonly took: string;
  readonly term: string;
  readonly count: number;
}

const statements: Readonly<Record<StatementKind, (parts: StatementParts) => string>> = {
  led: ({ who, term }) => `${who} was the leader${term}.`,
  missed: ({ who, whom }) => `${who} heard nothing from ${whom} for an election timeout, and asked for votes.`,
  stood: ({ who, count }) => `${who} asked for votes${count > 99 ? ' again and again' : count > 1 ? `, ${times(count)} in all` : ''}.`,
  quorumLost: ({ who }) => `${who} no longer heard a majority, so it stepped down.`,
  gaveUp: ({ who }) => `${who} stopped leading.`,
  voteRefused: ({ whom }) => `${whom} said no. A member does that if it has a leader, a newer log, or has voted already.`,
  elected: ({ who, term }) => `${who} became the leader${term}.`,
  notElected: () => 'The logs end without a new leader.',
  handedOver: ({ who, whom }) => `${who} handed over to ${whom}.`,
  stoodUnprompted: ({ who }) => `${who} asked for votes before its timer ran out, as it does in a hand-over.`,
  turnedDown: ({ who, whom }) => `${who} still had a leader, and turned ${whom} down.`,
  laterTerm: ({ who, whom }) => `${who} heard a later term from ${whom}. A leader has to step down then.`,
  laterTermOfNonVoter: ({ who, whom }) =>
    `${whom} isn’t a voter, but it answered ${who} with a later term. A leader has to step down then.`,
  added: ({ whom }) => `The cluster added ${whom} as a voter, and got no answer from there.`,
  removed: ({ who }) => `${who} was removed from the cluster.`,
  twoVoters: () => 'The lines name only two members, and one of two can’t lead alone. Three members can lose one.',
  signal: ({ who, was }) => `${who} ${was} told to stop.`,
  crashed: ({ who }) => `${who} ended with an error.`,
  outOfMemory: ({ who }) => `${who} ran out of memory and ended.`,
  outOfSpace: ({ who }) => `${who} ended because its disk was full.`,
  logStops: ({ who }) => `${who}’s log stops, with no word of a shutdown.`,
  restarted: ({ who }) => `${who} started again.`,
  silent: ({ who, took }) => `${who} wrote no line for ${took}.`,
  paused: ({ who, took }) => `${who} stood still for ${took}.`,
  closed: ({ who, whom }) => `${who} lost the connection to ${whom}. It was closed from the other end.`,
  refused: ({ who, whom }) => `${whom}’s machine answered ${who}, but refused new connections.`,
  unreachable: ({ who, whom }) => `${who} couldn’t reach ${whom}.`,
  badAddress: ({ who, whom }) => `${who} couldn’t find ${whom} at its address.`,
  badCertificate: ({ who }) => `Connections of ${who} failed in the TLS handshake.`,
  noContact: ({ who, whom, took }) => `${who} had no answer from ${whom} for ${took}.`,
  slowSync: ({ who, took, count }) =>
    count > 1 ? `${who} had ${grouped(count)} slow writes to disk. The longest took ${took}.` : `One write to ${who}’s disk took ${took}.`,
  lateHeartbeat: ({ who, took }) => `${who} sent no heartbeat for ${took}.`,
  slowRequest: ({ who, took, count }) =>
    count > 1 ? `${grouped(count)} requests to ${who} were slow. The longest took ${took}.` : `One request to ${who} took ${took}.`,
  chore: ({ who, took }) => `${who} spent ${took} on a snapshot, a compaction or a defragmentation.`,
  clockJump: ({ who, took }) => `The clock of ${who} jumped by ${took}.`,
  full: ({ who }) => `${who} reported that space has run out. Writes fail then, even with a leader.`,
  notNetwork: ({ whom }) => `The network. A refused connection is an answer from ${whom}’s machine.`,
  notEnded: ({ who }) => `A crash of ${who}. The same process went on writing.`,
  notStalled: ({ who }) => `A standstill of ${who}. It went on writing lines meanwhile.`,
  notFailure: () => 'A failure. A person or a program asked for this.',
  notClock: ({ took }) => `The clocks. They differ by ${took}, but Raft’s timers don’t follow them.`,
  notRaft: () => 'A Kubernetes controller had trouble with its lock. That “leader election” isn’t Raft’s.',
  noSlowSync: () => 'No line reports a slow write to disk. etcd reports only those over 1 s.',
  noLinkLost: () => 'No line reports a lost connection.',
};

function statement({ kind, who, whom, ms, term, count }: LogStatement): string {
  const text = statements[kind]({
    who: names(who, 'The leader'),
    whom: names(whom, 'another member'),
    was: agree(who.length, 'was', 'were'),
    took: length(ms ?? 0),
    term: term === null ? '' : ` in term ${term}`,
    count,
  });
  // A shortened id ends a sentence on its own.
  return text.replace('….', '…');
}

const has = ({ went }: LeaderChange, kind: StatementKind): boolean => went.some((each) => each.kind === kind);

/** What happened, as a clause. */
const clauses: Readonly<Record<LossCause, (who: string, change: LeaderChange) => string>> = {
  disk: (who, change) =>
    change.who.length > 1 || (!change.certain && has(change, 'quorumLost')) ? 'the disks were slow' : `${who}’s disk was slow`,
  cpu: (who, change) => `${who} ${agree(change.who.length, 'was', 'were')} overloaded`,
  stalled: (who) => `${who} stood still`,
  network: (who, change) =>
    has(change, 'quorumLost') || change.from === null ? `the network cut ${who} off from the others` : `the network to ${who} failed`,
  clock: (who) => `the clock of ${who} jumped`,
  ended: (who, change) =>
    change.who.length > 1
      ? `the processes of ${who} ended`
      : has(change, 'outOfMemory')
        ? `${who} ran out of memory`
        : `${who}’s process ended`,
  stopped: (who, change) =>
    `${who} ${agree(change.who.length, 'was', 'were')} told to stop${has(change, 'handedOver') ? ` and handed over${heir(change)} first` : ''}`,
  moved: (who, change) => `${who} handed over${heir(change)}, as asked`,
  members: (who, change) => (has(change, 'removed') ? `${who} was removed from the cluster` : `the new voter ${who} didn’t answer`),
  disturbed: (who, { from }) => `${who} came back with a later term, so ${printable(from ?? '', 40)} stepped down`,
  address: (who) => `the address of ${who} led nowhere`,
  timeouts: () => 'the election timeout is too short for this cluster',
  certificate: () => 'a certificate was refused',
  blocked: (who) => `${who} was blocked by its own maintenance`,
  unknown: () => 'no line says why',
};

const heir = ({ to }: LeaderChange): string => (to === null ? '' : ` to ${printable(to, 40)}`);

/** The same as a noun. */
const causes: Readonly<Record<LossCause, string>> = {
  disk: 'a slow disk',
  cpu: 'an overloaded machine',
  stalled: 'a machine that stood still',
  network: 'a network failure',
  clock: 'a clock that jumped',
  ended: 'a process that ended',
  stopped: 'a shutdown',
  moved: 'a hand-over',
  members: 'a change of members',
  disturbed: 'a member with a later term',
  address: 'a wrong address',
  timeouts: 'a short election timeout',
  certificate: 'a refused certificate',
  blocked: 'maintenance',
  unknown: 'no line says why',
};

function why(change: LeaderChange): string {
  const clause = clauses[change.cause](names(change.who, 'the leader'), change);
  return change.certain || change.cause === 'unknown' ? clause : `probably ${clause}`;
}

/** Of changes with one cause. */
function group(changes: readonly LeaderChange[]): string {
  const clausesOfAll = new Set(changes.map(why));
  const cause = changes[0]?.cause ?? 'unknown';
  const common = `${changes.every(({ certain }) => certain) ? '' : 'probably '}${causes[cause]}`;
  return `${times(changes.length)}: ${clausesOfAll.size === 1 ? [...clausesOfAll].join('') : common}`;
}

/** A member's name keeps its small letter. */
const sentence = (clause: string): string => `${/^(?:the|a|no|probably) /.test(clause) ? capital(clause) : clause}.`;

function withoutLeader({ to, withoutLeaderMs, isOneSided, until, at }: LeaderChange): string {
  if (isOneSided) return 'These logs show no leader after that.';
  if (to !== null) return withoutLeaderMs === null ? '' : `No node led for ${range(withoutLeaderMs)}.`;
  return `No node leads when the logs end${withoutLeaderMs === null || until - at < 1 ? '' : `, ${length(until - at)} later`}.`;
}

function headline(report: LeaderReport, change = report.changes[report.main]): string {
  const { firstLeader, until, isTimed } = report;
  if (change === undefined) {
    if (firstLeader === null) return 'No line shows a lost leader.';
    const since = isTimed && until - firstLeader.at >= 1000 ? `has led for at least ${length(until - firstLeader.at)}` : 'leads';
    return `Nothing was lost. ${names(firstLeader.who)} ${since}.`;
  }
  const { from, to, certain, isOneSided } = change;
  if (from === null && to === null) return `No member becomes leader in these logs. ${sentence(why(change))}`;
  const isOfOthers = from !== null && !change.who.includes(from) && has(change, 'quorumLost');
  const result = isOfOthers ? `, so ${printable(from, 40)} lost its majority` : '';
  if (certain) return `${sentence(why(change) + result)} ${withoutLeader(change)}`.trim();
  const leader = printable(from ?? '', 40);
  const how = isOneSided
    ? 'was no longer heard'
    : has(change, 'quorumLost')
      ? 'stepped down, as it no longer heard a majority'
      : 'lost the lead';
  const what = from === null ? 'The logs begin without a leader.' : `${leader} ${how}.`;
  return [what, withoutLeader(change), sentence(why(change))].filter((part) => part !== '').join(' ');
}

/** What stands below the headline. */
function summary({ changes, firstLeader, remarks }: LeaderReport): string {
  const full = remarks.some(({ kind }) => kind === 'full') ? ' Space ran out, and writes fail then even with a leader.' : '';
  if (firstLeader === null)
    return (changes.length > 0 ? full : `No line shows an election either. A log at level “warn” would leave both out.${full}`).trim();
  const wanted = changes.filter((change) => change.wanted).length;
  const lost = changes.length - wanted;
  if (changes.length === 0) return `The leader never changes in these logs.${full}`;
  if (lost === 0) return `Nothing was lost. ${wanted === 1 ? 'This change of leader was' : 'Every change of leader was'} wanted.${full}`;
  const others = wanted === 0 ? '' : wanted === 1 ? ' The other change was wanted.' : ` The other ${inWords(wanted)} changes were wanted.`;
  return `The leader was lost ${times(lost)} in these logs.${others}${full}`;
}

/** What the lines leave open, and a command that may answer it. */
interface OpenQuestion {
  readonly text: string;
  readonly command?: string;
}

const PEER_PORTS: Readonly<Record<LoggedProgram, string>> = {
  etcd: '2380',
  consul: '8300',
  vault: '8201',
  nomad: '4647',
  tikv: '20160',
  other: 'PORT',
};
const journal = (program: LoggedProgram): string => `journalctl -u ${program === 'other' ? 'UNIT' : program}`;
const syncTimes = (program: LoggedProgram): string =>
  program === 'etcd' ? 'curl -s localhost:2379/metrics | grep wal_fsync' : 'iostat -x 1';

function memberList(program: LoggedProgram): Pick<OpenQuestion, 'command'> {
  if (program === 'other' || program === 'tikv') return {};
  return { command: program === 'etcd' ? 'etcdctl member list' : `${program} operator raft list-peers` };
}

const questions: Readonly<Record<LossCause, (who: string, program: LoggedProgram, change: LeaderChange) => OpenQuestion>> = {
  disk: (_, program) => ({
    text: `How slow the disks usually are. Ask all members${program === 'etcd' ? ' (under kubeadm and k3s, on port 2381)' : ''}.`,
    command: syncTimes(program),
  }),
  cpu: (who) => ({
    text: `What kept ${who} busy. Look for steal time, and for nr_throttled in a container’s cpu.stat.`,
    command: 'vmstat 1',
  }),
  stalled: (who) => ({
    text: `What held ${who} up. Look for swapping, and ask the hypervisor about a backup, a migration or a snapshot.`,
    command: 'vmstat 1',
  }),
  network: (who, program) => ({
    text: `Where the packets were lost. Try the way from ${who} to another member.`,
    command: `ping -c 100 -i 0.2 OTHER; nc -vz OTHER ${PEER_PORTS[program]}`,
  }),
  clock: () => ({
    text: 'Why the clock jumped. Raft’s timers ignore it, but a paused machine sets its clock afterwards.',
    command: 'chronyc tracking',
  }),
  ended: (who, program, change) =>
    has(change, 'logStops')
      ? {
          text: `Why the process ended. A kill -9, a lack of memory and a crash all look like this. Ask on ${who}.`,
          command: 'journalctl -k | grep -i "out of memory"',
        }
      : {
          text: `${has(change, 'crashed') || has(change, 'outOfMemory') || has(change, 'outOfSpace') ? 'What led up to the error' : 'Whether the process was stopped or crashed'}. Ask on ${who}.`,
          command: journal(program),
        },
  stopped: (who, program) => ({ text: `Who told ${who} to stop. Look for a rollout or a reboot at that time.`, command: journal(program) }),
  moved: () => ({ text: 'Who asked for the hand-over: an operator, a script or a scheduler.' }),
  members: (_, program) => ({ text: 'Who changed the members, and which of them run now.', ...memberList(program) }),
  disturbed: (who, _, change) => ({
    text: `Why ${who} had been out of touch. Read its log from the minute before. ${has(change, 'laterTermOfNonVoter') ? 'If it had been removed, empty its data directory before it comes back, or update to hashicorp/raft 1.3.11.' : 'With pre-vote, such a member leaves the leader alone.'}`,
  }),
  address: (who) => ({ text: `Where to find ${who} now. Compare the answer with the list of members.`, command: 'getent hosts NAME' }),
  timeouts: (_, program) => ({
    text: `How long round trips and disk writes take. Compare them with ${program === 'etcd' ? '--election-timeout' : program === 'consul' || program === 'nomad' ? 'what raft_multiplier allows' : 'the election timeout'}.`,
    command: 'ping -c 100 -i 0.2 OTHER',
  }),
  certificate: () => ({
    text: 'Which dates and names each member’s certificate has.',
    command: 'openssl x509 -in peer.crt -noout -dates -ext subjectAltName',
  }),
  blocked: () => ({ text: 'What started that work. Look for timers and backups at that hour.', command: 'systemctl list-timers' }),
  unknown: () => ({
    text: 'Why the members didn’t hear each other. A short standstill, lost packets and a killed process can all leave no line.',
  }),
};

function open({ program, closeCalls: [call] }: LeaderReport, change: LeaderChange | undefined): OpenQuestion | null {
  if (change === undefined) {
    if (call === undefined) return null;
    return {
      text: `Why ${names(call.who)} was silent. etcd blames the disk or the load, but it also does that when the machine stands still.`,
      command: syncTimes(program),
    };
  }
  const question = questions[change.cause](names(change.who), program, change);
  return change.rival === undefined
    ? question
    : { ...question, text: `Whether it was ${causes[change.rival]} instead, which fits these lines too. ${question.text}` };
}

/** Empty: every member's log is here. */
function absent({ members }: LeaderReport): string {
  const missing = members.filter(({ hasLog }) => !hasLog).map(({ name }) => name);
  return missing.length === 0 ? '' : `The ${agree(missing.length, 'log', 'logs')} of ${names(missing)} may say more.`;
}

export const lostLeader = {
  label: 'Why the leader changed',
  headline,
  summary,
  statement,
  why,
  open,
  absent,
  length,
  gap: ({ to, withoutLeaderMs }: LeaderChange) =>
    to === null ? 'until the end' : withoutLeaderMs === null ? 'unknown' : range(withoutLeaderMs),
  fromTo: ({ from, to }: LeaderChange) => `${printable(from ?? '?', 40)} → ${printable(to ?? 'none', 40)}`,
  group,
  band: (change: LeaderChange) =>
    change.to === null || change.withoutLeaderMs === null ? 'no leader' : `no leader for ${range(change.withoutLeaderMs)}`,
  clocksApart: (ms: number) => `The members’ clocks differ by ${length(ms)}. Times from different files may be off by that much.`,
  sections: {
    went: 'How it went',
    wasnt: 'What it wasn’t',
    open: 'What no line says',
    close: 'How close was it?',
    looked: 'What else was looked for',
  },
  closeness: ({ electionTimeout: { ms, isLogged } }: LeaderReport) =>
    `After ${length(ms)} without a heartbeat, a follower may ask for votes${isLogged ? '' : ', unless you changed the election timeout'}. These silences came closest.`,
  left: (ms: number) => (ms > 0 ? `${length(ms, 1000)} left` : 'too long'),
  table: {
    label: 'Changes of leader',
    when: 'when',
    leader: 'leader',
    why: 'why',
    gap: 'no leader for',
    all: (count: number) => `Show all ${grouped(count)}`,
    byCause: 'Group by cause',
  },
  lines: {
    title: 'The lines behind it',
    of: (lines: number, files: number) => `of ${grouped(lines)} in ${counted(files, 'file')}`,
    shown: 'Which lines',
    only: 'Only these',
    around: 'All around',
    more: (count: number) => `${count > 99 ? 'many' : count} more of this kind`,
    keys: '↑ ↓ choose a change, 1–9 a sentence. Enter or A shows the lines around it. Times with a zone are shown in UTC.',
  },
  otherTimeout: ({ electionTimeout: { ms, isLogged } }: LeaderReport, change: LeaderChange | undefined) => ({
    text: `${isLogged ? 'The election timeout is' : 'No line names the election timeout. It’s probably'} ${grouped(Math.round(ms))} ms.`,
    ask: ['disk', 'cpu', 'stalled', 'blocked', 'timeouts'].includes(change?.cause ?? '')
      ? 'Would a longer timeout help?'
      : 'Would a shorter timeout do?',
  }),
  addLogs: 'Add logs…',
  dropHere: 'or drop them here',
  copy: 'Copy the command',
  copied: 'Copied',
};
