/** Chooses which of the client requests that the user sent by hand are shown in the cluster diagram, and builds their labels. */
import { truncateText } from '../../../base/truncateText.ts';
import type { NodeId, RequestId } from '../../../raft/types.ts';
import type { Frame } from '../../../session/contract/frame.ts';
import { autoClientRequestIds } from '../../../session/contract/clientOperations.ts';
import type { RequestRecord } from '../../../trace/event.ts';
import type { CoreUiWords } from '../../../i18n/catalogue.ts';
import { estimateTextWidth } from '../../viz/labels/textWidth.ts';

/** The cluster diagram's label for one client request that the user sent by hand: its command and outcome, shortened to fit. */
export interface UserSentRequestLabel {
  readonly id: RequestId;
  readonly command: string;
  /** The unshortened command, for the tooltip. */
  readonly fullCommand: string;
  readonly outcome: string;
  readonly status: RequestRecord['status'];
}

const COMMAND_FONT = { size: 12, data: true, strong: true } as const;
const OUTCOME_FONT = { size: 11 } as const;
/** Label widths are rounded up to a multiple of this, so that a client's icon doesn't move whenever its text changes. */
const WIDTH_STEP = 30;
const MIN_WIDTH = 90;

/** Returns a width in px that fits each of the given labels of client requests in the cluster diagram. */
export function requestLabelsWidth(lines: readonly UserSentRequestLabel[]): number {
  const widest = Math.max(
    ...lines.map((line) => Math.max(estimateTextWidth(line.command, COMMAND_FONT), estimateTextWidth(line.outcome, OUTCOME_FONT))),
  );
  return Math.max(MIN_WIDTH, Math.ceil(widest / WIDTH_STEP) * WIDTH_STEP);
}

/** As many as fit in 120 px. */
const MAX_COMMAND_CHARS = 16;
/** The most characters to show of a value that was read, since it is only part of the outcome's text. */
const MAX_VALUE_CHARS = 7;
const MAX_OUTCOME_CHARS = 22;

/** Builds the label of one client request in the cluster diagram. */
function buildClientRequestLabel(request: RequestRecord, words: CoreUiWords['stage']['request']): UserSentRequestLabel {
  const fullCommand = words.asked(request);
  const command = words.briefly(request) ?? truncateText(fullCommand, MAX_COMMAND_CHARS);
  const outcome = truncateText(
    words.outcome(request, (value) => truncateText(value, MAX_VALUE_CHARS)),
    MAX_OUTCOME_CHARS,
  );
  return { id: request.id, command, fullCommand, outcome, status: request.status };
}

/**
 * Builds the labels of one node's requests, at most `maxLabels`. The newest get one each. If that would leave out pending
 * requests or, once none is pending, requests with an unknown outcome, the first label counts those instead.
 * @param isComplete false if the frame no longer has all of the run's requests
 */
export function buildRequestLabels(
  requests: readonly RequestRecord[],
  maxLabels: number,
  isComplete: boolean,
  words: CoreUiWords['stage']['request'],
): UserSentRequestLabel[] {
  const counted = requests.some(({ status }) => status === 'pending') ? 'pending' : 'unknown';
  const unanswered = requests.filter(({ status }) => status === counted);
  const newest = requests.slice(-maxLabels);
  const listed = unanswered.every((request) => newest.includes(request)) ? newest : newest.slice(1);
  const labels = listed.map((request) => buildClientRequestLabel(request, words));
  const [first, ...more] = unanswered.filter((request) => !listed.includes(request));
  if (first === undefined) return labels;
  const command = words.unlisted(more.length + 1, isComplete, labels.length === 0);
  return [{ ...buildClientRequestLabel(first, words), ...(more.length > 0 && { command, fullCommand: command }) }, ...labels];
}

const RESOLVED_VISIBLE_MS = 300;

/**
 * Returns the client requests sent by hand that are to be shown at each node, oldest first: those that are pending or were resolved
 * in the last 300 virtual ms. Requests of automatic clients are left out, because they are shown at those clients.
 */
export function findRecentUserRequests(frame: Frame): ReadonlyMap<NodeId, readonly RequestRecord[]> {
  const { requests, time } = frame;
  const automaticRequests = autoClientRequestIds(frame.operations);
  const byNode = new Map<NodeId, RequestRecord[]>();
  for (const request of requests) {
    if (automaticRequests.has(request.id)) continue;
    if (request.resolvedAt !== null && time - request.resolvedAt > RESOLVED_VISIBLE_MS) continue;
    byNode.set(request.to, [...(byNode.get(request.to) ?? []), request]);
  }
  return byNode;
}
