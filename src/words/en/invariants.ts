/** The invariants' pill and list. */
import type { PillStatus } from '../../session/facts/invariantsPill.ts';

export const invariants = {
  label: 'Invariants',
  title: 'The properties that Raft promises, checked after every event',
  pill,
  spokenViolated: ' violated',
  list: 'List of invariants',
  none: 'Nothing has been checked yet.',
  holds: 'holds',
  isViolated: 'violated',
  goTo: (seconds: string) => `Go to ${seconds} s`,
  groups: {
    violated: 'Violated',
    figure3: 'The paper’s five, Figure 3',
    others: 'What else is checked after every event',
  },
};

/** `5/5 properties hold`, `Log Matching +1` */
function pill({ state, first, more, holding, of }: PillStatus, short: boolean): string {
  if (state === 'checking') return 'checking';
  if (state === 'stuck') return short ? 'stuck' : 'no leader';
  if (first !== null) return more > 0 ? `${first} +${more}` : first;
  const count = `${holding}/${of}`;
  return short ? count : `${count} properties hold`;
}
