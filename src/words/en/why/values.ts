/** Numbers, names and how they compare, as short as at the side of a check. */
import type { Compared, Quantity, StatedFact, Value } from '../../../session/facts/why/check.ts';
import type { VirtualMs } from '../../../trace/names.ts';
import { ofNote } from '../happened/happened.ts';
import { configLabel, indexRange, milliseconds, node, roleWord } from '../nouns.ts';
import { joined, say, type Text } from '../../text.ts';
import { tallyValue } from '../tally.ts';

/** `moot`: it would be so if an earlier rule hadn't settled the matter. */
export function valueText(value: Value, moot = false): Text {
  if (value === null || typeof value !== 'object') return quantity(value);
  if ('told' in value) return [words[value.told]];
  if ('halves' in value) return [tallyValue(value)];
  if ('note' in value) return [ofNote(value.event, value.note).numbers ?? ''].filter((text) => text !== '');
  if ('deletes' in value) {
    const { deletes } = value;
    return [`${moot ? 'would delete' : 'deletes'} ${deletes === null ? 'nothing' : indexRange(deletes.from, deletes.to)}`];
  }
  return 'left' in value ? comparison(value, moot) : quantity(value);
}

function comparison({ left, is, right, at }: Compared, moot: boolean): Text {
  return say`${at === undefined ? '' : `${at}: `}${moot && is === '→' ? 'would be ' : ''}${quantity(left)} ${is} ${quantity(right)}`;
}

function quantity(of: Quantity): Text {
  if (of === null) return ['none'];
  if (typeof of === 'number') return [String(of)];
  if ('term' in of) return [of.at === undefined ? `t${of.term}` : `t${of.term}@${of.at}`];
  if ('ms' in of) return [milliseconds(of.ms)];
  if ('time' in of) return [instant(of.time)];
  if ('nodes' in of)
    return of.nodes.length === 0
      ? ['none']
      : joined(
          of.nodes.map((id) => [node(id)]),
          ', ',
        );
  if ('votedFor' in of) return say`votedFor ${of.votedFor === null ? 'none' : node(of.votedFor)}`;
  if ('role' in of) return [of.role === 'down' ? 'down' : roleWord(of.role)];
  if ('config' in of) return [configLabel(of.config)];
  return [of.writes.map(({ currentTerm, votedFor }) => `t${currentTerm}, vote ${votedFor ?? 'none'}`).join('; ') || 'nothing'];
}

/** `12.480 s`: stays true while time goes on, unlike how long it is until then. */
export function instant(at: VirtualMs): string {
  return `${(at / 1000).toFixed(3)} s`;
}

const words: Record<StatedFact, string> = {
  restarts: 'it restarts',
  runsOn: 'it keeps running',
  askedAgain: 'has asked again since',
  answered: 'has answered already',
  isntAsking: 'isn’t asking',
  fromTheStart: 'from the start',
  voter: 'a voter',
  noVoter: 'not a voter',
  learner: 'learner',
  joint: 'joint',
  handingOver: 'handing over',
};
