/** Explains a violation that the importers' checks have found in a run, and names the line that caused it. */
import type { LogViolation } from '../../importers/checks/checkVerdict.ts';
import {
  doubleVote,
  earlyCommit,
  firstCommitOf,
  forgottenTerm,
  lostChange,
  lostEntry,
  requestFromNonLeader,
  unelectedLeader,
  votesForOlderLog,
} from './causes.ts';
import { changedDespiteMismatch } from './consistencyCheck.ts';
import { type Cause, type Finding, hasEntry, type History, type Step, step } from './history.ts';

/** The kinds of violation that end a run. The others can be harmless, or can't occur in a lab's trace. */
export type LabViolation = Extract<LogViolation, { readonly kind: (typeof EXPLAINED_KINDS)[number] }> | TermViolation;
type TermViolation = Extract<LogViolation, { readonly from: number; readonly kind: 'termFell' | 'termForgotten' }>;

const EXPLAINED_KINDS = [
  'twoLeaders',
  'twoVotes',
  'termFell',
  'termForgotten',
  'logsDiffer',
  'commitsDiffer',
  'leaderLacks',
  'removesCommitted',
  'leaderOverwrites',
  'commitsOldTerm',
] as const;

export function isLabViolation(violation: LogViolation): violation is LabViolation {
  return EXPLAINED_KINDS.some((kind) => kind === violation.kind);
}

/** A violation's place in the history. */
export interface Scene {
  readonly history: History;
  /** The moments of the violation's events, and the server of each lane. */
  readonly moments: readonly number[];
  readonly lanes: readonly string[];
}

type Explanation = Omit<Finding, 'kind'>;
type Of<Kind> = Extract<LabViolation, { readonly kind: Kind }>;

type Blame = Pick<Cause, 'cause' | 'failedCheck' | 'misjudged'>;

const blame = ({ cause, failedCheck, misjudged }: Blame): Blame => ({ cause, failedCheck, misjudged });

export function explainViolation(violation: LabViolation, scene: Scene): Finding {
  const moment = Math.max(...scene.moments);
  return { kind: violation.kind, moment, ...explain(violation, scene, moment) };
}

function explain(violation: LabViolation, scene: Scene, last: number): Explanation {
  const { history } = scene;
  const server = history.lines[last]?.n ?? '';
  switch (violation.kind) {
    case 'twoLeaders':
      return twoLeaders(violation, scene);
    case 'twoVotes':
      return {
        title: `${violation.voter} voted twice in term ${violation.term}.`,
        expected: 'A server votes for at most one candidate in a term, even across a restart (§5.2).',
        ...doubleVote(history, violation.voter, violation.term, violation.candidates, last),
        matters: 'Two candidates can each get a majority, and then two leaders overwrite each other’s entries.',
      };
    case 'termFell':
    case 'termForgotten':
      return termFell(violation, scene, server);
    case 'logsDiffer':
      return logsDiffer(violation, scene, last);
    case 'commitsDiffer':
      return commitsDiffer(violation, scene, last);
    case 'leaderLacks':
      return leaderLacks(violation, scene);
    case 'removesCommitted':
      return removesCommitted(violation, scene);
    case 'leaderOverwrites':
      return {
        title: `${server} removed entries from its own log while it was the leader.`,
        expected: 'A leader only appends to its log (§5.3).',
        happened: [
          step`${server} led term ${violation.term}, and removed or replaced entry ${violation.index}${history.when(last, 'log')}.`,
        ],
        cause: history.cause(last, 'log'),
        entry: { index: violation.index, node: server },
        matters: 'Followers may already have the old entry, so one index and term can stand for two commands.',
      };
    case 'commitsOldTerm':
      return {
        title: `${server} committed an entry of an earlier term by counting replicas.`,
        expected: 'A leader advances its commit index only to an entry of its own term (§5.4.2).',
        happened: [
          history.stepAt(
            last - 1,
            `${server} led term ${violation.term}. Its entry ${violation.index} is from term ${violation.entryTerm}, and wasn’t committed yet.`,
          ),
          step`It set its commit index to ${violation.index}${history.when(last, 'commit')}.`,
        ],
        cause: history.cause(last, 'commit'),
        misjudged: ['log', 'matchIndex'],
        entry: { index: violation.index, node: server },
        matters: 'A later leader can still overwrite that entry after it has been applied, as in Figure 8 of the paper.',
      };
  }
}

