/**
 * Runs a three-member cluster of the locally installed etcd on the loopback interface. Peer traffic goes through proxies, which can hold
 * it back to simulate a partition.
 */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';

export const isEtcdInstalled = (): boolean => spawnSync('etcd', ['--version']).status === 0;

export interface EtcdMember {
  readonly name: string;
  readonly peerPort: number;
  readonly clientPort: number;
  readonly proxy: Server;
  readonly proxyPort: number;
  process: ChildProcess | null;
}

interface EtcdStatus {
  readonly id: string;
  readonly leader: string;
  readonly term: number;
}

const HOST = '127.0.0.1';
const POLL_MS = 50;
const url = (port: number): string => `http://${HOST}:${port}`;

export class EtcdCluster {
  readonly members: EtcdMember[] = [];
  readonly #folder = mkdtempSync(join(tmpdir(), 'real-etcd-'));
  readonly #sockets = new Set<Socket>();
  readonly #flags: readonly string[];
  readonly #signal: AbortSignal;
  /** The isolated members, each with its id in hexadecimal. */
  readonly #isolated = new Map<EtcdMember, string>();
  /** For each connection that a partition has interrupted: delivers what was held back, if the partition is over. */
  readonly #interrupted = new Set<() => void>();

  /** @param signal aborts all waiting and all requests */
  constructor(flags: readonly string[], signal: AbortSignal) {
    this.#flags = flags;
    this.#signal = signal;
  }

