/**
 * Connects the page to a simulation worker that runs in the sandbox, where user code is isolated. The channel has the same
 * interface as the one to the ordinary simulation worker, but it filters the replies, which user code could have forged, and
 * gives up on a worker that hangs.
 */
import type { EngineReply, EngineChannel, EngineRequest, EncodedUpdate } from '../contract/engineProtocol.ts';
import type { UserNoticeContent } from '../contract/notice.ts';
import type { EngineRefusalReason } from '../contract/refusalReason.ts';
import type { RunStory } from '../contract/runStory.ts';
import type { SandboxThreadFactory, SandboxFailure } from './sandboxThread.ts';

/** A message channel to a simulation worker that runs in the sandbox for user code. */
export interface SandboxChannel extends EngineChannel {
  /** Cancels all pending requests of this kind. */
  cancel(op: EngineRequest['op']): void;
}

/**
 * Starts a simulation engine in the sandboxed worker for user code, and returns a channel to it.
 *
 * If the worker dies, `onDeath` is called first, with the oldest pending operation or null. All pending and later calls are then
 * refused with the reason. Operations in `disabledOps` are refused at once, because the user code got stuck in one of them
 * before.
 */
export function openSandboxChannel(
  start: SandboxThreadFactory,
  onDeath: (death: SandboxFailure, op: EngineRequest['op'] | null) => void,
  disabledOps: ReadonlySet<EngineRequest['op']> = new Set(),
): SandboxChannel {
  const pending = new Map<number, EngineRequest>();
  let listener: (answer: EngineReply) => void = () => undefined;
  let refused: EngineRefusalReason | null = null;
  const die = (death: SandboxFailure): void => {
    const reason: EngineRefusalReason =
      death.is === 'stuck' ? { kind: 'codeStuck' } : { kind: 'sandboxFailed', error: firstLine(death.error) };
    refused = reason;
    thread.terminate();
    const [oldestRequest] = pending.values();
    onDeath(death, oldestRequest?.op ?? null);
    for (const call of pending.keys()) listener({ call, refused: reason });
    pending.clear();
  };
  const onReply = (answer: EngineReply): void => {
    if (!('call' in answer)) return listener(answer);
    const request = pending.get(answer.call);
    if (request === undefined) return undefined;
    if ('failed' in answer) return die({ is: 'failed', error: `${answer.failed}` });
    listener('update' in answer ? { call: answer.call, update: sanitizeUpdate(answer.update, request) } : answer);
    if (!('progress' in answer)) pending.delete(answer.call);
    return undefined;
  };
  const thread = start('engine', {
    onMessage: (message) => onReply(message as EngineReply),
    onDeath: die,
    isReplyPending: () => pending.size > 0,
  });
  return {
    send: (message) => {
      if ('call' in message) {
        const reason = refused ?? (disabledOps.has(message.request.op) ? { kind: 'codeStuck' } : null);
        if (reason !== null) return listener({ call: message.call, refused: reason });
        pending.set(message.call, message.request);
      }
      // Answer pings locally, because the sandbox thread has its own watchdog.
      return 'ping' in message ? listener({ alive: true }) : thread.send(message);
    },
    cancel: (op) => {
      for (const [call, request] of pending) if (request.op === op) thread.send({ cancel: call });
    },
    onReply: (newListener) => {
      listener = newListener;
    },
    onDeath: () => undefined,
    close: () => thread.terminate(),
  };
}

function firstLine(text: string): string {
  return text.split('\n', 1)[0] ?? '';
}

/** The kinds of notice that a sandboxed engine may send. All others may only come from the page itself. */
const allowedNoticeKinds: readonly UserNoticeContent['kind'][] = ['opened', 'mismatch', 'stepFailed', 'stepBroke', 'playsDifferently'];

/**
 * Strips from a sandboxed engine's update whatever it has no right to say. An update may describe what happens in the run. It may
 * not switch to another run, which would add an entry to the browser's history, or claim to be a lesson or homework, for which
 * the page records progress.
 */
function sanitizeUpdate(
  { setup, story, title, remarks, isSameRun: _same, ...update }: EncodedUpdate,
  request: EngineRequest,
): EncodedUpdate {
  const rest = { ...update, ...(remarks && { remarks: remarks.filter(({ fact }) => allowedNoticeKinds.includes(fact.kind)) }) };
  const opened = (run: { setup?: EncodedUpdate['setup']; title?: string | null | undefined; story?: RunStory | null }): EncodedUpdate => ({
    ...rest,
    ...(run.setup && { setup: run.setup }),
    ...(run.story && { story: run.story }),
    title: typeof run.title === 'string' ? run.title : null,
  });
  if (request.op === 'open') return opened(request);
  if (request.op === 'twin') return opened({ setup: request.setup, title: request.run.title });
  if (request.op === 'reopen') return opened(request.run);
  if (request.op === 'remake') return opened({ ...request.run, setup: request.setup });
  if (request.op !== 'scenario') return rest;
  if (story === undefined) return opened({ setup, title });
  const { lesson: _lesson, task: _task, ...plainStory } = story;
  return opened({ setup, title, story: { ...plainStory, document: request.text } });
}
