import { afterEach, expect, it } from 'vitest';
import { SameThreadHost } from '../../hosts/inline/sameThreadHost.ts';
import { Engine } from './engine.ts';
import { createEngineRequestHandler } from './requestHandler.ts';

// oxlint-disable-next-line typescript/unbound-method -- only saved and restored
const usual = Error.prepareStackTrace;
afterEach(() => {
  Error.prepareStackTrace = usual;
});

it('a failure reply includes the error message even if the stack omits it, as in Firefox and Safari', async () => {
  Error.prepareStackTrace = () => 'seek@engine.js:1:20\n@engine.js:3:4';
  const engine = new Engine(
    () => new SameThreadHost(),
    () => 0,
    async () => undefined,
  );
  engine.seekTime = () => Promise.reject(new Error('no such moment'));
  const answer = createEngineRequestHandler(
    engine,
    () => undefined,
    () => Promise.reject(new Error('nobody asks for words')),
  );
  expect(await answer({ call: 1, request: { op: 'seekTime', time: 1 } })).toEqual({
    call: 1,
    failed: 'Error: no such moment\nseek@engine.js:1:20\n@engine.js:3:4',
  });
});
