/** Names the operator's steps that came before a violation. That they caused it isn't known, so the sentence gives only the order. */
import type { BrokenAssumption } from '../../trace/verdict.ts';
import { plainText } from '../text.ts';
import { countWithNoun, nodes, pluralize } from './nouns.ts';

const MAX_NAMED = 3;

/** Returns a sentence with a leading space, to follow the violation's own. Empty if there are no such steps. */
export function describeBrokenAssumptions(steps: readonly BrokenAssumption[] = []): string {
  if (steps.length === 0) return '';
  const named = steps.slice(-MAX_NAMED).map(describeStep);
  const more = steps.length > MAX_NAMED ? `, and by ${countWithNoun(steps.length - MAX_NAMED, 'earlier step')}` : '';
  return ` Before that, the operator broke an assumption of Raft by ${named.join(' and ')}${more}.`;
}

function describeStep({ command, event, restarted }: BrokenAssumption): string {
  const step = `${describeDiskRewrite(command)} (event ${event})`;
  if (restarted === undefined) return step;
  return `${step} and then starting ${plainText(nodes(restarted))} from ${pluralize(restarted.length, 'its old disk', 'their old disks')}`;
}

/** Returns a phrase such as "wiping S1’s disk". */
export function describeDiskRewrite(command: BrokenAssumption['command']): string {
  switch (command.type) {
    case 'wipe':
      return `wiping ${command.node}’s disk`;
    case 'replace':
      return `replacing ${command.node} with an empty node`;
    case 'restoreDisk':
      return `restoring ${command.node} from the backup “${command.from}”`;
    case 'loseWrites':
      return `deleting the last ${pluralize(command.last, 'write', `${command.last} writes`)} from ${command.node}’s disk`;
    case 'recover':
      return `forcing a list of members on ${command.node}`;
  }
}
