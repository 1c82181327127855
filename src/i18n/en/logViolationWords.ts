/** Describes each kind of violation in imported logs, with the lines that prove it. */
import type { LogViolation, NonLinearizableHistory, TraceStateViolation } from '../../importers/checks/checkVerdict.ts';
import type { ImportedOperation, ImportedTrace } from '../../importers/importedTrace.ts';
import { formatLineRef, listed, loggedName, namesIn } from './logNames.ts';
import { describeMissingMajority } from './majorityWords.ts';

export function describeLogViolation(trace: ImportedTrace, found: LogViolation): string {
  const { place: at, name: called } = namesIn(trace);
  const all = (events: readonly number[]): string => events.map(at).join(', ');
  const label = (lane: number): string => loggedName(trace.lanes[lane]?.label ?? '');
  switch (found.kind) {
    case 'twoLeaders': {
      const { lanes, leaders, events, term } = found;
      const isOwn = (i: 0 | 1): boolean => trace.lanes[lanes[i]]?.node === leaders[i];
      const proof = (i: 0 | 1): string =>
        `${label(lanes[i])} ${isOwn(i) ? 'leads' : `follows ${called(leaders[i])} in`} term ${term} (${at(events[i])})`;
      return isOwn(0) && isOwn(1)
        ? `${label(lanes[0])} (${at(events[0])}) and ${label(lanes[1])} (${at(events[1])}) both lead term ${term}.`
        : `${proof(0)}, and ${proof(1)}.`;
    }
    case 'termForgotten':
      return `${label(found.lane)} had to keep term ${found.from} on disk (${at(found.events[0])}), but it comes back in term ${found.to} (${at(found.events[1])}).`;
    case 'twoVotes':
      return `${called(found.voter)} votes for ${called(found.candidates[0])} (${at(found.events[0])}) and for ${called(found.candidates[1])} (${at(found.events[1])}) in term ${found.term}.`;
    case 'termFell':
      return `${label(found.lane)} goes from term ${found.from} (${at(found.events[0])}) back to term ${found.to} (${at(found.events[1])}).`;
    case 'commitFell': {
      const isProgram = trace.files[trace.events.get(found.events[1])?.file ?? -1]?.format === 'raftLine';
      const hint =
        isProgram && trace.lanes.every(({ lives }) => lives.length === 1) ? ' If it restarted in between, print "start": true.' : '';
      return `The commit index of ${label(found.lane)} goes from ${found.from} (${at(found.events[0])}) back to ${found.to} (${at(found.events[1])}).${hint}`;
    }
    case 'commitBeyondLog':
      return `${label(found.lane)} has committed up to ${found.commit}, but its log ends at ${found.last} (${at(found.events[0])}).`;
    case 'noSend': {
      const { type, from, to } = trace.messages[found.message] ?? { type: 'other', from: '', to: '' };
      return `${called(to)} has ${type === 'other' ? 'a message' : type} from ${called(from)} (${at(found.events[0])}), but no line before says that it was sent.`;
    }
    case 'logsDiffer': {
      const { lanes, events, terms } = found;
      return `${label(lanes[0])} (${at(events[0])}) and ${label(lanes[1])} (${at(events[1])}) both have entry ${found.index} from term ${found.term}, but their entry ${found.earlier} is from terms ${terms[0]} and ${terms[1]}.`;
    }
    case 'commitsDiffer': {
      const { lanes, events, terms } = found;
      return `${label(lanes[0])} commits entry ${found.index} from term ${terms[0]} (${at(events[0])}), and ${label(lanes[1])} commits entry ${found.index} from term ${terms[1]} (${at(events[1])}).`;
    }
    case 'leaderLacks': {
      const { leader, lanes, events, index, lastIndex } = found;
      const who = trace.lanes[lanes[1]]?.node === leader ? label(lanes[1]) : called(leader);
      const entries = lastIndex > index ? `entries ${index} to ${lastIndex}` : `entry ${index}`;
      return `${who} leads term ${found.term} (${all(events.slice(1))}) without the ${entries} that ${label(lanes[0])} has committed in an earlier term (${all(events.slice(0, 1))}).`;
    }
    case 'removesCommitted': {
      const by =
        found.events.length > 2 ? `${label(found.committedBy)} has committed (${all(found.events.slice(0, 1))})` : 'it has committed';
      return `${label(found.lane)} removes entry ${found.index} from its log (${all(found.events.slice(-2))}), which ${by}.`;
    }
    case 'leaderOverwrites':
      return `${label(found.lane)} removes or replaces its entry ${found.index} while it leads term ${found.term} (${all(found.events)}).`;
    case 'commitsOldTerm':
      return `${label(found.lane)} leads term ${found.term} and commits up to entry ${found.index}, which is from term ${found.entryTerm} (${all(found.events)}).`;
    case 'noMajority':
      return describeMissingMajority(found, namesIn(trace));
    case 'state':
      return `${describeStateViolation(found)} (${found.lines.map((line) => formatLineRef(trace, line)).join(', ')}).`;
    case 'notLinearizable':
      return describeNonLinearizable(trace, found.history);
  }
}