  /** Starts the members, and returns whether all three came up. This can fail if another program takes a port before etcd binds it. */
  async start(): Promise<boolean> {
    const held: Server[] = [];
    for (const name of ['n1', 'n2', 'n3']) {
      const [peer, client, proxy] = [await listenOnFreePort(), await listenOnFreePort(), await listenOnFreePort()];
      held.push(peer, client);
      const member = { name, peerPort: portOf(peer), clientPort: portOf(client), proxy, proxyPort: portOf(proxy), process: null };
      proxy.on('connection', (socket) => this.#forward(socket, member));
      this.members.push(member);
    }
    await Promise.all(held.map(async (server) => once(server.close(), 'close')));
    for (const member of this.members) this.#spawn(member);
    const hasFailed = (): boolean => this.members.some(({ process }) => process?.exitCode !== null);
    await this.pollUntil(() => hasFailed() || this.members.every((member) => this.log(member).includes('published ')));
    return !hasFailed();
  }

  #spawn(member: EtcdMember): void {
    const output = openSync(this.logPath(member), 'a');
    const options = {
      name: member.name,
      'data-dir': member.name,
      'initial-cluster': this.members.map(({ name, proxyPort }) => `${name}=${url(proxyPort)}`).join(','),
      'listen-peer-urls': url(member.peerPort),
      'initial-advertise-peer-urls': url(member.proxyPort),
      'listen-client-urls': url(member.clientPort),
      'advertise-client-urls': url(member.clientPort),
    };
    const args = [...Object.entries(options).map(([option, value]) => `--${option}=${value}`), ...this.#flags];
    member.process = spawn('etcd', args, { cwd: this.#folder, stdio: ['ignore', output, output] });
    // Close the proxy too, because a real machine refuses connections once the process has exited.
    member.process.on('exit', () => member.proxy.close());
    closeSync(output);
  }

  /** Restarts a stopped member with the same data and ports. */
  async restart(member: EtcdMember): Promise<void> {
    await once(member.proxy.listen(member.proxyPort, HOST), 'listening');
    this.#spawn(member);
  }

  /**
   * Forwards one peer connection. Like a real partition, isolation silences it without closing it. Unless either end has given up,
   * its bytes arrive afterwards, as TCP would retransmit them. etcd 3.5 depends on that, because it doesn't replace a silent connection.
   * The sender is identified by the `X-Server-From` header of etcd's Raft requests.
   */
  #forward(inbound: Socket, to: EtcdMember): void {
    const outbound = connect(to.peerPort, HOST);
    let sender: string | undefined;
    let held: (() => unknown)[] = [];
    const deliver = (): void => {
      if ([...this.#isolated].some(([member, hex]) => member === to || hex === sender)) return void this.#interrupted.add(deliver);
      this.#interrupted.delete(deliver);
      for (const send of held.splice(0)) send();
    };
    inbound.on('data', (bytes) => (sender ??= /X-Server-From: (\w+)/i.exec(bytes.toString('latin1'))?.[1]));
    const join = (from: Socket, onto: Socket): void => {
      this.#sockets.add(from.setNoDelay());
      from.on('data', (bytes) => {
        held.push(() => onto.write(bytes));
        deliver();
      });
      from.on('error', () => from.destroy());
      from.on('close', () => {
        held = [() => onto.end()];
        deliver();
      });
    };
    join(inbound, outbound);
    join(outbound, inbound);
  }

  isolate(member: EtcdMember, id: string): void {
    this.#isolated.set(member, BigInt(id).toString(16));
  }

  reconnect(member: EtcdMember): void {
    this.#isolated.delete(member);
    for (const deliver of this.#interrupted) deliver();
  }

  logPath({ name }: EtcdMember): string {
    return join(this.#folder, `${name}.log`);
  }

  /** Returns the member's log so far, without an incomplete last line. */
  log(member: EtcdMember): string {
    const text = readFileSync(this.logPath(member), 'utf8');
    return text.slice(0, text.lastIndexOf('\n') + 1);
  }

  /** Polls until the callback returns something other than false or null, and returns that value. */
  async pollUntil<T>(poll: () => T | false | null | Promise<T | false | null>): Promise<T> {
    for (;;) {
      const answer = await poll();
      if (answer !== false && answer !== null) return answer;
      await wait(POLL_MS, undefined, { signal: this.#signal });
    }
  }

  /** Sends a request to the member's JSON API. Returns null on an error or a timeout. */
  async request({ clientPort }: EtcdMember, path: string, body: object): Promise<Record<string, unknown> | null> {
    try {
      const signal = AbortSignal.any([this.#signal, AbortSignal.timeout(10_000)]);
      const answer = await fetch(`${url(clientPort)}/v3/${path}`, { method: 'POST', body: JSON.stringify(body), signal });
      const fields = (await answer.json()) as Record<string, unknown>;
      return answer.ok ? fields : null;
    } catch {
      return null;
    }
  }

  async status(member: EtcdMember): Promise<EtcdStatus> {
    const { header, leader, raftTerm } = await this.pollUntil(async () => this.request(member, 'maintenance/status', {}));
    return { id: (header as { member_id: string }).member_id, leader: String(leader), term: Number(raftTerm) };
  }

  /** Waits until all members in `among` agree that one of them is the leader, and returns its status. */
  async leader(among: readonly EtcdMember[] = this.members): Promise<EtcdStatus & { readonly member: EtcdMember }> {
    return this.pollUntil(async () => {
      const all = await Promise.all(among.map(async (member) => ({ ...(await this.status(member)), member })));
      return all.find(({ id, term }) => all.every((other) => other.leader === id && other.term === term)) ?? null;
    });
  }

  async kill({ process }: EtcdMember, signal: 'SIGKILL' | 'SIGTERM'): Promise<void> {
    if (process === null || process.exitCode !== null || process.signalCode !== null) return;
    const ended = once(process, 'exit');
    process.kill(signal);
    await ended;
  }

  async close(): Promise<void> {
    await Promise.all(this.members.map(async (member) => this.kill(member, 'SIGKILL')));
    for (const socket of this.#sockets) socket.destroy();
    rmSync(this.#folder, { recursive: true, force: true });
  }
}

async function listenOnFreePort(): Promise<Server> {
  const server = createServer().listen(0, HOST);
  await once(server, 'listening');
  return server;
}

function portOf(server: Server): number {
  return (server.address() as AddressInfo).port;
}
