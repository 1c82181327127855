// A WebDriver BiDi server that announces its address in the same way as Firefox, so that Playwright connects to it.

import { WebSocketServer } from 'ws';

/**
 * @typedef {{ readonly id: number, readonly method: string, readonly params: any }} Command
 * @typedef {object} Client
 * @property {(message: object) => void} tell
 * @property {(hear: (command: Command) => Promise<void>) => void} onCommand
 */

/**
 * Listens on a free local port, and exits the process when the client disconnects.
 * @param {(client: Client) => void} welcome called for each new connection
 */
export function startBidiServer(welcome) {
  const server = new WebSocketServer({ host: '127.0.0.1', port: 0 });
  server.on('listening', () => {
    const address = server.address();
    if (address === null || typeof address === 'string') throw new Error('There is no free port.');
    // Playwright waits for this line.
    process.stderr.write(`WebDriver BiDi listening on ws://127.0.0.1:${address.port}\n`);
  });
  server.on('connection', (socket) => {
    socket.on('close', () => process.exit());
    welcome({
      tell: (message) => socket.send(JSON.stringify(message)),
      onCommand: (hear) => socket.on('message', (/** @type {Buffer} */ data) => void hear(JSON.parse(withoutPollSnapshots(String(data))))),
    });
  });
}

/**
 * Playwright's script in the page describes the accessibility tree whenever an assertion is polled and doesn't hold yet, which is
 * slow in these browsers. Only the report of a failure uses that description, and Playwright takes another when a test has failed.
 * @param {string} command
 */
function withoutPollSnapshots(command) {
  return command.replace('ariaSnapshotForExpectFailure(element, options) {', '$& return;');
}

/**
 * The source of a preload script that makes Playwright fill fields by inserting text. Playwright's own method sets the field's
 * value, which React doesn't recognise as user input.
 */
export const insertTextScript = `() => {
  const type = (text) => {
    if (document.activeElement instanceof HTMLIFrameElement) return document.activeElement;
    document.execCommand('insertText', false, text);
  };
  Object.defineProperty(window, '__pw_bidiInsertText', { get: () => type, set: () => undefined });
}`;
