// Formats client requests and their results as short labels, for the stage and the timeline.

import { truncateText } from '../../base/truncateText.ts';
import { unreachable } from '../../base/assert.ts';
import type { ClientReply } from '../../raft/contract.ts';
import type { ClientRequest } from '../../raft/types.ts';
import type { ClientOperation } from '../../trace/client.ts';
import { hasFailedCondition } from '../../trace/writeEffect.ts';
import { formatLogEntryCommand, formatVotersAndLearners } from './entryCommandWords.ts';
import { readModeWord } from './nouns.ts';

/** Formats a request on one line: `set x=7`, `read x (lease)`, `members S1 S2 +S3`, `hand over to S3`. */
export function formatClientRequest(request: ClientRequest): string {
  switch (request.op) {
    case 'propose':
      return formatLogEntryCommand(request.command);
    case 'read':
      return `read ${request.key} (${readModeWord(request.mode)})`;
    case 'change':
      return `members ${formatVotersAndLearners(request.voters, request.learners)}`;
    case 'transfer':
      return `hand over to ${request.target}`;
    default:
      return unreachable(request);
  }
}

// Short labels for the operations of automatic clients, which have to fit on a timeline mark (paper §8, dissertation §6.3).

/** Formats a request without its session: `append list←c1.3`, `set x=c1.4`, `read x`. The written value already identifies the client. */
export function formatClientRequestShort(request: ClientRequest): string {
  if (request.op === 'propose' && request.command !== null) {
    const { client: _client, seq: _seq, ...command } = request.command;
    return formatLogEntryCommand(command);
  }
  return request.op === 'read' ? `read ${request.key}` : request.op;
}

/**
 * Formats an operation's result, such as `→ 4`: the list's length, the value read, or whether a deleted key existed. Empty if the
 * operation hasn't succeeded or has no result.
 */
export function formatOperationResultShort({ outcome, asks: asked, result }: ClientOperation): string {
  if (outcome !== 'ok') return '';
  if (asked.op === 'propose' && hasFailedCondition(asked.command, result)) return '→ no effect';
  const words = resultWords(result);
  if (asked.op === 'read') return `→ ${words || 'nothing'}`;
  return words === '' ? '' : `→ ${words}`;
}

function resultWords(result: ClientReply['result']): string {
  if (result === null) return '';
  if (typeof result === 'boolean') return result ? 'was there' : 'was not there';
  return truncateText(Array.isArray(result) ? `[${result.join(', ')}]` : String(result));
}
