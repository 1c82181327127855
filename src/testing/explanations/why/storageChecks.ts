/** Verifies explanations of changed, full and held disks, replaced nodes, slow applying and follower reads. */
import type { StorageWhyQuestions } from '../../../session/facts/why/whyQuestions.ts';
import { isDiskRewrite } from '../../../trace/diskCommand.ts';
import type { ExplanationTruthChecks } from './claims.ts';
import { isSameJson } from './whatIfChecks.ts';

export const storageExplanationChecks: ExplanationTruthChecks<StorageWhyQuestions> = {
  diskChanged: ({ node, change: { command, event, before, after }, lacks }, now) => {
    const latest = now.run.before(now.at, (each) => each.node === node && each.command !== null && isDiskRewrite(each.command));
    return {
      is: {
        'that was the last change': latest?.id === event && isSameJson(latest.command, command),
        'the disk had that before': isSameJson(now.run.nodeStateAt(event - 1, node)?.disk, before),
        'the disk had that afterwards': isSameJson(now.run.stateAfter(event)?.disk, after),
        'its log is shorter': lacks !== 'log' || now.last(node) < before.last,
        'its term is lower': lacks !== 'term' || now.term(node) < before.term,
      },
    };
  },
  diskBlocked: ({ node, mode }, now) => ({ is: { 'it runs on such a disk': now.isUp(node) && now.slot(node).diskMode === mode } }),
  replacement: ({ node, hasConfig, leader }, now) => ({
    is: {
      'it was replaced': now.run.before(now.at, ({ command }) => command?.type === 'replace' && command.node === node) !== null,
      'it knows members': hasConfig === (now.memory(node).config?.voters.length !== 0),
      'it starts no election': !/andidate/.test(now.afterCommand({ type: 'timer', node, which: 'election' }).memory(node).role ?? ''),
      'the leader sends to it': leader === null || leader.sends === (now.memory(leader.node).progress?.[node] !== undefined),
    },
  }),
  commitLost: ({ index, violation, shortened }, now) => ({
    is: {
      'it was committed': now.run.committedTo(violation.event) >= index,
      'their logs were cut before it': shortened.every(
        (node) =>
          now.run.before(
            violation.event,
            ({ id, command }, state) =>
              command !== null &&
              state?.node === node &&
              state.disk.last < index &&
              index <= (now.run.nodeStateAt(id - 1, node)?.disk.last ?? 0),
          ) !== null,
      ),
    },
  }),
  appliesSlowly: ({ node, applied, committed }, now) => {
    const own = now.memory(node);
    return { is: { 'it is applying': own.applyDeadline !== null && own.lastApplied === applied && own.commitIndex === committed } };
  },
  leaderReadWaits: ({ node, readIndex, applied, unconfirmed }, now) => {
    const { reads: [read] = [], lastApplied, commitIndex = 0, progress } = now.memory(node);
    return {
      is: {
        'a read waits for that': read?.readIndex === readIndex,
        'nothing of its term is committed': readIndex !== null || now.termAt(node, commitIndex) !== now.term(node),
        'they haven’t confirmed it': unconfirmed.every((id) => (progress?.[id]?.ackedRound ?? 0) < (read?.round ?? 0)),
        'it has applied less': readIndex === null || unconfirmed.length > 0 || (lastApplied === applied && applied < readIndex),
      },
    };
  },
  readWaits: ({ node, leader, readIndex, applied }, now) => {
    const { followerReads = [], lastApplied } = now.memory(node);
    return {
      is: {
        'a read waits for that': followerReads.some((read) => read.leader === leader && read.readIndex === readIndex),
        'it has applied less': lastApplied === applied && applied < (readIndex ?? Infinity),
      },
    };
  },
};