function twoLeaders({ term, leaders: [first, second] }: Of<'twoLeaders'>, { history, moments: [one = 0, two = 0] }: Scene): Explanation {
  const found = unelectedLeader(history, second, term, two) ?? unelectedLeader(history, first, term, one) ?? forgottenTerm(history, two);
  const causes = found?.happened ?? [];
  const unlessTold = (win: Step): Step[] => (causes.some(({ moment }) => moment === win.moment) ? [] : [win]);
  return {
    title: `${first} and ${second} both led term ${term}.`,
    expected: 'A term has at most one leader, elected by a majority (§5.2).',
    happened: [
      ...unlessTold(step`${first} became leader of term ${term}${history.timeOf(one, 'role')}.`),
      ...causes,
      ...unlessTold(step`${second} led the same term${history.timeOf(two, 'role')}.`),
    ],
    cause: found?.cause ?? [],
    matters: 'Both accept commands, so one index and term can stand for two commands, and followers can’t tell them apart.',
  };
}

function termFell({ kind, from, to }: TermViolation, { history, moments: [set, fell] }: Scene, server: string): Explanation {
  const isRestart = kind === 'termForgotten';
  const { happened, cause } = isRestart
    ? lostChange(history, [set, 'term'], step`It restarted in term ${to}${history.when(fell)}`)
    : { happened: [step`It went back to term ${to}${history.when(fell, 'term')}.`], cause: history.cause(fell, 'term') };
  return {
    title: isRestart ? `${server} forgot its term in a restart.` : `The term of ${server} went backwards.`,
    expected: 'A server’s term never decreases, and is persisted before any other server learns of it (Figure 2).',
    happened: [step`${server} moved to term ${from}${history.when(set, 'term')}.`, ...happened],
    cause,
    matters: 'The server can vote again in a term in which it has voted, and can follow a leader that has been replaced.',
  };
}

function logsDiffer({ index, term, earlier, terms, lanes }: Of<'logsDiffer'>, scene: Scene, last: number): Explanation {
  const { history } = scene;
  const [one = '', other = ''] = lanes.map((lane) => scene.lanes[lane]);
  const found = requestFromNonLeader(history, last) ?? changedDespiteMismatch(history, last, 'log');
  const difference =
    one === other
      ? `It replaced entry ${earlier}, but kept entry ${index} of term ${term}. A conflict must remove all the entries after it too.`
      : `Both then had entry ${index} of term ${term}, but entry ${earlier} is from term ${terms[0]} on ${one}, and from term ${terms[1]} on ${other}.`;
  return {
    title:
      one === other
        ? `${one} replaced an entry in the middle of its log.`
        : `The logs of ${one} and ${other} agree at entry ${index}, but differ before it.`,
    expected:
      `If two logs have an entry with the same index and term, they are identical up to that entry (§5.3). ${found?.rule ?? ''}`.trimEnd(),
    happened: [
      ...(found?.happened ?? []),
      step`${history.lines[last]?.n} changed its log${history.when(last, 'log')}.`,
      history.stepAt(last, difference, 'log'),
    ],
    ...blame(found ?? { cause: history.cause(last, 'log') }),
    entry: { index: earlier, node: history.lines[last]?.n ?? one },
    matters: 'The leader takes the match as proof that the whole log matches, so the wrong entry is never repaired, and gets applied.',
  };
}