function describeStateViolation({ detail }: TraceStateViolation): string {
  const [one = '', other = ''] = detail.nodes.map(loggedName);
  switch (detail.is) {
    case 'recorded':
      return `The run that wrote this trace found ${loggedName(detail.property)} violated${one === '' ? '' : ` at ${listed(detail.nodes.map(loggedName))}`}`;
    case 'commandsDiffer':
      return `${one} and ${other} have different commands in entry ${detail.index} from term ${detail.term}`;
    case 'resultsDiffer':
      return `Command ${detail.seq} of ${loggedName(detail.client)} gets another result when it’s sent again`;
    case 'dictsDiffer':
      return `${one} and ${other} have different data after applying entry ${detail.index}`;
    case 'configsDiffer':
      return `${one} and ${other} use different configurations, though both logs end with the same entry ${detail.index}`;
    case 'electedByMinority':
      return `${one} leads term ${detail.term} without the votes of a majority`;
    case 'commitsWithoutQuorum':
      return `${one} commits entry ${detail.index}, which no majority of the voters has on disk`;
    case 'matchFell':
      return `${one} lowers its matchIndex for ${other} to ${detail.index} within one term`;
    case 'matchNotOnDisk':
      return `${one} believes that ${other} has entry ${detail.index}, which isn’t on the disk of ${other}`;
  }
}

function describeNonLinearizable({ operations }: ImportedTrace, { key, operation, line, held }: NonLinearizableHistory): string {
  const wrong = operations[operation];
  if (wrong === undefined) return '';
  const where = key === '' ? 'the register' : `key ${loggedName(key)}`;
  const values = held.at(-1)?.values.map((value) => formatValue(value)) ?? [];
  // If the register is versioned, the value may be right and only the version wrong, so don't list the possible values.
  const version = wrong.what.of === 'register' ? wrong.what.call.version : undefined;
  const could =
    values.length === 0 || version !== undefined
      ? 'no order of the operations gives that'
      : `${where} could only be ${listed(values, 'disjunction')}`;
  return `Line ${line}: ${clientName(wrong)} is told ${answer(wrong)}${version === undefined ? '' : ` (version ${version})`} by ${describeClientCall(wrong)}, but ${could}.`;
}

/** Says how a failed compare-and-set was read, if it is the wrong reply. Other checkers take every `:fail` to say nothing. */
export function describeFailedSwap({ operations, files }: ImportedTrace, { operation }: NonLinearizableHistory): string[] {
  const wrong = operations[operation];
  const isFailedSwap = wrong?.answer === false && files[wrong.asked.file]?.format === 'jepsen';
  return isFailedSwap ? ['A :fail without an :error is read as “not swapped”.'] : [];
}

const clientName = ({ client }: ImportedOperation): string => (/^\d+$/.test(client) ? `process ${client}` : loggedName(client));
const formatValue = (value: string | null): string => (value === '' ? '""' : loggedName(value ?? 'nil'));

/** Formats an operation with its lines and its result: `lines 3–4, process 1: a read, told 2`. */
export function describeOperation(operation: ImportedOperation): string {
  const { asked, answered, outcome } = operation;
  const lines = answered === null || answered.line === asked.line ? `line ${asked.line}` : `lines ${asked.line}–${answered.line}`;
  const result = outcome === 'ok' ? `told ${answer(operation)}` : outcome === 'refused' ? 'refused' : 'result unknown';
  return `${lines}, ${clientName(operation)}: ${describeClientCall(operation)}, ${result}`;
}

/** Formats a client operation: `write 3`, `compare-and-set 1 → 2`. */
export function describeClientCall({ what }: ImportedOperation): string {
  if (what.of === 'unread') return loggedName(what.words);
  if (what.of === 'dict') return loggedName(JSON.stringify(what.call));
  if (what.call.op === 'read') return 'a read';
  return what.call.op === 'write'
    ? `write ${formatValue(what.call.value)}`
    : `compare-and-set ${formatValue(what.call.expected)} → ${formatValue(what.call.next)}`;
}

function answer({ answer, what }: ImportedOperation): string {
  if (what.of === 'register' && what.call.op === 'cas') return answer === true ? '“swapped”' : '“not swapped”';
  if (what.of === 'register' && what.call.op === 'write') return '“written”';
  return formatValue(answer === null ? null : String(answer));
}
