/** Says what each property requires, and why a failure matters when no single rule of a spec test explains it. */
import type { InvariantName } from '../../checking/invariants.ts';
import type { TestFailureDetail } from '../../grader/testVerdict.ts';

const DIFFERENT_DATA = 'Clients would get different data from different nodes.';

const properties: Readonly<Record<InvariantName, readonly [rule: string, why: string]>> = {
  'Election Safety': ['A term has at most one leader, elected by a majority.', 'Two leaders of one term can commit conflicting entries.'],
  'One Vote': ['A node votes once per term, and never takes that vote back.', 'A second vote can elect a second leader in the same term.'],
  'Leader Append-Only': ['A leader never deletes or overwrites its own entries.', 'Followers may already have stored the old entries.'],
  'Log Matching': [
    'Two logs that share an entry are identical up to that entry.',
    'A leader compares only one entry, so it would never notice the difference.',
  ],
  'Leader Completeness': ['Every leader has all committed entries.', 'A leader overwrites the entries that it lacks on the other nodes.'],
  'State Machine Safety': ['All nodes apply the same commands, once each and in order.', DIFFERENT_DATA],
  'Monotone State': ['A node’s term and indexes never decrease.', 'A node that goes back can vote twice or apply a command twice.'],
  'State Order': ['A node’s indexes and terms are consistent with its log.', 'Elections and commits are decided by these values.'],
  'Commit Rule': [
    'A leader commits only up to an entry from its own term that a majority has on disk.',
    'A later leader could still replace any other entry.',
  ],
  'Match Index': [
    'matchIndex covers only entries that the follower has on disk.',
    'The leader could commit an entry that no majority has.',
  ],
  'Persist Before Send': [
    'A node saves a vote or an entry before it tells another node about it.',
    'After a crash, the node would have forgotten something that others rely on.',
  ],
  'Votes For Oneself': ['A leader has voted for itself in its term.', 'Its vote could help to elect a second leader in the same term.'],
  Configurations: ['Membership changes one step at a time.', 'Two majorities without a common node could each elect a leader.'],
  'Truncation Safety': ['A node never deletes a committed entry.', 'A write that got OK could be lost.'],
  Linearizability: ['Each request takes effect once, before its reply.', 'Clients would see lost, repeated or stale writes.'],
  'Won Elections': ['A candidate with the votes of a majority becomes leader.', 'No other node can win that term.'],
};

/** Returns a property's requirement in one short sentence, and what breaking it can cause. */
export function propertyWords(property: string): { readonly rule: string; readonly why: string } {
  const [rule, why] = properties[property as InvariantName];
  return { rule, why };
}

/** Says why a failure matters, without reference to the test that found it. */
export function explainGeneralFailure({ mismatch, harm }: TestFailureDetail): string {
  const found = mismatch.kind === 'hunted' ? mismatch.found : mismatch;
  if ('violation' in found) return propertyWords(found.violation.property).why;
  switch (found.kind) {
    case 'stopped':
      return 'An error takes a node down, and the same error can hit every node that runs this code.';
    case 'scenarioStep':
      return 'Either the code is wrong, or the scenario needs something that your Raft doesn’t have, such as no-op entries.';
    case 'unsteady':
      return 'A failure that can’t be replayed can’t be debugged, and going back in time would show another run.';
    case 'endless':
    case 'storm':
      return 'Messages that trigger each other for ever use up the network and the processors.';
    case 'misled':
    case 'wrongResult':
      return 'Clients act on the replies that they get.';
    case 'appliedTooSoon':
      return 'A later leader can replace an entry that no majority has, but a node can’t undo a command.';
    case 'appliedOther':
      return DIFFERENT_DATA;
    default:
      return harm === 'noProgress'
        ? 'A cluster has to keep working as long as a majority of its nodes can reach each other.'
        : 'The rest of this test depends on it.';
  }
}
