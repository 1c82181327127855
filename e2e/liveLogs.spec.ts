import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { EtcdCluster, type EtcdMember } from '../src/cli/bench/etcdCluster.ts';
import { requireInstalledProgram } from '../src/testing/installed.ts';
import { accessibilityViolations } from './support/axe.ts';
import { expect, type Page, test } from './support/test.ts';

// The command serves the page at a port of its own.
test.use({ fresh: true });

const pathOf = (path: string): string => fileURLToPath(new URL(`../${path}`, import.meta.url));
const cleanups: (() => unknown)[] = [];
test.afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

function startCommand(port: string, ...args: string[]): ChildProcessWithoutNullStreams {
  const command = spawn(process.execPath, [pathOf('tools/cli.mjs'), '--no-open', '--host', '127.0.0.1', '--port', port, ...args]);
  cleanups.push(() => command.kill());
  return command;
}

/** Starts `raft-playground`, and opens its page. */
async function serve(page: Page, ...args: string[]): Promise<ChildProcessWithoutNullStreams> {
  const command = startCommand('0', ...args);
  let output = '';
  const address = await new Promise<string>((resolve, reject) => {
    command.stderr.on('data', (text) => (output += text));
    command.stdout.on('data', (text) => {
      const found = /Playground: (\S+)\n/.exec((output += text))?.[1];
      if (found !== undefined) resolve(found);
    });
    command.on('exit', () => reject(new Error(output)));
  });
  await page.goto(address);
  return command;
}

function partsOf(page: Page) {
  return {
    status: page.getByRole('region', { name: 'Followed input' }),
    answer: page.getByRole('region', { name: 'Why the leader changed' }),
    backToNow: page.getByRole('button', { name: 'Back to now' }),
    node: (name: string) =>
      page.getByRole('group', { name: 'The nodes at the selected line' }).getByRole('img', { name: new RegExp(`^${name}`) }),
  };
}

/** Returns what `tail` prints of a cluster before or after its leader n2 is killed. */
function tailOutput(part: 'before' | 'after', time = '23:09:05'): string {
  const parts = ['n1.log', 'n2.log', 'n3.log'].map((name) => {
    const lines = readFileSync(pathOf(`src/importers/samples/etcd-faults/killed/${name}`), 'utf8').split(/(?<=\n)/);
    const isBefore = (line: string): boolean => (/T([\d:]+)/.exec(line)?.[1] ?? '') < time;
    return `==> ${name} <==\n${lines.filter((line) => isBefore(line) === (part === 'before')).join('')}`;
  });
  return (part === 'after' ? '\n' : '') + parts.join('\n');
}

function routineLines(count: number): string {
  const line = (i: number): string =>
    `{"level":"debug","ts":"${new Date(Date.UTC(2026, 11, 25, 23, 9, 15, i)).toJSON()}","msg":"request stats"}\n`;
  return Array.from({ length: count }, (_, i) => line(i)).join('');
}

test('piped logs update live, but keep the position of a user who has stepped back', async ({ page }) => {
  const { answer, backToNow, node } = partsOf(page);
  const { stdin } = await serve(page, '-');
  await expect(page.getByRole('heading', { name: 'Waiting for a line about Raft.' })).toBeVisible();
  stdin.write(tailOutput('before'));
  await expect(node('n2, leader, term 2')).toBeVisible();
  await expect(backToNow).toBeHidden();
  await page.keyboard.press('ArrowLeft');
  await expect(backToNow).toBeVisible();
  stdin.end(tailOutput('after'));
  await expect(page.getByRole('banner')).toContainText('Ended');
  expect(await page.getByTitle('3 log files of etcd Raft').evaluate((title) => title.scrollWidth - title.clientWidth)).toBe(0);
  await expect(answer).toContainText('n2’s process ended.');
  await expect(node('n3, follower, term 2')).toBeVisible();
  await backToNow.click();
  await expect(node('n3, leader, term 3')).toBeVisible();
  await expect(node('n2.*down')).toBeVisible();
});

