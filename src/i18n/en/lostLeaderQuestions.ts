/** Words what the logs leave open about a lost leader or a failed election, and what to check next. */
import {
  isAboutCandidates,
  isInitialElection,
  isMissing,
  type MemberStateSpan,
  type LeaderChange,
  type LeaderChangeReport,
  type LeaderLossCause,
  type LeaderLossStatement,
  type ServerProduct,
} from '../../importers/why/leaderReport.ts';
import {
  formatLeaderLossCauses,
  formatMemberNames,
  isCausedBySeal,
  joinSentences,
  statedReasonQuestion,
  leaderChangeHasStatement,
  leaderLossCauseNouns,
} from './lostLeaderClauses.ts';
import { systemAdvice } from './systemAdvice.ts';

/** A question that the logs don't answer, and a shell command that may answer it. */
interface OpenQuestion {
  readonly text: string;
  readonly command?: string;
}

const journal = (program: ServerProduct): string => `journalctl -u ${systemAdvice[program].unit}`;
const syncTimes = (program: ServerProduct): string =>
  program === 'etcd' ? 'curl -s localhost:2379/metrics | grep wal_fsync' : 'iostat -x 1';

function memberList(program: ServerProduct): Pick<OpenQuestion, 'command'> {
  const command = systemAdvice[program].listMembers;
  return command === undefined ? {} : { command };
}

const timeoutQuestion = (program: ServerProduct): OpenQuestion => ({
  text: `How long round trips and disk writes take. Compare them with ${systemAdvice[program].timeoutSetting ?? 'the election timeout'}.`,
  command: 'ping -c 100 -i 0.2 OTHER',
});

const freezeQuestion = (who: string): OpenQuestion => ({
  text: `What held ${who} up. Look for swapping, and ask the hypervisor about a backup, a migration or a snapshot.`,
  command: 'vmstat 1',
});

const CERTIFICATE_QUESTION: OpenQuestion = {
  text: 'Which dates and names each node’s certificate has.',
  command: 'openssl x509 -in peer.crt -noout -dates -ext subjectAltName',
};

const questions: Readonly<Record<LeaderLossCause, (who: string, program: ServerProduct, change: LeaderChange) => OpenQuestion>> = {
  disk: (_, program) => ({
    text: `How slow the disks usually are. Ask all nodes${program === 'etcd' ? ' (under kubeadm and k3s, on port 2381)' : ''}.`,
    command: syncTimes(program),
  }),
  cpu: (who) => ({
    text: `What kept ${who} busy. Look for steal time, and for nr_throttled in a container’s cpu.stat.`,
    command: 'vmstat 1',
  }),
  stalled: freezeQuestion,
  network: networkQuestion,
  clock: () => ({
    text: 'Why the clock jumped. Raft’s timers ignore it, but a frozen machine sets its clock afterwards.',
    command: 'chronyc tracking',
  }),
  ended: (who, program, change) =>
    leaderChangeHasStatement(change, 'logStops') && change.isTie !== true
      ? {
          text: `Why the process ended. A kill -9, a lack of memory and a crash all look like this, and so does a stop whose lines were filtered out. Ask on ${who}.`,
          command: 'journalctl -k | grep -i "out of memory"',
        }
      : {
          text: `${leaderChangeHasStatement(change, 'crashed') || leaderChangeHasStatement(change, 'outOfMemory') || leaderChangeHasStatement(change, 'outOfSpace') ? 'What led up to the error' : 'Whether the process was stopped or crashed'}. Ask on ${who}.`,
          command: journal(program),
        },
  stopped: (who, program, change) =>
    isCausedBySeal(change)
      ? { text: `What sealed ${who}: an operator, a shutdown or an error.`, command: journal(program) }
      : { text: `Who told ${who} to stop. Look for a rollout or a reboot at that time.`, command: journal(program) },
  moved: (_who, _program, change) => ({
    text: leaderChangeHasStatement(change, 'higherPriority')
      ? 'Whether the members’ priorities are as intended.'
      : 'Who asked for the hand-over: an operator, a script or a scheduler.',
  }),
  members: (_, program) => ({ text: 'Who changed the members, and which of them run now.', ...memberList(program) }),
  disturbed: (who, program, change) =>
    program === 'rabbitmq'
      ? { text: `Why ${who} didn’t hear the leader in time. That can happen just after a restart or a partition.` }
      : {
          text: `Why ${who} had been out of touch. Read its log from the minute before. ${leaderChangeHasStatement(change, 'laterTermOfNonVoter') ? 'If it had been removed, empty its data directory before it comes back, or update to hashicorp/raft 1.3.11.' : 'With pre-vote, such a member leaves the leader alone.'}`,
        },
  address: (who) => ({ text: `Where to find ${who} now. Compare the result with the list of members.`, command: 'getent hosts NAME' }),
  timeouts: (_, program) => timeoutQuestion(program),
  certificate: () => CERTIFICATE_QUESTION,
  blocked: () => ({ text: 'What started that work. Look for timers and backups at that hour.', command: 'systemctl list-timers' }),
  unknown: (_who, program, { went, withoutLeaderMs }) => ({
    text:
      program === 'nats' && (withoutLeaderMs?.[0] ?? 0) < 1000 && went.every(({ kind }) => kind === 'led' || kind === 'elected')
        ? 'Whether anything failed. NATS may log only the new leader after a requested step-down, a recreated stream or consumer, or a short fault.'
        : 'Why the nodes didn’t hear each other. A short freeze, lost packets and a crash can all leave no line.',
  }),
};

