/** Lists the symbols that the help overlay labels, and how it finds them on the page. */
import type { LazyDialogWords } from '../../../i18n/catalogue.ts';
import type { MessageKind } from '../../../session/facts/messageKind.ts';

export type HelpSymbol = keyof LazyDialogWords['help']['marks'];

/** Selects the hit area of each message of one kind. It is 24 px wide and centred on the message's symbol. */
const messages = (kind: MessageKind): string => `[data-message][data-kind=${kind}] > g > circle:first-child`;

/** Selects the replies of one kind, unless a `request` is in flight, whose label describes the reply too. */
const replies = (reply: MessageKind, request: MessageKind): string => `body:not(:has([data-kind=${request}])) ${messages(reply)}`;

/** For each symbol, most important first: the selector that finds it, and where the line ends, as a fraction of the element's width. */
export const helpSymbols: readonly (readonly [HelpSymbol, selector: string, across: number])[] = [
  ['computer', '[data-mark=computer]', 1],
  ['term', '[data-mark=term]', 1],
  ['leader', '[data-form=leader] [data-mark=disc]', 0.85],
  ['oldLeader', '[data-form=oldLeader] [data-mark=disc]', 0.85],
  ['candidate', '[data-form=candidate] [data-mark=disc]', 1],
  ['crashed', '[data-form=crashed] [data-mark=disc]', 1],
  ['cut', '[data-handle] circle', 0.5],
  ['lost', '[data-dead=true] title + circle', 0.9],
  ['snapshot', `${messages('snapshot')}, ${messages('chunk')}`, 0.9],
  ['timer', '[data-mark=timer]', 0],
  ['squares', '[data-mark=squares]', 0],
  ['entries', messages('entries'), 0.8],
  ['request', messages('request'), 0.87],
  ['vote', replies('granted', 'request'), 0.9],
  ['heartbeat', messages('heartbeat'), 0.75],
  ['reply', replies('ack', 'heartbeat'), 0.8],
  ['cell', '[role=gridcell][data-index]', 0.9],
  ['lanes', '[data-lane-heads] button', 1],
  ['link', '[data-link][data-cut=none]', 0.5],
  ['client', '[data-asks] rect[data-requests]', 1],
  ['time', '[data-mark=time]', 0.25],
];
