// The lines after the test results of an external program: what its features left unchecked, and mistakes in an adapter that look
// like mistakes in its Raft.

import type { TestExpectationMismatch } from '../../grader/testVerdict.ts';
import type { ExternalProgramAdapter } from '../../userCode/execNode.ts';

/** The invariants that are checked by reading messages. All others need only the nodes' state. */
export const MESSAGE_INVARIANTS = ['Match Index', 'Persist Before Send', 'Won Elections'];

type ProgramObservations = Pick<ExternalProgramAdapter, 'traits' | 'hasInferredCommits' | 'hasReceivedSnapshot' | 'hasRestored'>;

/** `failures` has the mismatch of each failed test. */
export function programAdvice(
  { traits, hasInferredCommits, hasReceivedSnapshot, hasRestored }: ProgramObservations,
  failures: readonly TestExpectationMismatch[],
): string {
  const has = (...kinds: TestExpectationMismatch['kind'][]): boolean => failures.some(({ kind }) => kinds.includes(kind));
  const lines = [];
  if (traits.opaqueMessages)
    lines.push(
      'The messages are opaque, so the invariants were checked on the nodes’ state alone, after every event.',
      `Not checked: ${MESSAGE_INVARIANTS.join(', ')}, and whether a pre-vote changes a term or a vote.`,
    );
  if (traits.ownTimers) lines.push('The program has its own timers, so it wasn’t checked which events restart the election timer.');
  if (traits.opaqueMessages || traits.ownTimers) lines.push('The rules of skipped tests are unchecked too.');
  if (failures.length > 0 && hasInferredCommits)
    lines.push('commitIndex was inferred from apply. If apply leaves out no-ops, that alone can fail a test: report commitIndex.');
  if (traits.opaqueMessages && has('property', 'hunted', 'elected', 'vote'))
    lines.push('A vote or an entry counts only once it is saved. If a node seems to lack one that it confirmed, check its save.');
  if (hasReceivedSnapshot && !hasRestored && has('applied'))
    lines.push('No reply had "restore": true. Without it, the data of a received snapshot isn’t loaded.');
  const terms = failures.filter((each) => each.kind === 'term');
  if (traits.ownTimers && terms.some(({ wanted, got }) => got < wanted))
    lines.push('The input electionTimeout has to start an election. During a pre-vote, the role has to be preCandidate.');
  if (traits.ownTimers && terms.some(({ wanted, got }) => got > wanted))
    lines.push('A term that is too high can mean needless elections. A leader has to send heartbeats, and they have to restart the timer.');
  if (traits.ownTimers && has('noLeader'))
    lines.push(
      'wakeAt is a time on the node’s clock, not a delay. Draw each election timeout from the seed in start, which differs by node.',
    );
  if (traits.ownTimers && has('unsent'))
    lines.push(
      'Spec tests don’t wait for a later wake-up call: send messages in the reply to the input that causes them.',
      'The input heartbeatTimeout has to send heartbeats, also with ownTimers.',
    );
  if (has('unsteady')) lines.push('Draw random numbers only from the seed in start, and reset all state there.');
  return lines.map((line) => `${line}\n`).join('');
}