/** The suggested commands use the program's default port, which the cluster may have changed. */
const defaultPortNote = (program: ServerProduct): string =>
  program === 'other' ? '' : ` ${systemAdvice[program].peerPort} is the default port.`;

function networkQuestion(who: string, program: ServerProduct): OpenQuestion {
  return {
    text: `Where the packets were lost. Test the connection from ${who} to another node.${defaultPortNote(program)}`,
    command: `ping -c 100 -i 0.2 OTHER; nc -vz OTHER ${systemAdvice[program].peerPort}`,
  };
}

/** Returns what to check about elections that failed, going by how the voters answered. */
function electionQuestion(program: ServerProduct, statements: readonly LeaderLossStatement[]): OpenQuestion | null {
  const refused = (why: LeaderLossStatement['reason']): string =>
    formatMemberNames(statements.find(({ reason }) => reason === why)?.who ?? [], '');
  const [outsider, disconnected, behind] = [refused('notVoter'), refused('hasLeader'), refused('logBehind')];
  const silent = statements.find(({ kind }) => kind === 'noReply' || kind === 'tooFewReplies');
  const command = `nc -vz OTHER ${systemAdvice[program].peerPort}`;
  if (outsider !== '')
    return { text: `Whether ${outsider} was removed, or has a new id. Compare the nodes’ lists of members.`, ...memberList(program) };
  if (disconnected !== '')
    return {
      text: `Why ${disconnected} didn’t hear the leader. Check that it is still a member, and that the leader can connect to it.${defaultPortNote(program)}`,
      command,
    };
  if (silent !== undefined)
    return {
      text: `Why ${formatMemberNames(silent.whom, 'the others')} didn’t answer. Check that each node runs and can be reached.${defaultPortNote(program)}${program === 'etcd' ? ' A member that still has a leader also ignores such requests.' : ''}`,
      command,
    };
  if (behind !== '')
    return {
      text: `Whether a node with a newer log than ${behind} won. Check that such a node runs, is a voter, and reaches a majority.`,
      ...memberList(program),
    };
  if (statements.some(({ kind }) => kind === 'splitVote')) return timeoutQuestion(program);
  return statements.some(isAboutCandidates)
    ? {
        text: 'How the elections ended. Check that a majority of the voters run, and read their logs from that time.',
        ...memberList(program),
      }
    : null;
}

function connectionQuestion(
  program: ServerProduct,
  remarks: readonly LeaderLossStatement[],
  missing: readonly MemberStateSpan[],
): OpenQuestion | null {
  if (remarks.some(({ kind }) => kind === 'badCertificate')) return CERTIFICATE_QUESTION;
  const failed = remarks.filter(({ kind }) => ['refused', 'unreachable', 'badAddress', 'noContact', 'bufferFull'].includes(kind));
  const byMember = Map.groupBy(missing, ({ member }) => member);
  const isExplained = (name: string): boolean =>
    byMember.get(name)?.every(({ state, end }) => state === 'frozen' || (state === 'stopped' && end !== null)) === true;
  const peers = formatMemberNames(
    [...new Set(failed.flatMap(({ whom }) => whom))].filter((name) => !isExplained(name)),
    '',
  );
  if (peers === '') return null;
  const reporters = [...new Set(failed.flatMap(({ who }) => who))];
  const isOneSided = reporters.length === 1 && failed.length > 1 && failed.every(({ kind }) => kind === 'unreachable');
  const doubt = isOneSided ? ` ${formatMemberNames(reporters)} may itself have been frozen or cut off.` : '';
  return { text: `What happened to ${peers}: check that each member runs at its listed address.${doubt}`, ...memberList(program) };
}

