/**
 * A worker that echoes every message on its port. Its round-trip rate is the baseline for the benchmark that runs each node in
 * its own worker.
 */
self.addEventListener(
  'message',
  ({ data }: MessageEvent<{ port: MessagePort }>) => {
    const { port } = data;
    port.onmessage = (event: MessageEvent<unknown>) => {
      port.postMessage(event.data);
    };
  },
  { once: true },
);
