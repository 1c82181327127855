/** Histories of clients, as other systems' tests write them. */
import type { DictCall } from '../../checking/linearizability/dictModel.ts';
import { grouped } from '../../base/grouped.ts';
import { printable } from '../../base/quote.ts';
import type { ForeignOperation } from '../../importers/foreignHistory.ts';
import { counted } from './nouns.ts';

const SHOWN = 24;

function value(text: string | null): string {
  return text === null ? 'nil' : printable(text, SHOWN);
}

/** Jepsen’s processes are numbers. */
function client(name: string): string {
  return /^\d+$/.test(name) ? `P${name}` : printable(name, SHOWN);
}

/** `write 3`, `read 4`, `cas 1→2 ×` */
function operation({ what, answer, outcome }: ForeignOperation): string {
  const end = outcome === 'refused' || answer === false ? ' ×' : outcome === 'unknown' ? ' ?' : '';
  const heard = outcome === 'ok' ? ` ${value(answer === null ? null : String(answer))}` : '';
  if (what.of === 'unread') return `${printable(what.words, SHOWN)}${end}`;
  if (what.of === 'dict') return `${dictCall(what.call)}${'read' in what.call ? heard : ''}${end}`;
  if (what.call.op === 'read') return `read${heard}${end}`;
  return what.call.op === 'write'
    ? `write ${value(what.call.value)}${end}`
    : `cas ${value(what.call.expected)}→${value(what.call.next)}${end}`;
}

function dictCall(call: DictCall): string {
  if ('read' in call) return 'read';
  if ('delete' in call) return 'delete';
  if ('set' in call) return `set ${value(call.set[1])}`;
  return 'append' in call ? `append ${value(call.append[1])}` : `cas ${value(call.cas[1])}→${value(call.cas[2])}`;
}

const outcomes = { ok: 'asked to answered', refused: 'refused ×', unknown: 'no answer ?' } as const;

export const history = {
  label: 'What clients asked and heard',
  intervals: 'Operations as intervals',
  explained: 'No answer is wrong.',
  explainedDetail: 'There is an order of the operations that explains every answer that could be checked.',
  unjudged: 'The answers aren’t judged.',
  falseDetail: 'No order of the operations explains that answer.',
  key: 'About which key',
  named: (key: string, isFalse: boolean) => `${key === '' ? 'the register' : printable(key, SHOWN)}${isFalse ? ', not linearizable' : ''}`,
  places: 'The axis shows line numbers.',
  outcomes,
  client,
  operation,
  value,
  spoken: (told: ForeignOperation) =>
    `${client(told.client)}: ${operation(told)}, asked in line ${told.asked.line}, ${told.answered === null ? 'never answered' : `answered in line ${told.answered.line}`}`,
  register: 'Could hold',
  line: (line: number) => `line ${line}`,
  lines: (asked: number, answered: number | null) => (answered === null ? `${asked}–` : `${asked}–${answered}`),
  smallest: 'The smallest part that can’t be explained',
  small: 'A part that can’t be explained',
  partOf: (part: number, all: number) => `${part} of ${counted(all, 'operation')}`,
  wholeHistory: 'Verdict',
  upTo: (line: number) => `Up to line ${grouped(line)}`,
  theLine: (line: number) => `Line ${grouped(line)}`,
  linesFrom: (from: number, to: number) => `Lines ${grouped(from)}–${grouped(to)}`,
  ordered: 'can be put in order',
  notOrdered: 'can’t',
  notJudged: 'not judged: nothing after a false answer counts',
  answers: 'Answered',
  counts: (ok: number, refused: number, unknown: number) => `${grouped(ok)} ok, ${grouped(refused)} refused, ${grouped(unknown)} unknown`,
  whole: 'Whole history',
  wholeDetail: (operations: number, clients: number, lines: number) =>
    `${counted(operations, 'operation')} of ${counted(clients, 'client')} in ${counted(lines, 'line')}`,
};
