// The texts of the raftos lab: its headline, its checklist, and the table of the leader's search for nextIndex.

import type { LogIndex, NodeId } from '../../raft/types.ts';
import type { LabFacts, LabSituation, LabStep } from '../../session/facts/lab/labFacts.ts';
import { plainText } from '../text.ts';
import { countWithNoun, nodes, pluralize, spellNumber } from './nouns.ts';

const steps: Record<LabStep, string> = {
  start: 'Start three nodes',
  write: 'Write a value',
  crash: 'Crash the leader',
  secondWrite: 'Write a second value',
  restart: 'Restart the old leader',
  rebuild: 'Watch its log being rebuilt',
};

export const labWords = {
  kind: 'Lab',
  name: 'The raftos lab, by hand',
  narrate,
  checklist: 'Steps of the lab',
  steps,
  /** Read by screen readers before a step's name. */
  stepStates: { done: 'Done:', current: 'Now:', later: 'Later:' },
  position: (number: number, count: number, step: LabStep) => `Step ${number} of ${count}: ${steps[step]}.`,
  result,
  hint,
  write: (step: LabStep | null) =>
    step === 'start' || step === 'write' ? 'Write a value' : step === 'secondWrite' ? 'Write a second value' : 'Write another value',
  resume: (node: NodeId) => `Resume ${node}`,
  again: 'Start the lab again',
  next: 'Next: an old leader loses an entry',
  search: {
    title: 'Where do the logs match?',
    waiting: 'When the old leader comes back, the new one has to find the last entry that they share. Its search will appear here.',
    rule: (leader: NodeId) => `After each refusal, ${leader} lowers nextIndex by one.`,
    nextIndex: 'nextIndex',
    asks: (leader: NodeId) => `${leader} asks`,
    question: (nextIndex: LogIndex) => (nextIndex === 1 ? 'Start from entry 1?' : `Do you have entry ${nextIndex - 1}?`),
    reply: (matches: boolean | null) => (matches === null ? 'no reply yet' : matches ? 'yes' : 'no'),
    compare: 'Compare with fast backtracking',
  },
};

type Narration = readonly [title: string, text: string];
type SituationOf<K extends LabSituation['kind']> = Extract<LabSituation, { kind: K }>;

const list = (ids: readonly NodeId[]) => plainText(nodes(ids));
const entryCount = (count: number) => `${spellNumber(count)} ${pluralize(count, 'entry', 'entries')}`;
const times = (count: number) => ['once', 'twice'][count - 1] ?? `${spellNumber(count)} times`;

const failedWrites = {
  refused: 'Your write failed: only a leader that is up accepts one.',
  lost: 'Your write was lost before it was committed.',
};

/** Returns the headline and the paragraph under it. */
function narrate(facts: LabFacts): { title: string; text: string } {
  const [title, text] = describeSituation(facts);
  return { title, text: facts.failedWrite === null ? text : `${failedWrites[facts.failedWrite]} ${text}` };
}

function describeSituation(facts: LabFacts): Narration {
  const { situation, progress, step } = facts;
  switch (situation.kind) {
    case 'introduction':
      return [
        'Three nodes, no leader.',
        'This playground grew from a student’s lab with raftos, a Raft library for Python. Repeat it here, in real time.',
      ];
    case 'electing':
      return describeElection(situation, facts);
    case 'mayWrite':
      return progress.crash === undefined
        ? [`${situation.leader} is the leader.`, 'Only the leader accepts writes. Give it one, and watch the .log files.']
        : [`${situation.leader} has taken over.`, `Two of three nodes are a majority, so they can commit without ${progress.crash.node}.`];
    case 'writing':
      return [`${situation.leader} is copying your value.`, 'It is committed once two of the three logs have it.'];
    case 'mayCrash':
      return progress.returnedEarly === undefined
        ? [
            'Your value is committed.',
            'Each node applies it to its .state_machine when it learns that. Will it survive without the leader?',
          ]
        : [
            `${progress.returnedEarly} came back too early.`,
            'No value was committed while it was down. This time, write before you restart.',
          ];
    case 'mayRestart':
      return [`${situation.node} has missed a value.`, `The second value is committed, but ${situation.node}.log doesn’t have it.`];
    case 'rebuilding':
      return describeRebuilding(situation, facts);
    case 'finished':
      return describeEnding(situation, facts);
    case 'down':
      if (!situation.hasMajority)
        return ['There is no majority.', 'Elections and writes need two nodes that are up and can reach each other.'];
      return [`${situation.node} is down.`, step === 'crash' ? NEEDS_BOTH_FOLLOWERS : 'The lab needs it for this step.'];
    case 'frozen':
      return [`${situation.node} is frozen.`, 'It handles no messages, and the lab needs it for this step.'];
    case 'partitioned':
      return [
        'The network is partitioned.',
        step === 'crash' ? NEEDS_BOTH_FOLLOWERS : 'Some messages that this step needs can’t get through.',
      ];
    case 'membersChanged':
      return ['The cluster has changed.', 'The lab is written for three nodes that all vote.'];
  }
}