function commitsDiffer({ index, terms, lanes }: Of<'commitsDiffer'>, scene: Scene, last: number): Explanation {
  const { history, moments } = scene;
  const [one = '', other = ''] = lanes.map((lane) => scene.lanes[lane]);
  const field = history.lines[last]?.commit === undefined ? 'log' : 'commit';
  const commit = firstCommitOf(history, index);
  const early = commit && earlyCommit(history, commit);
  const mismatch = early ? undefined : changedDespiteMismatch(history, last, field);
  const rule = (early ?? mismatch)?.rule ?? 'A follower commits only entries that are known to match its leader’s (§5.3).';
  return {
    title: `${one} and ${other} committed different entries at index ${index}.`,
    expected: `All servers commit the same entry at an index. ${rule}`,
    happened: [
      ...(early?.happened ?? [step`${one} committed entry ${index} of term ${terms[0]}${history.when(moments[0], 'commit')}.`]),
      ...(mismatch?.happened ?? []),
      step`${other} committed entry ${index} of term ${terms[1]}${history.when(last, field)}.`,
    ],
    ...blame(early ?? mismatch ?? { cause: history.cause(last, field) }),
    entry: { index, node: other },
    matters: 'The two servers apply different commands, which the lab’s tests report as an apply error.',
  };
}

function leaderLacks({ term, index, lanes }: Of<'leaderLacks'>, scene: Scene): Explanation {
  const { history } = scene;
  const leader = scene.lanes[lanes[1]] ?? '';
  const [elected = 0] = history.all((line, state) => line.n === leader && line.role === 'leader' && state.term === term);
  const commit = firstCommitOf(history, index, (state) => state.term < term);
  const early = commit && earlyCommit(history, commit);
  const found: Cause | undefined =
    early ??
    unelectedLeader(history, leader, term, elected) ??
    votesForOlderLog(history, leader, term, elected) ??
    (commit && lostEntry(history, commit, elected));
  return {
    title: `${leader} became leader although it lacks a committed entry.`,
    expected: `Every new leader has all committed entries (§5.4). ${found?.rule ?? ''}`.trimEnd(),
    happened: [
      ...(commit === undefined || early ? [] : [step`${commit.server} committed entry ${index}${history.when(commit.moment, 'commit')}.`]),
      ...(found?.happened ?? []),
      step`${leader} led term ${term} without that entry${history.timeOf(elected, 'role')}.`,
    ],
    ...blame(found ?? { cause: [] }),
    entry: { index, node: leader },
    matters: `${leader} can now overwrite the entry on the other servers, although a client may have been told that it is safe.`,
  };
}

function removesCommitted({ lane, index }: Of<'removesCommitted'>, { history, moments, lanes }: Scene): Explanation {
  const removed = moments.at(-1) ?? 0;
  const entryTerm = history.stateAt(lanes[lane] ?? '', removed - 1).log[index - 1] ?? null;
  const commit = firstCommitOf(history, index, (state) => hasEntry(state, index, entryTerm));
  const early = commit && earlyCommit(history, commit);
  const found = early ?? requestFromNonLeader(history, removed);
  const { log } = history.stateAt(lanes[lane] ?? '', removed);
  const committed =
    commit === undefined || early ? [] : [step`${commit.server} committed entry ${index}${history.when(commit.moment, 'commit')}.`];
  const steps = [
    ...(found?.happened ?? []),
    step`${lanes[lane]} removed entry ${index}${history.when(removed, 'log')}, which left ${log.length} in its log.`,
  ];
  return {
    title: `${lanes[lane]} removed a committed entry from its log.`,
    expected: 'A follower removes entries only if they conflict with the leader’s. A late or repeated request removes nothing (Figure 2).',
    happened: (commit?.moment ?? 0) < removed ? [...committed, ...steps] : [...steps, ...committed],
    ...blame(found ?? { cause: history.cause(removed, 'log') }),
    entry: { index, node: lanes[lane] ?? '' },
    matters: 'A committed entry must stay on a majority of the servers. With fewer copies, a server without the entry can be elected.',
  };
}
