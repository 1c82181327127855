/** Lets the helpers that deliver animation frames wait for the engine's worker, so that a frame does the same on every machine. */
import type { EngineReply, NumberedEngineRequest } from '../../src/session/contract/engineProtocol.ts';

/**
 * Calls `onCall` for each request to an engine worker, with a promise for its final reply. It also removes the real-time budget of
 * playback at a limited speed, which a busy machine would use up early. Runs in the page, and returns a function that undoes both.
 */
export function watchEngineCalls(onCall: (op: string, answered: Promise<void>) => void): () => void {
  const post = Reflect.get(Worker.prototype, 'postMessage') as (...all: unknown[]) => void;
  const terminate = Reflect.get(Worker.prototype, 'terminate');

  function finalReply(worker: Worker, call: number): Promise<void> {
    return new Promise((resolve) => {
      const listening = new AbortController();
      const { signal } = listening;
      const onReply = ({ data }: MessageEvent<EngineReply>): void => {
        if ('call' in data && data.call === call && !('progress' in data)) listening.abort();
      };
      signal.addEventListener('abort', () => resolve());
      worker.addEventListener('message', onReply, { signal });
      worker.addEventListener('terminated', () => listening.abort(), { signal });
    });
  }

  Worker.prototype.postMessage = function (message: Partial<NumberedEngineRequest>, ...rest: unknown[]) {
    const { call, request } = message;
    if (request?.op === 'advance' && request.until !== Infinity) Object.assign(request, { budgetMs: Infinity });
    if (call !== undefined && request !== undefined) onCall(request.op, finalReply(this, call));
    post.call(this, message, ...rest);
  };
  Worker.prototype.terminate = function () {
    terminate.call(this);
    this.dispatchEvent(new Event('terminated'));
  };
  return () => void Object.assign(Worker.prototype, { postMessage: post, terminate });
}
