/** Rules that were looked at, and facts beside them, by name. */
import { ruleBook, type RuleEntry } from '../../../raft/ruleBook.ts';
import type { Check, FactCheck, FactName, RuleCheck, Value } from '../../../session/facts/why/check.ts';
import { say, type Text } from '../../text.ts';
import { valueText } from './values.ts';

export interface CheckSaid {
  readonly text: Text;
  /** In the rule book's notation; null: a fact. */
  readonly section: string | null;
  /** The numbers compared, or the fact's value; empty: none. */
  readonly value: Text;
  readonly state: RuleCheck['state'] | 'fact';
  /** What the paper's rule says instead; empty: the same. */
  readonly paper: Text;
}

export function checkSaid(check: Check): CheckSaid {
  if ('fact' in check) return { text: nameOf(check), section: null, value: valueText(check.value), state: 'fact', paper: [] };
  const { state, value, paper } = check;
  const { sentence, section } = check.rule === 'commits' ? commits : ruleBook[check.rule];
  return {
    text: [sentence],
    section,
    value: value === null ? [] : valueText(value, state === 'moot'),
    state,
    paper: paper === undefined ? [] : paperSays(paper.says),
  };
}

/** Both halves of Figure 2's last rule for leaders; the book has them apart. */
const commits: RuleEntry = {
  section: 'P5.3, P5.4.2',
  sentence: 'An entry commits once a majority has it on disk and it’s from the leader’s own term.',
};

function paperSays(says: boolean | Value | null): Text {
  if (typeof says === 'boolean') return [`The paper says ${says ? 'yes' : 'no'}.`];
  return says === null ? ['The paper changes nothing here.'] : say`By the paper: ${valueText(says)}.`;
}

function nameOf({ fact, of }: FactCheck): Text {
  const name = names[fact];
  return [typeof name === 'string' ? name : name(of ?? '')];
}

/** Names of the paper's variables are no words. What is counted is compared with what is needed. */
const names: Record<FactName, string | ((of: number | string) => string)> = {
  role: 'role',
  currentTerm: 'currentTerm',
  votedFor: 'votedFor',
  logEnd: 'its log ends at',
  commitIndex: 'commitIndex',
  reached: (node) => `voters that ${node} reaches, itself included`,
  notBeyond: 'voters that aren’t in a later term',
  wouldVote: (node) => `votes that ${node} would get`,
  commitIndexes: 'commitIndex here, at the leader',
  nextIndex: (node) => `nextIndex[${node}]`,
  matchIndex: (node) => `matchIndex[${node}]`,
  copies: (index) => `copies of index ${index}`,
  copiesThen: 'copies when it was committed',
  entryTerm: (index) => `log[${index}].term, currentTerm`,
  members: 'members',
  goesBy: 'it still uses',
  inForceOn: 'used by',
  unsent: 'messages that wait for its disk, never sent',
  unknown: 'requests that would end with “outcome unknown”',
  unread: 'reads never answered',
  leadsThen: 'would lead then',
};