test.describe('followed logs', { tag: '@full' }, () => {
  test('are summarised, survive a reload, and stay when the command stops', async ({ page }) => {
    const { status, answer, backToNow } = partsOf(page);
    const command = await serve(page, '--follow', '-');
    command.stdin.write(tailOutput('before') + tailOutput('after'));
    await expect(status).toContainText('98 lines');
    await answer.getByRole('button', { name: 'n2 → n3' }).click();
    command.stdin.write(routineLines(25_000));
    await expect(status).toContainText(/25,098 lines.*Quiet stretches are summarised.*Newer lines appear/);
    expect(await accessibilityViolations(page)).toEqual([]);
    await backToNow.click();
    await expect(page.getByText(/No violation in what was read|Partly read/)).toBeVisible();
    await page.reload();
    await expect(status).toContainText('25,098 lines');
    command.kill();
    await expect(page.getByRole('banner')).toContainText('Not connected');
    await expect(answer).toContainText('n2’s process ended.');
  });

  test('come from the next command on the port, also after the first one’s input has ended', async ({ page }) => {
    const first = await serve(page, '-');
    first.stdin.end(tailOutput('before'));
    await expect(page.getByRole('banner')).toContainText('Ended');
    first.kill();
    await once(first, 'exit');
    await expect(page.getByRole('banner')).toContainText('Not connected');
    startCommand(new URL(page.url()).port, '-').stdin.write(tailOutput('before') + tailOutput('after'));
    await expect(page.getByRole('banner')).toContainText('Live');
    await expect(partsOf(page).node('n3, leader, term 3')).toBeVisible();
  });

  test('name no leader while the old one is down and no election has begun', async ({ page }) => {
    const { stdin } = await serve(page, '-');
    stdin.write(tailOutput('before', '23:09:08'));
    await expect(partsOf(page).node('n2.*down')).toBeVisible();
    await expect(page.getByRole('definition').nth(1)).toHaveText('none known');
  });

  test('open as a file if the pipe turns out to hold a scenario', async ({ page }) => {
    const { status } = partsOf(page);
    const { stdin } = await serve(page, '-');
    await expect(page.getByRole('banner')).toContainText('Live');
    const scenario = readFileSync(pathOf('src/scenarios/zoo/02-forgets-its-vote.json'), 'utf8');
    stdin.end(scenario);
    await expect(page.getByRole('banner')).toContainText((JSON.parse(scenario) as { name: string }).name);
    await expect(status).toBeHidden();
  });

  test('of a real etcd show a killed leader, a frozen node, and their return', async ({ page }) => {
    test.slow();
    requireInstalledProgram('etcd');
    const { answer, node } = partsOf(page);
    const eventually = expect.configure({ timeout: 60_000 });
    const command = await serve(page, '-');
    const cluster = await startEtcd();
    const tail = spawn('tail', ['-n', '+1', '-F', ...cluster.members.map((member) => cluster.logPath(member))]);
    cleanups.push(
      () => tail.stdout.unpipe(),
      () => tail.kill(),
    );
    tail.stdout.pipe(command.stdin);
    /** Waits until the page shows the leader that the nodes themselves name. A busy machine may cause further elections. */
    const shownLeader = (among = cluster.members) =>
      cluster.pollUntil(async () => {
        const { member, term } = await cluster.leader(among);
        return (await node(`${member.name}, leader, term ${term}`).isVisible()) && member;
      });

    const killed = await shownLeader();
    await cluster.kill(killed, 'SIGKILL');
    const survivors = cluster.members.filter((member) => member !== killed);
    await shownLeader(survivors);
    await eventually(node(`${killed.name}.*down`)).toBeVisible();
    await eventually(answer).toContainText(`${killed.name}’s process ended`);

    const [successor, frozen] = await freezeFollower(cluster, survivors);
    await eventually(node(`${successor.name}, pre-?candidate`)).toBeVisible();
    await eventually(node(`${frozen.name}.*(frozen|not answering)`)).toBeVisible();
    const outage = (await answer.getByRole('button', { name: '→' }).count()) - 1;

    frozen.process?.kill('SIGCONT');
    await shownLeader(survivors);
    await cluster.restart(killed);
    await shownLeader();
    await eventually(node('.*(down|frozen|not answering)')).toHaveCount(0);
    await answer.getByRole('button', { name: '→' }).nth(outage).click();
    await eventually(answer).toContainText(new RegExp(`${killed.name} (was|had been) (probably )?down`));
    await eventually(answer).toContainText(new RegExp(`${frozen.name} (was|had been) (probably )?frozen`));
    await expect(page.getByRole('banner')).not.toContainText('violated');
  });
});

/**
 * Freezes the follower of two members, until the leader has stepped down and timed out three times. That takes at least three election
 * timeouts on any machine, in which a running follower would have timed out too. Starts again if an election came in between.
 */
async function freezeFollower(cluster: EtcdCluster, pair: readonly EtcdMember[]): Promise<[leader: EtcdMember, frozen: EtcdMember]> {
  const { member: leader, term } = await cluster.leader(pair);
  const follower = pair.find((member) => member !== leader) ?? leader;
  const sinceElection = (member: EtcdMember): string =>
    cluster.log(member).split(new RegExp(`(?:elected|changed) leader [\\w ]+ at term ${term}"`))[1] ?? '';
  follower.process?.kill('SIGSTOP');
  const before = cluster.log(leader).length;
  await cluster.pollUntil(() => cluster.log(leader).slice(before).split('became pre-candidate').length > 3);
  if (cluster.log(leader).slice(before).includes('quorum is not active') && !/ became \S+ at term/.test(sinceElection(follower)))
    return [leader, follower];
  follower.process?.kill('SIGCONT');
  return freezeFollower(cluster, pair);
}

/** Starts a cluster, and another if some program took one of its ports. */
async function startEtcd(): Promise<EtcdCluster> {
  const stop = new AbortController();
  const cluster = new EtcdCluster(['--logger=zap', '--pre-vote', '--unsafe-no-fsync', '--election-timeout=2000'], stop.signal);
  cleanups.push(
    () => cluster.close(),
    () => stop.abort(),
  );
  return (await cluster.start()) ? cluster : startEtcd();
}
