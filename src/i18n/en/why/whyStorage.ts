// Words the Why panel's questions and answers about disks, replaced nodes and slow state machines.

import { isSameJson } from '../../../base/sameJson.ts';
import type { ExplanationRemark, StorageWhyQuestions } from '../../../session/facts/why/whyQuestions.ts';
import type { DiskChange, DiskContents, DiskRewriteCommand } from '../../../trace/diskCommand.ts';
import { joinTexts, say, type RichText } from '../../text.ts';
import { entries, entry, joinWithAnd, node, nodes, pluralize, term } from '../nouns.ts';
import { explainViolationInRun } from '../violations.ts';
import type { WhyAnswerBuilderTable } from './answerTable.ts';

export const storageExplanationSentences: WhyAnswerBuilderTable<StorageWhyQuestions> = {
  diskChanged: ({ node: id, change, lacks }) => ({
    question:
      lacks === null
        ? say`What happened to ${node(id)}’s disk?`
        : say`Why is ${node(id)}’s ${lacks === 'log' ? 'log shorter' : 'term lower'} than before?`,
    answer: say`${describeDiskCommand(change.command)} ${describeDifference(change)}`,
    promise: [],
  }),
  diskBlocked: ({ node: id, mode }) => ({
    question: say`Why does ${node(id)} save nothing?`,
    answer:
      mode === 'full'
        ? say`Its disk is full. It runs until it has to save an entry, a term, a vote or a snapshot. That write fails, and the process stops.`
        : say`Its disk holds each write until you complete it. Any reply that depends on a write waits as well.`,
  }),
  replacement: ({ node: id, hasConfig, leader }) => ({
    question: say`Why does ${node(id)} start no election?`,
    answer: say`It is a new node under an old name. ${
      hasConfig
        ? 'Its list of members dates from before it started, so the name there would mean the old node.'
        : 'It doesn’t know the members, and learns them only from a snapshot or from an entry that changes them.'
    }`,
    ...(leader?.sends === false && { remark: say`${node(leader.node)} sends it nothing until you add it to the cluster.` }),
  }),
  commitLost: ({ node: id, index, violation, shortened }) => ({
    question: say`Why did ${node(id)} go on without committed ${entry(index)}?`,
    answer: explainViolationInRun(violation),
    remark: joinTexts([
      say`Raft keeps a committed entry because every majority includes a node that has it.`,
      shortened.length === 0
        ? []
        : say`But the operator cut the ${pluralize(shortened.length, 'log', 'logs')} of ${nodes(shortened)} back to before ${entry(index)}.`,
      violation.brokenAssumptions?.some(({ command }) => command.type === 'recover')
        ? say`A majority of a forced list of members needn’t include one.`
        : [],
    ]),
  }),
  appliesSlowly: ({ node: id, applied, committed }) => ({
    question: say`Why hasn’t ${node(id)} applied ${entries(applied + 1, committed)} yet?`,
    answer: say`${node(id)} knows that ${pluralize(committed - applied, 'it’s', 'they’re')} committed, but its state machine is slow, and applies one entry at a time.`,
  }),
  leaderReadWaits: ({ node: id, readIndex, applied, unconfirmed }) => ({
    question: say`Why hasn’t ${node(id)} answered the read yet?`,
    answer:
      readIndex === null
        ? say`It has to commit an entry of its own term first. Until then it doesn’t know how much of its log is committed.`
        : unconfirmed.length > 0
          ? say`A newer leader may have changed the data, so a majority has to confirm that ${node(id)} still leads. It has no such reply from ${nodes(unconfirmed)}.`
          : say`The read has to see ${entry(readIndex)}, and ${node(id)} has applied ${describeApplied(applied)}.`,
  }),
  readWaits: ({ node: id, leader, readIndex, applied }) => ({
    question: say`Why hasn’t ${node(id)} answered the read yet?`,
    answer:
      readIndex === null
        ? say`Its data may be out of date, so it has asked ${node(leader)} how far the log is committed. No reply has arrived yet.`
        : say`${node(leader)} said that the read has to see ${entry(readIndex)}, and ${node(id)} has applied ${describeApplied(applied)}.`,
  }),
};

