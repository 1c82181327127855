/**
 * Lists the scenarios that demonstrate the deliberate Raft bugs: for each bug in bugs/zoo.ts, a short run in which it causes a
 * failure. Without the bug, the same run passes.
 */
import believesEveryAck from './zoo/09-believes-every-ack.json' with { type: 'json' };
import changesMembersTooEarly from './zoo/13-changes-members-too-early.json' with { type: 'json' };
import clearsItsVote from './zoo/04-clears-its-vote.json' with { type: 'json' };
import commitsOldTerm from './zoo/01-commits-old-term.json' with { type: 'json' };
import commitsOwnLastIndex from './zoo/08-commits-own-last-index.json' with { type: 'json' };
import countsStaleVotes from './zoo/20-counts-stale-votes.json' with { type: 'json' };
import dropsStalePreVotes from './zoo/14-drops-stale-pre-votes.json' with { type: 'json' };
import forgetsItsVote from './zoo/02-forgets-its-vote.json' with { type: 'json' };
import halfIsEnough from './zoo/21-half-is-enough.json' with { type: 'json' };
import keepsConflicts from './zoo/07-keeps-conflicts.json' with { type: 'json' };
import keepsTailAfterSnapshot from './zoo/15-keeps-tail-after-snapshot.json' with { type: 'json' };
import keepsTimerOnGrant from './zoo/12-keeps-timer-on-grant.json' with { type: 'json' };
import learnersRefuseVotes from './zoo/16-learners-refuse-votes.json' with { type: 'json' };
import leaseWithoutDrift from './zoo/22-lease-without-drift.json' with { type: 'json' };
import noDeduplication from './zoo/19-no-deduplication.json' with { type: 'json' };
import readsBeforeNoOp from './zoo/10-reads-before-no-op.json' with { type: 'json' };
import restartsTimerOnEveryRequest from './zoo/11-restarts-timer-on-every-request.json' with { type: 'json' };
import returnsWithEmptyDisk from './zoo/17-returns-with-empty-disk.json' with { type: 'json' };
import takesCompactedForConflict from './zoo/18-takes-compacted-for-conflict.json' with { type: 'json' };
import truncatesAlways from './zoo/06-truncates-always.json' with { type: 'json' };
import keepsMembersAfterSnapshot from './zoo/23-keeps-members-after-snapshot.json' with { type: 'json' };
import countsOldAnswers from './zoo/24-counts-old-answers.json' with { type: 'json' };
import leaseNeverEnds from './zoo/25-lease-never-ends.json' with { type: 'json' };
import promisesNothing from './zoo/26-promises-nothing.json' with { type: 'json' };
import commitsLogAtRestart from './zoo/27-commits-log-at-restart.json' with { type: 'json' };
import keepsOldKeys from './zoo/28-keeps-old-keys.json' with { type: 'json' };
import leavingLeaderCountsItself from './zoo/29-leaving-leader-counts-itself.json' with { type: 'json' };
import candidatesDropPreVotes from './zoo/30-candidates-drop-pre-votes.json' with { type: 'json' };
import keepsTimerOnRefusal from './zoo/31-keeps-timer-on-refusal.json' with { type: 'json' };
import newVotersCountAtOnce from './zoo/32-new-voters-count-at-once.json' with { type: 'json' };
import votesBlindly from './zoo/05-votes-blindly.json' with { type: 'json' };
import writesTermAndVoteApart from './zoo/03-writes-term-and-vote-apart.json' with { type: 'json' };

/** A scenario that demonstrates one known Raft bug. */
export interface KnownBugScenario {
  /** The name of the bug. */
  readonly id: string;
  readonly name: string;
  readonly description: string;
  /** The scenario document, as JSON. */
  readonly text: string;
}

/** One scenario for each known Raft bug, in the order of `bugZoo`. */
export const knownBugScenarios: readonly KnownBugScenario[] = [
  entry('commits-old-term', commitsOldTerm),
  entry('forgets-its-vote', forgetsItsVote),
  entry('writes-term-and-vote-apart', writesTermAndVoteApart),
  entry('clears-its-vote', clearsItsVote),
  entry('votes-blindly', votesBlindly),
  entry('truncates-always', truncatesAlways),
  entry('keeps-conflicts', keepsConflicts),
  entry('commits-own-last-index', commitsOwnLastIndex),
  entry('believes-every-ack', believesEveryAck),
  entry('reads-before-no-op', readsBeforeNoOp),
  entry('restarts-timer-on-every-request', restartsTimerOnEveryRequest),
  entry('keeps-timer-on-grant', keepsTimerOnGrant),
  entry('changes-members-too-early', changesMembersTooEarly),
  entry('drops-stale-pre-votes', dropsStalePreVotes),
  entry('keeps-tail-after-snapshot', keepsTailAfterSnapshot),
  entry('learners-refuse-votes', learnersRefuseVotes),
  entry('returns-with-empty-disk', returnsWithEmptyDisk),
  entry('takes-compacted-for-conflict', takesCompactedForConflict),
  entry('no-deduplication', noDeduplication),
  entry('counts-stale-votes', countsStaleVotes),
  entry('half-is-enough', halfIsEnough),
  entry('lease-without-drift', leaseWithoutDrift),
  entry('keeps-members-after-snapshot', keepsMembersAfterSnapshot),
  entry('counts-old-answers', countsOldAnswers),
  entry('lease-never-ends', leaseNeverEnds),
  entry('promises-nothing', promisesNothing),
  entry('commits-log-at-restart', commitsLogAtRestart),
  entry('keeps-old-keys', keepsOldKeys),
  entry('leaving-leader-counts-itself', leavingLeaderCountsItself),
  entry('candidates-drop-pre-votes', candidatesDropPreVotes),
  entry('keeps-timer-on-refusal', keepsTimerOnRefusal),
  entry('new-voters-count-at-once', newVotersCountAtOnce),
];

function entry(id: string, document: { readonly name: string; readonly description: string }): KnownBugScenario {
  return { id, name: document.name, description: document.description, text: JSON.stringify(document) };
}
