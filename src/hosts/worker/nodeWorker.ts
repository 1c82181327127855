/**
 * Entry point of the Web Worker that runs one node. The first message hands over a `MessagePort`; the worker then answers each
 * request that arrives on that port.
 */
import { createNodeWorkerHandler } from './nodeProcess.ts';
import type { MessagePortHandover, NodeWorkerRequest } from './protocol.ts';

function serveRequests(): void {
  // Report unhandled rejections as errors, so that they reach the `onerror` handler of the thread that started this worker.
  self.addEventListener('unhandledrejection', (event) => {
    event.preventDefault();
    reportError(event.reason);
  });

  self.addEventListener(
    'message',
    ({ data }: MessageEvent<MessagePortHandover>) => {
      const { port } = data;
      const handleRequest = createNodeWorkerHandler();
      port.onmessage = (event: MessageEvent<NodeWorkerRequest>) => {
        port.postMessage(handleRequest(event.data));
      };
    },
    { once: true },
  );
}

// In the built site, the engine's worker imports the Raft core from this script (tools/chunks.mjs). `WorkerHost` sets the name.
if (self.name.startsWith('node ')) serveRequests();