function describeApplied(applied: number): RichText {
  return applied === 0 ? ['nothing yet'] : say`its log only up to ${entry(applied)}`;
}

function describeDiskCommand(command: DiskRewriteCommand): RichText {
  switch (command.type) {
    case 'wipe':
      return say`Its disk was wiped.`;
    case 'replace':
      return say`The node was replaced by a new one with the same name.`;
    case 'restoreDisk':
      return say`Its disk was restored from the backup “${command.from}”.`;
    case 'loseWrites':
      return say`Its disk lost the last ${command.last === 1 ? 'write' : `${command.last} writes`} that it had reported as saved.`;
    case 'recover':
      return say`A recovery made ${nodes(command.voters)} the only ${pluralize(command.voters.length, 'voter', 'voters')}, and declared its whole log committed. No other node was told.`;
  }
}

function describeDifference({ command, before, after }: DiskChange): RichText {
  if (command.type === 'recover') return say`The new list of members became ${entry(after.last)}.`;
  if (isSameJson(before, after))
    return say`The disk’s term, vote and last index stayed the same. Only its snapshot or the entries themselves can differ.`;
  return say`Before, the disk had ${describeDiskContents(before)}. Afterwards it had ${describeDiskContents(after)}.`;
}

export function describeDiskContents({ term: own, votedFor, last }: DiskContents): RichText {
  const log = last === 0 ? 'an empty log' : say`its log up to ${entry(last)}`;
  return joinWithAnd([[term(own)], ...(votedFor === null ? [] : [say`its vote for ${node(votedFor)}`]), log]);
}

export function describeFailedWrite(disk: DiskContents, isDiskFull: boolean): RichText {
  return say`A write to its disk failed. A node mustn’t promise what it can’t save, so it stopped. Its disk has ${describeDiskContents(disk)}.${
    isDiskFull ? ' The disk is full: free up space before a restart, or it stops again at its next write.' : ''
  }`;
}

export function describeBlockedDisks({ mode, nodes: ids }: Extract<ExplanationRemark, { kind: 'blockedDisks' }>): RichText {
  return mode === 'full'
    ? say`${nodes(ids)} ${pluralize(ids.length, 'has a full disk, and stops at its', 'have full disks, and stop at their')} next write.`
    : say`The disk writes of ${nodes(ids)} are held until you complete them.`;
}

export function describeRemedy(remark: Extract<ExplanationRemark, { kind: 'lostEntries' | 'needsSpace' }>): RichText {
  const ids = remark.nodes;
  return remark.kind === 'lostEntries'
    ? say`${node(remark.leader)} doesn’t resend entries that ${nodes(ids)} once confirmed. A newly elected leader checks every log again: crash and restart ${node(remark.leader)} to force an election. If a node without those entries wins, they can be lost.`
    : say`${nodes(ids)} ${pluralize(ids.length, 'has a full disk', 'have full disks')}: free up space, then restart ${pluralize(ids.length, 'it', 'them')}.`;
}

const rewrites: Record<DiskRewriteCommand['type'], string> = {
  wipe: '’s disk was wiped',
  replace: ' was replaced while it could still count as a member',
  restoreDisk: '’s disk was restored from a backup',
  loseWrites: '’s disk lost saved writes',
  recover: ' was given a list of members by force',
};

/** Names the step, so that the warning doesn't seem to blame whatever the answer is about. */
export function describeBrokenAssumption({ type, node: id }: DiskRewriteCommand): RichText {
  return say`Earlier, ${node(id)}${rewrites[type]}. That broke an assumption of Raft, so its promises may not hold.`;
}
