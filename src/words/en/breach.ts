/**
 * How a property was broken, as the page says it. Documents have the sentences of violations.ts, which compare entries and data
 * as they are written there; a reader is told what they say.
 */
import type { Command, DictValue } from '../../raft/types.ts';
import type { Breach } from '../../trace/breach.ts';
import { say, type Text } from '../text.ts';
import { formatCommand } from './commands.ts';
import { entry, node, nodes, term } from './nouns.ts';
import { violation } from './violations.ts';

export function breach(of: Breach): Text {
  switch (of.kind) {
    case 'commitsOther':
    case 'appliesOther':
      return say`${capitalEntry(of.entry.index)} is ${does(of.entry.command)} on ${node(of.node)} and ${does(of.otherEntry.command)} on ${node(of.other)}, and both have committed it.`;
    case 'committedTwoWays':
      return say`The run begins with ${entry(of.entry.index)} committed as ${does(of.entry.command)} on ${node(of.node)} and as ${does(of.otherEntry.command)} on ${node(of.other)}.`;
    case 'entriesDiffer':
      return say`${capitalEntry(of.entry.index)} from ${term(of.entry.term)} is ${does(of.entry.command)} on ${node(of.node)} and ${does(of.otherEntry.command)} on ${node(of.other)}.`;
    case 'dictsDiffer':
      return say`${node(of.node)} and ${node(of.other)} have applied the same entries, up to ${of.lastApplied}. But ${apart(of.dict, of.otherDict, of.node, of.other)}`;
    case 'otherEffect':
      return say`After the committed entries up to ${of.index}, ${of.key} should be ${wanted(of.wanted)}. On ${node(of.node)} it is ${held(of.has)}.`;
    case 'effectTwice':
      return say`The command in ${entry(of.index)} came twice, and ${node(of.node)} has carried it out twice: ${of.key} is ${held(of.has)} now.`;
    case 'snapshotHoldsOther':
      return say`${node(of.node)}’s snapshot up to ${entry(of.index)} doesn’t match the committed entries.`;
    case 'electedWithoutQuorum':
      return say`${node(of.node)} became leader of ${term(of.term)} without a majority: ${of.voters.length === 0 ? 'no node' : say`only ${nodes(of.voters)}`} voted for it.`;
    case 'secondVote':
      return say`${node(of.node)} voted twice in ${term(of.term)}: first for ${node(of.first)}, and now for ${node(of.second)}.`;
    case 'commitsOfOldTerm':
      return say`${node(of.node)} leads ${term(of.currentTerm)}, but committed ${entry(of.index)} from ${term(of.term)} by counting its copies.`;
    case 'leaderLacks':
      return say`${node(of.node)} ${of.past ? 'led' : 'leads'} ${term(of.term)} without ${entry(of.index)} from ${term(of.entryTerm)}, which ${node(of.committedBy)} committed in ${term(of.commitTerm)}.`;
    case 'cutCommitted':
      return say`${node(of.node)} deleted ${entry(of.index)} from its ${of.where}, but ${node(of.other)} had committed that entry in ${term(of.commitTerm)}.`;
    case 'cutBelowCommitIndex':
      return say`${node(of.node)} deleted ${entry(of.index)} from its ${of.where}, though it had committed entries up to ${of.commitIndex}.`;
    case 'changedTooSoon':
      return say`${node(of.node)} changed the members with ${entry(of.index)}, before it had committed an entry from its own ${term(of.term)}.`;
    default:
      return violation(of);
  }
}

function capitalEntry(index: number): ReturnType<typeof entry> {
  return { ...entry(index), text: `Entry ${index}` };
}

/** `x=1`, `delete x`, `an empty entry` */
function does(command: Command): string {
  if (command === null) return 'an empty entry';
  return 'set' in command ? `${command.set[0]}=${command.set[1]}` : formatCommand(command);
}

function held(value: DictValue | null | undefined): string {
  if (value === null || value === undefined) return 'nothing';
  return typeof value === 'string' ? value : `the list ${value.join(', ')}`;
}

function wanted(mark: Extract<Breach, { kind: 'otherEffect' }>['wanted']): string {
  if (mark === null || typeof mark === 'string') return held(mark);
  return `a list of ${mark.length} that ends with ${mark.last ?? 'nothing'}`;
}

/** The first key on which they differ. Both are dicts as JSON: lists of keys with their values. */
function apart(dict: string, otherDict: string, id: string, other: string): Text {
  const read = (text: string) => new Map(JSON.parse(text) as [string, DictValue][]);
  const [mine, theirs] = [read(dict), read(otherDict)];
  const key = [...mine.keys(), ...theirs.keys()].find((each) => held(mine.get(each)) !== held(theirs.get(each)));
  return key === undefined
    ? ['their data differs.']
    : say`${key} is ${held(mine.get(key))} on ${node(id)} and ${held(theirs.get(key))} on ${node(other)}.`;
}