export function openQuestion(
  { program, remarks, closeCalls: [call], memberStates, until }: LeaderChangeReport,
  change: LeaderChange | undefined,
): OpenQuestion | null {
  const sealed = memberStates.filter((span) => span.state === 'sealed' && span.end === null && span.until >= until);
  if (sealed.length > 0 && typeof change?.to !== 'string')
    return {
      text: `Whether anyone has unsealed ${formatMemberNames(sealed.map(({ member }) => member))} since. Vault needs its keys after every start, from “vault operator unseal” or from auto-unseal.`,
      command: 'vault status',
    };
  if (change === undefined || isInitialElection(change)) {
    const missing = memberStates.filter(isMissing);
    const [candidate = ''] = remarks.find(isAboutCandidates)?.who ?? [];
    // To a member that is cut off, it is the others that don't answer.
    if (call === undefined && missing.length > 0 && missing.every(({ member, state }) => member === candidate && state === 'unreachable'))
      return networkQuestion(formatMemberNames([candidate]), program);
    const aboutOthers = electionQuestion(program, remarks) ?? connectionQuestion(program, remarks, missing);
    const frozen = [...new Set(missing.flatMap(({ member, state }) => (state === 'frozen' ? member : [])))];
    // The question about a late heartbeat covers the leader's own freeze.
    if (frozen.some((name) => call?.who.includes(name) !== true)) {
      const question = freezeQuestion(formatMemberNames(frozen));
      return { ...question, text: joinSentences(question.text, aboutOthers?.text ?? '') };
    }
    if (call === undefined) return aboutOthers;
    return {
      text: `Why ${formatMemberNames(call.who)} was silent. etcd blames the disk or the load, but it also does that when the machine freezes.`,
      command: syncTimes(program),
    };
  }
  if (leaderChangeHasStatement(change, 'simulatedCrash') || leaderChangeHasStatement(change, 'loggedCut')) return null;
  if (leaderChangeHasStatement(change, 'rivalLeaders'))
    return { text: 'Whether both leaders accepted writes, and whether they had the same list of members.', ...memberList(program) };
  if (leaderChangeHasStatement(change, 'campaignOfNonVoter'))
    return {
      text: 'Whether your nodes ignore requests for votes while they have a leader. That keeps a removed node from doing this (paper §6).',
    };
  if (leaderChangeHasStatement(change, 'restartedWithoutStop'))
    return { text: `When ${formatMemberNames(change.who)} went down, and whether it had been cut off or frozen before.` };
  if (program === 'vault' && change.cause === 'ended' && !change.certain && leaderChangeHasStatement(change, 'refused'))
    return {
      text: `Whether Vault had ended or was only sealed, since it refuses connections in both cases. Ask on ${formatMemberNames(change.who)}.`,
      command: 'vault status',
    };
  const aboutElections = change.cause === 'unknown' && change.to === null ? electionQuestion(program, change.went) : null;
  const stated =
    change.cause === 'unknown' || (change.cause === 'address' && leaderChangeHasStatement(change, 'otherCluster'))
      ? statedReasonQuestion(change)
      : undefined;
  if (stated !== undefined) return { text: stated };
  const question = aboutElections ?? questions[change.cause](formatMemberNames(change.who), program, change);
  if (change.isOverlong && change.delay?.cause !== 'noMajority')
    return {
      text: 'Why no leader followed. Look at which nodes were up, and whether they reached each other.',
      ...memberList(program),
    };
  if (change.rivals === undefined || change.rivals.length === 0) return question;
  if (change.isTie === true)
    return {
      ...question,
      text: `Which of these it was. If it was ${leaderLossCauseNouns[change.cause]}: ${question.text.replace(/^\w/, (letter) => letter.toLowerCase())}`,
    };
  return {
    ...question,
    text: `Whether it was ${formatLeaderLossCauses(change.rivals)} instead, which fits these lines too. ${question.text}`,
  };
}
