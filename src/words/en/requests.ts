/** Requests of clients: what is asked for, and what became of it. P8 */
import { unreachable } from '../../base/assert.ts';
import type { ClientRequest, DictCommand, LogIndex } from '../../raft/types.ts';
import type { ClientAnswer } from '../../session/facts/clientAnswer.ts';
import type { RequestRecord } from '../../trace/event.ts';
import { formatCommand, formatMembers } from './commands.ts';
import { clip, readModeWord } from './nouns.ts';
import { plain } from '../text.ts';
import { replyReason } from './reasons.ts';

/** On one line: `set x=7`, `read x (lease)`, `members S1 S2 +S3`, `hand over to S3`. */
export function asked(request: ClientRequest): string {
  switch (request.op) {
    case 'propose':
      return formatCommand(request.command);
    case 'read':
      return `read ${request.key} (${readModeWord(request.mode)})`;
    case 'change':
      return `members ${formatMembers(request.voters, request.learners)}`;
    case 'transfer':
      return `hand over to ${request.target}`;
    default:
      return unreachable(request);
  }
}

/** A clause: `done at index 19`, `S2 is not the leader; ask S5`. `index`: where the leader put it; null: not known. */
export function outcome(request: RequestRecord, index: LogIndex | null): string {
  const at = index === null ? '' : ` at index ${index}`;
  switch (request.status) {
    case 'pending':
      return index === null ? waiting(request) : `waiting for a majority${at}`;
    case 'ok':
      return `${result(request)}${at}`;
    case 'refused':
      return request.reason === null ? `${request.to} refused` : plain(replyReason(request.reason));
    case 'unknown':
      return request.reason === null ? `${request.to} stopped leading before it could tell` : plain(replyReason(request.reason));
  }
}

/** What a client that waits will hear in the end. */
export function answerAhead(answer: ClientAnswer): string {
  if (answer.kind === 'doomed') {
    return `Entry ${answer.index} on ${answer.node} will never be committed. The client will hear “outcome unknown” once ${answer.node} stops leading.`;
  }
  if (answer.kind === 'open') {
    const { node, index } = answer;
    return `The client will hear “done” once ${node} has applied entry ${index}, or “outcome unknown” if ${node} stops leading first.`;
  }
  const told = { ok: '“done”', refused: '“refused”', unknown: '“outcome unknown”' }[answer.status];
  return `The client will hear ${told}, in event ${answer.event}.`;
}

/** What a request waits for that has no place in the log, as far as it can be told from outside. */
function waiting(request: RequestRecord): string {
  if (request.op === 'change') return 'waiting until the new members are committed';
  return request.op === 'transfer' ? `waiting until ${request.target} leads` : `waiting for ${request.to}`;
}

/** What came of it: `swapped`, `list of 3`, `was not there`, `is 7`. */
function result(request: RequestRecord): string {
  switch (request.op) {
    case 'propose':
      return commandResult(request.command, request.result);
    case 'read':
      return readResult(request.mode === 'local', request.result);
    case 'change':
      return 'done, committed';
    case 'transfer':
      return `done, ${request.target} leads`;
    default:
      return unreachable(request);
  }
}

function commandResult(command: DictCommand | null, result: RequestRecord['result']): string {
  if (command === null || 'set' in command) return 'done';
  if ('delete' in command) return result === false ? 'done, nothing was there' : 'deleted';
  if ('cas' in command) return result === false ? 'not swapped, another value was there' : 'swapped';
  return typeof result === 'number' ? `appended, ${result} in the list` : 'appended';
}

function readResult(local: boolean, result: RequestRecord['result']): string {
  const stale = local ? ', perhaps stale' : '';
  if (result === null) return `is not there${stale}`;
  return `is ${clip(Array.isArray(result) ? `[${result.join(', ')}]` : String(result))}${stale}`;
}
