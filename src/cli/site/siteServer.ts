// A small web server for the built site, on Node's own `http`: no page of another kind comes from it.

import { spawn } from 'node:child_process';
import { createReadStream, readdirSync, readFileSync, statSync } from 'node:fs';
import { createServer, type IncomingMessage, type RequestListener, type ServerResponse } from 'node:http';
import { createServer as createProbe } from 'node:net';
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import compression from '@polka/compression';
import sirv from 'sirv';
import { isLoopbackHost } from '../../base/loopback.ts';
import { catchingErrors } from './requestErrors.ts';

export interface SiteServer {
  readonly port: number;
  close(): void;
}

export interface SiteAddress {
  /** 0 takes any free one. */
  readonly port: number;
  readonly host: string;
}

/** Pages say what they may load in a meta element, which comes too late for some of it. */
const POLICY = /<meta http-equiv="Content-Security-Policy" content="([^"]*)"/;
const NO_CONNECTION = /(?<=connect-src )(?:&#39;|')none(?:&#39;|')/;

interface HtmlPage {
  readonly body: string;
  readonly policy: string | null;
}

/**
 * Serves the folder of a built site, and files that its page is to open.
 * @throws Error when nobody may listen there
 */
export function serveSite(
  folder: string,
  { port, host }: SiteAddress,
  handed: readonly ServedFile[] | WatchedFile = [],
): Promise<SiteServer> {
  let pages = htmlPages(folder, null);
  const compressed = compression({ brotli: true, level: 5 });
  const files = sirv(folder, {
    // Looks whether a file is still there: a build that is served may be cleared away, and the server would end with it.
    dev: true,
    etag: true,
    setHeaders: (response, path) =>
      response.setHeader('Cache-Control', path.startsWith('/assets/') ? 'public, max-age=31536000, immutable' : 'no-cache'),
    onNoMatch: (_request, response) => answer(response, 404, 'There is nothing at this address.'),
  });
  const route: RequestListener = (request, response) => {
    response.setHeader('X-Content-Type-Options', 'nosniff');
    if (request.method !== 'GET' && request.method !== 'HEAD') return answer(response, 405, 'This server only gives out files.');
    const path = pathOf(request);
    if (path === null) return answer(response, 400, 'This address has a % that encodes no character.');
    // HTTP lets a server answer any range with the whole file. The page asks for none, and sirv misreads several kinds.
    delete request.headers.range;
    if (handed instanceof WatchedFile) {
      if (path === WATCHED_PATH) return handed.serve(request, response);
    } else if (serveHanded(path, request, response, handed, host)) return;
    // Notes of the bundler, if anything.
    if (/[\\/]\./.test(path)) return answer(response, 404, 'There is nothing at this address.');
    compressed(request, response, () => {
      const page = pages.get(path);
      if (page === undefined) files(request, response);
      else sendPage(response, page);
    });
  };
  const server = createServer(catchingErrors(route));
  return new Promise((resolve, reject) => {
    // After the server has begun to listen, an error is that of one connection, which couldn't be accepted.
    server.on('error', reject);
    server.listen({ port, host }, () => {
      const address = server.address();
      const taken = typeof address === 'object' && address !== null ? address.port : port;
      // A page without files to fetch reaches no address at all, and one that follows a file reaches only that.
      if (handed instanceof WatchedFile) {
        pages = htmlPages(folder, ['localhost', '127.0.0.1'].map((name) => `http://${name}:${taken}${WATCHED_PATH}`).join(' '));
      } else if (handed.length > 0) pages = htmlPages(folder, "'self'");
      resolve({ port: taken, close: () => void server.close() });
    });
  });
}

function htmlPages(folder: string, reaches: string | null): ReadonlyMap<string, HtmlPage> {
  const pages = new Map<string, HtmlPage>();
  for (const name of readdirSync(folder).filter((each) => each.endsWith('.html'))) {
    const text = readFileSync(join(folder, name), 'utf8');
    const body = reaches === null ? text : text.replace(NO_CONNECTION, reaches);
    const page = { body, policy: POLICY.exec(body)?.[1]?.replaceAll('&#39;', "'") ?? null };
    pages.set(`/${name}`, page);
    if (name === 'index.html') pages.set('/', page);
  }
  return pages;
}

function sendPage(response: ServerResponse, { body, policy }: HtmlPage): void {
  response.setHeader('Cache-Control', 'no-cache');
  if (policy !== null) response.setHeader('Content-Security-Policy', policy);
  answer(response, 200, body, 'text/html');
}

export function answer(response: ServerResponse, status: number, text: string, type = 'text/plain'): void {
  response.writeHead(status, { 'Content-Type': `${type}; charset=utf-8` });
  response.end(response.req.method === 'HEAD' ? undefined : text);
}

/** Without the query, and decoded as sirv decodes it; null: the percent-encoding is malformed. */
function pathOf({ url = '/' }: IncomingMessage): string | null {
  try {
    return decodeURI(url.replace(/[?#].*$/s, ''));
  } catch {
    return null;
  }
}

// Files that were named on the command line, as the page fetches them: it has no other way to a disk.

export interface ServedFile {
  readonly name: string;
  /** Where it lies, or what another program has sent. It is read when the page asks, so a reload has the newest. */
  readonly source: { readonly path: string } | { readonly bytes: Uint8Array };
}

/** A stranger's page may have its own name lead here, and would read the files as if they were its own. */
function isForThisMachine({ headers }: IncomingMessage): boolean {
  return isLoopbackHost((headers.host ?? '').replace(/:\d+$/, ''));
}

const WATCHED_PATH = '/handed/watched';

/** A file that the page follows: every open page is sent its text, and sent it again when it changes. */
export class WatchedFile {
  readonly #name: string;
  readonly #pages = new Set<ServerResponse>();
  #event = '';

  constructor(name: string) {
    this.#name = name;
  }

  tell(text: string): void {
    this.#event = `data: ${JSON.stringify({ name: this.#name, text })}\n\n`;
    for (const page of this.#pages) page.write(this.#event);
  }

  serve(request: IncomingMessage, response: ServerResponse): void {
    if (!isForThisMachine(request)) return answer(response, 403, 'This file is for this machine only.');
    response.writeHead(200, { 'Content-Type': 'text/event-stream', 'Cache-Control': 'no-store' });
    if (request.method === 'HEAD') return void response.end();
    response.write(`retry: 1000\n\n${this.#event}`);
    this.#pages.add(response);
    response.once('close', () => this.#pages.delete(response));
  }
}

/** Answers if the path is one of these; false: it is something else. */
function serveHanded(
  path: string,
  request: IncomingMessage,
  response: ServerResponse,
  files: readonly ServedFile[],
  host: string,
): boolean {
  const match = /^\/handed\/(\d*)$/.exec(path);
  if (match === null || files.length === 0) return false;
  response.setHeader('Cache-Control', 'no-store');
  if (isLoopbackHost(host) && !isForThisMachine(request)) {
    response.writeHead(403).end();
    return true;
  }
  if (match[1] === '') {
    response.writeHead(200, { 'Content-Type': 'application/json' }).end(JSON.stringify(files.map(({ name }) => name)));
    return true;
  }
  const file = files[Number(match[1])];
  if (file === undefined) response.writeHead(404).end();
  else send(response, file);
  return true;
}

function send(response: ServerResponse, { source }: ServedFile): void {
  const head = { 'Content-Type': 'application/octet-stream' };
  if ('bytes' in source) {
    response.writeHead(200, head).end(source.bytes);
    return;
  }
  const stat = statSync(source.path);
  const { size } = stat;
  if (!stat.isFile()) return answer(response, 404, 'This is no longer a file.');
  if (size === 0 || response.req.method === 'HEAD') return void response.writeHead(200, { ...head, 'Content-Length': size }).end();
  // A log that grows while it is read ends where it ended when it was asked for.
  const stream = createReadStream(source.path, { end: size - 1 });
  stream.once('open', () => response.writeHead(200, { ...head, 'Content-Length': size }));
  // One that is truncated meanwhile would leave the page waiting for the rest.
  stream.once('end', () => stream.bytesRead < size && response.destroy());
  stream.pipe(response);
}

// Where a server can be reached, as somebody would type it.

const FIRST_PORT = 4173;
const PORTS_TRIED = 100;

/** The addresses for this machine's own browser, and for those of others. */
export function addressesOf(host: string, port: number): { readonly here: string; readonly others: readonly string[] } {
  const address = (name: string): string => `http://${name.includes(':') ? `[${name}]` : name}:${port}/`;
  if (host === '0.0.0.0' || host === '::') {
    const reached = Object.values(networkInterfaces()).flatMap((all) => all ?? []);
    const others = reached.filter(({ internal, family }) => !internal && family === 'IPv4').map((each) => address(each.address));
    return { here: address('localhost'), others };
  }
  return { here: address(host === '127.0.0.1' ? 'localhost' : host), others: [] };
}

/** The usual port, or the next one that is free; null: none of a hundred is. */
export async function freePort(host: string): Promise<number | null> {
  for (let port = FIRST_PORT; port < FIRST_PORT + PORTS_TRIED; port += 1) {
    if (await portIsFree(port, host)) return port;
  }
  return null;
}

/** `localhost` may mean either family of addresses, so a stranger must listen on neither. */
export async function portIsFree(port: number, host: string): Promise<boolean> {
  return (await nobodyListens(port, host)) && (await nobodyListens(port, '::1'));
}

function nobodyListens(port: number, host: string): Promise<boolean> {
  return new Promise((resolve) => {
    const probe = createProbe();
    // A machine without that kind of address can't have it taken.
    probe.once('error', (error) => resolve('code' in error && error.code !== 'EADDRINUSE' && error.code !== 'EACCES'));
    probe.listen({ port, host, exclusive: true }, () => probe.close(() => resolve(true)));
  });
}

// Opening the user's own browser.

const openers: Partial<Record<NodeJS.Platform, readonly [string, ...string[]]>> = {
  darwin: ['open'],
  // Not `cmd /c start`: cmd would interpret the & and % of an address, and takes only 8,191 characters, fewer than a link may have.
  win32: ['rundll32', 'url.dll,FileProtocolHandler'],
};

/** The program that opens an address, and its arguments. No shell reads them. */
export function browserCommand(address: string, platform: NodeJS.Platform): readonly [string, ...string[]] {
  return [...(openers[platform] ?? ['xdg-open']), address];
}

/** Does what it can: where there is no browser, the address stands on the terminal. */
export function openBrowser(address: string): void {
  const onLinux =
    process.env.DISPLAY !== undefined || process.env.WAYLAND_DISPLAY !== undefined || process.env.WSL_DISTRO_NAME !== undefined;
  const [command, ...args] = browserCommand(address, process.platform);
  if (openers[process.platform] === undefined && !onLinux) return;
  const child = spawn(command, args, { stdio: 'ignore', detached: true });
  child.on('error', () => undefined);
  child.unref();
}
