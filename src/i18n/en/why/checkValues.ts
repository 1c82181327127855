// Formats the values that the Why panel shows beside a checked rule, such as a comparison of two terms.

import type {
  ExplanationValueComparison,
  SingleEvidenceValue,
  ExplanationPhraseId,
  DisplayedEvidenceValue,
} from '../../../session/facts/why/check.ts';
import { joinTexts, say, type RichText } from '../../text.ts';
import { describeNote } from '../events/describeEvent.ts';
import { formatConfigMembers, formatIndexRange, formatMs, node, roleWord, formatQuorumTally, formatTimelinePosition } from '../nouns.ts';

/**
 * Formats the value or comparison shown beside a checked rule. `moot` words it as hypothetical, for a rule that wasn't reached
 * because an earlier rule decided.
 */
export function formatRuleCheckValue(value: DisplayedEvidenceValue, moot = false): RichText {
  if (value === null || typeof value !== 'object') return quantity(value);
  if ('told' in value) return [checkPhrases[value.told]];
  if ('halves' in value) return [formatQuorumTally(value)];
  if ('note' in value) return [describeNote(value.event, value.note).numbers ?? ''].filter((text) => text !== '');
  if ('deletes' in value) {
    const { deletes } = value;
    return [`${moot ? 'would delete' : 'deletes'} ${deletes === null ? 'nothing' : formatIndexRange(deletes.from, deletes.to)}`];
  }
  return 'left' in value ? comparison(value, moot) : quantity(value);
}

function comparison({ left, is, right, at }: ExplanationValueComparison, moot: boolean): RichText {
  return say`${at === undefined ? '' : `${at}: `}${moot && is === '→' ? 'would be ' : ''}${quantity(left)} ${is} ${quantity(right)}`;
}

function quantity(of: SingleEvidenceValue): RichText {
  if (of === null) return ['none'];
  if (typeof of === 'number') return [String(of)];
  if ('term' in of) return [of.at === undefined ? `t${of.term}` : `t${of.term}@${of.at}`];
  if ('ms' in of) return [formatMs(of.ms)];
  if ('time' in of) return [formatTimelinePosition('time', of.time)];
  if ('nodes' in of)
    return of.nodes.length === 0
      ? ['none']
      : joinTexts(
          of.nodes.map((id) => [node(id)]),
          ', ',
        );
  if ('votedFor' in of) return say`votedFor ${of.votedFor === null ? 'none' : node(of.votedFor)}`;
  if ('role' in of) return [of.role === 'down' ? 'down' : roleWord(of.role)];
  if ('config' in of) return [formatConfigMembers(of.config)];
  return [of.writes.map(({ currentTerm, votedFor }) => `t${currentTerm}, vote ${votedFor ?? 'none'}`).join('; ') || 'nothing'];
}

const checkPhrases: Record<ExplanationPhraseId, string> = {
  restarts: 'it restarts',
  runsOn: 'it keeps running',
  askedAgain: 'has asked again since',
  confirmed: 'a majority has replied',
  unconfirmed: 'no majority yet',
  beforeRemoval: 'from before its removal',
  answered: 'has replied already',
  isntAsking: 'isn’t asking',
  fromTheStart: 'from the start',
  voter: 'a voter',
  noVoter: 'not a voter',
  learner: 'learner',
  joint: 'joint',
  handingOver: 'handing over',
};