const NEEDS_BOTH_FOLLOWERS = 'When a leader crashes, it takes both other nodes to elect the next one.';

function describeElection({ candidates }: SituationOf<'electing'>, { progress: { crash, successor } }: LabFacts): Narration {
  if (candidates.length > 0)
    return [`${list(candidates)} ${pluralize(candidates.length, 'is', 'are')} asking for votes.`, 'It takes two votes of three to win.'];
  const timeout = 'A node that hears no heartbeat for a few seconds times out and asks for votes.';
  return [crash !== undefined && successor === undefined ? 'The leader is down.' : 'There is no leader.', timeout];
}

function describeRebuilding({ node, leader, missing, search }: SituationOf<'rebuilding'>, { follows }: LabFacts): Narration {
  const lacks = `${node} lacks ${entryCount(missing)}.`;
  const probe = search?.probes.at(-1);
  if (search === null || probe === undefined) return [`${node} is back.`, `${lacks} It will hear from ${leader} with the next heartbeat.`];
  const title = `${leader} is rebuilding ${node}’s log.`;
  const previous = `entry ${probe.nextIndex - 1}`;
  if (probe.matches === false) return [title, `${lacks} It refuses the message, because it doesn’t have ${leader}’s ${previous}.`];
  if (probe.nextIndex === 1) return [title, `${lacks} ${leader} knows of no entry that they share, so it sends its whole log.`];
  if (search.stepsBack === 0 || !follows) return [title, `${lacks} ${leader} assumes that their logs match up to ${previous}, and asks.`];
  return [title, `${lacks} ${leader} has lowered nextIndex ${times(search.stepsBack)}, and is sending everything after ${previous}.`];
}

function describeEnding({ node, rebuilt: { leader, from, to, deleted } }: SituationOf<'finished'>, { progress }: LabFacts): Narration {
  const stepsBack = progress.search?.stepsBack ?? 0;
  const sent = `sent ${from === null ? 'a snapshot' : from === to ? `entry ${to}` : `entries ${from} ${to === from + 1 ? 'and' : 'to'} ${to}`}`;
  const search = stepsBack === 0 ? sent : `lowered nextIndex ${times(stepsBack)} and ${sent}`;
  const deletion = deleted === 0 ? '' : ` ${node} deleted ${countWithNoun(deleted, 'uncommitted entry', 'uncommitted entries')}.`;
  return [
    `${node}’s log is rebuilt.`,
    `${leader} ${search}.${deletion} That’s the whole lab: a leader crashed, and no committed value was lost.`,
  ];
}

/** Says what came of a step that has been done. */
function result(step: LabStep, { progress, firstWriteOn, follows }: LabFacts): string {
  const { firstLeader, crash, successor, restartedIn, search, rebuilt } = progress;
  const old = crash?.node ?? '';
  switch (step) {
    case 'start':
      return `${firstLeader ?? ''} became the leader.`;
    case 'write':
      return `It reached ${firstWriteOn.length === 3 ? 'all three logs' : list(firstWriteOn)}.`;
    case 'crash':
      return successor === undefined ? `${old} is down.` : `${successor.node} took over after ${(successor.afterMs / 1000).toFixed(1)} s.`;
    case 'secondWrite':
      return `It was committed without ${old}.`;
    case 'restart':
      return follows && search !== undefined
        ? `${old} saw term ${search.term} and followed ${search.leader}.`
        : `${old} started from its disk, in term ${restartedIn ?? 0}.`;
    case 'rebuild':
      return `${old} got the second value from ${rebuilt?.leader ?? ''}.`;
  }
}

/** Says what to do next. `isSlowed` is true if the lab has lowered the playback speed. */
function hint({ situation }: LabFacts, playback: { playing: boolean; isSlowed: boolean }): string {
  const wait = (text: string) => (playback.playing ? text : 'Press Play to continue.');
  switch (situation.kind) {
    case 'introduction':
      return playback.playing ? 'Wait for the first timeout.' : 'Press Start.';
    case 'electing':
      return wait('Wait until a leader is elected.');
    case 'mayWrite':
      return `Send it to ${situation.leader}, the leader.`;
    case 'writing':
      return wait('Wait until it is committed.');
    case 'mayCrash':
      return `Crash ${situation.leader}, and watch the terminals.`;
    case 'mayRestart':
    case 'down':
      if (situation.isDiskFull) return `First free up space on ${situation.node}.`;
      return situation.kind === 'down' ? `First restart ${situation.node}.` : `Restart ${situation.node}, and watch ${situation.node}.log.`;
    case 'rebuilding':
      return wait(playback.isSlowed ? 'Slowed down, so that you can follow it.' : 'It takes less than a second.');
    case 'finished':
      return '';
    case 'frozen':
      return `First resume ${situation.node}.`;
    case 'partitioned':
      return 'First heal the network.';
    case 'membersChanged':
      return 'Go back in time, or start again.';
  }
}
