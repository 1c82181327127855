import { describe, expect, it } from 'vitest';
import { createHash } from 'node:crypto';
import { WHOLE_RAFT } from '../../userCode/sources/wholeRaft.ts';
import { formatScenarioJson } from '../../scenarios/export/export.ts';
import { setupToScenarioFields } from '../../scenarios/export/writeRun.ts';
import { decodeScenario } from '../../scenarios/decode/decode.ts';
import { onlyInFullTier, chooseByTestTier } from '../../testing/sweep.ts';
import type { ClusterUserCode } from '../../trace/run.ts';
import type { ComparisonSetupChange } from '../contract/comparison.ts';
import type { RunLinkContents } from './linkContents.ts';
import { createPrng, nextIntBelow } from '../../base/prng.ts';
import { ScenarioError } from '../../scenarios/decode/reader.ts';
import { parseJson } from '../../scenarios/decode/json.ts';
import type { Json } from '../../trace/scenario.ts';
import { LinkError, type ShareLinkErrorReason } from './linkContents.ts';
import { readRunLink, prependChecksum, compressPayload, decompressPayload, writeRunLink } from './link.ts';
import { allScenarioDocuments, linkOfScenario, linkOfLongLecture } from './runs.testkit.ts';
import { decodeRunLinkV1 } from './version1.ts';
import { rejectionFacts } from '../../scenarios/decode/rejection.testkit.ts';

/** Returns why `hash` can't be opened, or null if it can. Rethrows anything but a LinkError. */
function troubleOf(hash: string): ShareLinkErrorReason | null {
  try {
    readRunLink(hash);
    return null;
  } catch (error) {
    if (error instanceof LinkError) return error.reason;
    throw error;
  }
}

const HEAD = '#v1.r.';
const holding = (json: unknown): string => HEAD + compressPayload(JSON.stringify(json));

/** Created by the first core version with links: three nodes, a proposal and a crash, plus a branch that drops a message instead. */
const golden =
  '#v1.r.ljKQjZZLCsAgDETv0nUKRkVzF3HZ-1-hL7aISBcFN-JEx2Ty2V2UfpF8iFQmB8p_SV_ac-yivWHFcz5tBKmr5MhkwpttnKQEqDV1nOStaGTjji5qjpUYcYSyp0EaKyi9RY5crhKgq_z5zf2TeE2FTKHBEOt-Aw';
const goldenJson = decompressPayload(golden.slice(HEAD.length));

it('disk faults and operator commands (wipe, restore, recover, replace) round-trip through a link', async () => {
  const steps = [
    { campaign: 'S1' },
    { run: 100 },
    { slow: { node: 'S2', applyMs: [20, 50] } },
    { read: { to: 'S2', key: 'x', mode: 'follower' } },
    { keepDisk: { node: 'S1', as: 'monday' } },
    { disk: { node: 'S1', mode: 'manual' } },
    { propose: { to: 'S1', set: ['x', '1'] } },
    { write: 'S1', fails: true },
    { run: 1 },
    { loseWrites: { node: 'S1', last: 1 } },
    { wipe: 'S1' },
    { restoreDisk: { node: 'S1', from: 'monday' } },
    { recover: { node: 'S1', voters: ['S1'], learners: ['S2'] } },
    { restart: { node: 'S1', options: { preVote: true }, bugs: [2] } },
    { crash: 'S2' },
    { replace: 'S2' },
  ];
  const cluster = { nodes: ['S1', { id: 'S2', options: { keepEntries: 3 } }], options: { keepEntries: 2 } };
  const link = await linkOfScenario(JSON.stringify({ version: 1, cluster, network: { mode: 'timed' }, steps }));
  expect(JSON.stringify(link)).toMatch(/"fails":true.*"loseWrites".*"wipe".*"restoreDisk".*"recover".*"replace"/);
  expect(readRunLink(writeRunLink(link))).toEqual(link);
});

it('a node that was added during the run can lead and be selected', async () => {
  const steps = [
    { campaign: 'S1' },
    { run: 100 },
    { addNode: 'S2' },
    { change: { via: 'S1', voters: ['S1', 'S2'] } },
    { run: 500 },
    { transfer: { from: 'S1', to: 'S2' } },
    { until: { leader: 'S2' } },
  ];
  const played = await linkOfScenario(JSON.stringify({ version: 1, cluster: { nodes: ['S1'] }, steps }));
  expect(played.made.seen?.leader).toBe('S2');
  const link: RunLinkContents = {
    ...played,
    view: { speed: 1, panel: null, selection: { kind: 'entry', node: 'S2', index: 1 }, compared: null },
  };
  expect(readRunLink(writeRunLink(link))).toEqual(link);
});

it('a link that an earlier version wrote with its moment just after its end opens at the end', () => {
  const link =
    '#v1.r.ZIMCvZa7DcAgDEQXciTABsMsFlUyQPavcpCPUEgdaGgO0OmdbdOXRY5_Nck4aXSJWOfwPkXsfn0M72XDxHwTDcwjmSClc28x5cKF8qeu3T3odgSgyyp5laL4oeDcTI5CHksCWu66acgAjrHP4cAWtKt6AA';
  expect(readRunLink(link).run.time).toBe(1111.421);
});

describe('the length of a link', () => {
  it('is at most 614 characters for three scenarios, which round-trip', async () => {
    for (const { text } of allScenarioDocuments.slice(0, 3)) {
      const link = await linkOfScenario(text);
      expect(readRunLink(writeRunLink(link))).toEqual(link);
      expect(writeRunLink(link).length).toBeLessThanOrEqual(614);
    }
  });

  onlyInFullTier(it)('is at most 355 characters for half of the scenarios and 614 for all, and each round-trips', async () => {
    const lengths: number[] = [];
    for (const { text } of allScenarioDocuments) {
      const link = await linkOfScenario(text);
      const written = writeRunLink(link);
      expect(readRunLink(written)).toEqual(link);
      lengths.push(written.length);
    }
    lengths.sort((a, b) => a - b);
    expect(lengths.length).toBeGreaterThan(100);
    expect(lengths[lengths.length >> 1]).toBeLessThanOrEqual(355);
    expect(lengths.at(-1)).toBeLessThanOrEqual(614);
  });

  onlyInFullTier(it)('is under 2,000 characters for a 15-minute lecture with 60 actions and two branches', async () => {
    const link = await linkOfLongLecture();
    expect(link.run.branches.map(({ commands }) => commands.length)).toEqual([29, 60]);
    const written = writeRunLink(link);
    expect(readRunLink(written)).toEqual(link);
    expect(written.length).toBeLessThan(2000);
  });
});

describe('a link of version 1', () => {
  it('still decodes to the same run and view', () => {
    const { run, made, view, told } = readRunLink(golden);
    const proposal = { time: 700, afterEvents: 63, command: { type: 'propose', to: 'S2', command: { set: ['x', '3'] } } };
    const crash = { time: 720, afterEvents: 71, command: { type: 'crash', node: 'S2' } };
    const drop = { time: 712, afterEvents: 68, command: { type: 'drop', message: 48 } };
    expect(run).toMatchObject({
      setup: { seed: 3, cluster: { voters: ['S1', 'S2', 'S3'] } },
      title: null,
      branch: 1,
      events: 81,
      time: 801.5,
    });
    expect(run.branches).toEqual([
      { id: 0, partedAt: 0, partedAfter: 0, begunBy: null, endTime: 1200, endEvents: 105, commands: [proposal, crash] },
      { id: 1, partedAt: 712, partedAfter: 68, begunBy: drop.command, endTime: 900, endEvents: 91, commands: [proposal, drop] },
    ]);
    expect(made).toEqual({ core: 4, seen: { mark: '46e601', term: 1, commitIndex: 2, leader: 'S2' } });
    expect(view).toEqual({ speed: 1 / 20, panel: 'logs', selection: { kind: 'entry', node: 'S2', index: 1 }, compared: null });
    expect(told).toBeNull();
  });

  it('round-trips its story ID and comparison settings', async () => {
    const plain = await linkOfScenario(allScenarioDocuments[0]?.text ?? '');
    const view = { speed: null, panel: null, selection: null, compared: null };
    const compared = { options: { preVote: true }, bugs: [] };
    for (const link of [
      { ...plain, view },
      { ...plain, view: { ...view, compared }, told: 'scenario/figure-7' },
      { ...plain, view: null },
    ]) {
      expect(readRunLink(writeRunLink(link))).toEqual(link);
    }
  });

  it('round-trips every combination of the ways in which a compared cluster can differ', async () => {
    const plain = await linkOfScenario(JSON.stringify({ version: 1, cluster: { nodes: ['S1'] }, steps: [] }));
    const differences: Required<ComparisonSetupChange> = {
      options: { preVote: true },
      bugs: ['votes-blindly'],
      core: true,
      steps: { a: [{ crash: 'S1' }], b: [{ run: 10 }] },
    };
    let changes: ComparisonSetupChange[] = [{}];
    for (const [key, value] of Object.entries(differences)) changes = changes.flatMap((change) => [change, { ...change, [key]: value }]);
    for (const compared of changes) {
      const view = { speed: null, panel: null, selection: null, compared };
      expect(readRunLink(writeRunLink({ ...plain, view })).view).toEqual(view);
    }
  });

  it('is rejected if truncated or altered, but tolerates trailing punctuation', () => {
    for (let length = HEAD.length; length < golden.length; length += 1) {
      expect(troubleOf(golden.slice(0, length)), `${length} characters`).toEqual({ kind: 'cutOff' });
    }
    for (let at = HEAD.length; at < golden.length; at += 1) {
      const other = golden[at] === 'A' ? 'B' : 'A';
      expect(troubleOf(golden.slice(0, at) + other + golden.slice(at + 1))?.kind, `character ${at}`).toMatch(/altered|cutOff/);
    }
    expect(troubleOf(golden.toLowerCase())).toEqual({ kind: 'altered' });
    expect(troubleOf(`${golden}).`)).toBeNull();
  });

  it('is reported as newer if its version or kind is changed', () => {
    expect(troubleOf(golden.replace('v1', 'v2'))).toEqual({ kind: 'newer', version: 'v2.r' });
    expect(troubleOf(golden.replace('.r.', '.q.'))).toEqual({ kind: 'newer', version: 'v1.q' });
  });

  it('is rejected above the size limit, before or after decompression', () => {
    expect(troubleOf(holding(' '.repeat(2_000_000)))).toEqual({ kind: 'tooLarge', most: 1_000_000 });
    expect(troubleOf(HEAD + 'A'.repeat(200_001))).toEqual({ kind: 'tooLarge', most: 200_000 });
  });

  it.each([
    [{ 4: [1, 92] }, { path: 'moment, events', expected: '≤91', found: '92' }],
    [{ 4: [1, 81, -1] }, { path: 'moment, time', expected: '≥0', found: '-1' }],
    [{ 4: [2] }, { path: 'moment, branch', expected: '≤1', found: '2' }],
    [{ 3: [[[[0, 0, { crash: 'S9' }]], 0, 0]] }, { path: 'branch 1, command 1.crash', expected: '"S1" "S2" "S3"', found: '"S9"' }],
    [
      {
        3: [
          [[], 0, 0],
          [[], 0, 0, 1, 0],
        ],
      },
      { path: 'branch 2', expected: '≤0', found: '1' },
    ],
    [{ 2: { cluster: { nodes: [] } } }, { path: 'setup.cluster.nodes', found: '[]' }],
    [{ 5: [-20, 'logs', ['node', 'S7']] }, { path: 'selection', expected: '"S1" "S2" "S3"', found: '"S7"' }],
    [{ 5: [1000] }, { path: 'speed', expected: '≤100', found: '1000' }],
  ])('with %j is rejected with the path of the invalid field', (change, facts) => {
    const json = Object.assign(JSON.parse(goldenJson) as unknown[], change);
    const trouble = troubleOf(holding(json));
    expect(trouble?.kind === 'impossible' ? rejectionFacts(trouble.defect) : trouble).toEqual(facts);
  });
});

describe('a randomly mutated link', () => {
  const TRIES = chooseByTestTier(1000, 20_000);
  const prng = createPrng(10);
  const strange: readonly Json[] = [null, true, -1, 0.5, 1e300, 2 ** 53, '', 'S1', '__proto__', '\u0000', [], [[]], {}, { id: 3 }];

  /** Returns `value` with one part replaced, removed or duplicated. */
  function mutated(value: Json): Json {
    if (nextIntBelow(prng, 6) === 0 || typeof value !== 'object' || value === null) {
      return typeof value === 'number' && nextIntBelow(prng, 2) === 0
        ? value * (nextIntBelow(prng, 7) - 2)
        : (strange[nextIntBelow(prng, strange.length)] ?? null);
    }
    if (!Array.isArray(value)) {
      const entries = Object.entries(value);
      const at = nextIntBelow(prng, entries.length + 1);
      return Object.fromEntries(
        entries.flatMap(([key, each], i) => (i !== at ? [[key, each]] : nextIntBelow(prng, 4) === 0 ? [] : [[key, mutated(each)]])),
      );
    }
    const list = value.slice() as Json[];
    const at = nextIntBelow(prng, list.length + 1);
    const part = list[at];
    if (part === undefined) list.push(list[0] ?? 0);
    else list.splice(at, 1, ...(nextIntBelow(prng, 8) === 0 ? [part, part] : [mutated(part)]));
    return list;
  }

  it(`decodes or throws a ScenarioError when its JSON is changed (${TRIES} payloads)`, () => {
    let runs = 0;
    for (let i = 0; i < TRIES; i += 1) {
      let json = parseJson(goldenJson);
      for (let changes = 1 + nextIntBelow(prng, 3); changes > 0; changes -= 1) json = mutated(json);
      try {
        decodeRunLinkV1({ path: 'link', value: json });
        runs += 1;
      } catch (error) {
        if (!(error instanceof ScenarioError)) throw new Error(`thrown for ${JSON.stringify(json)}`, { cause: error });
      }
    }
    expect(runs).toBeGreaterThan(TRIES / 20);
    expect(runs).toBeLessThan(0.75 * TRIES);
  });

  it(`decodes or throws a LinkError when its characters are changed (${TRIES} links)`, () => {
    const characters = 'ABCXYZabcxyz0189-_-_%=. é';
    const found = new Set<string>();
    for (let i = 0; i < TRIES; i += 1) {
      const body = Array.from(golden.slice(HEAD.length + 4));
      for (let changes = nextIntBelow(prng, 4); changes >= 0; changes -= 1) {
        body.splice(nextIntBelow(prng, body.length), nextIntBelow(prng, 3), characters[nextIntBelow(prng, characters.length)] ?? '');
      }
      // Half of them get a valid checksum.
      const rest = body.join('');
      found.add(troubleOf(HEAD + (i % 2 === 0 ? prependChecksum(rest) : rest))?.kind ?? 'a run');
    }
    expect([...found].sort()).toEqual(['a run', 'altered', 'cutOff', 'impossible']);
  });
});

describe('a run with code', () => {
  const withCode = (code: ClusterUserCode): RunLinkContents => {
    const link = readRunLink(golden);
    const { setup } = link.run;
    return { ...link, run: { ...link.run, setup: { ...setup, cluster: { ...setup.cluster, code } } } };
  };
  const odd: ClusterUserCode = { text: '// "text":["é", $& \\ \r\n\n\t😀\n', nodes: ['S2'], rule: 'mayCommit' };

  it('adds under 200 characters to a link for a small edit of the editor’s default Raft', () => {
    const link = withCode({ text: WHOLE_RAFT.replace('term <= node', 'term < node') });
    expect(readRunLink(writeRunLink(link))).toEqual(link);
    expect(writeRunLink(link).length - golden.length).toBeLessThan(200);
  });

  it('relies on WHOLE_RAFT never changing, because existing links store their code as a diff against it', () => {
    expect(createHash('sha256').update(WHOLE_RAFT).digest('hex').slice(0, 16)).toBe('65a96e5b969e2bd9');
  });

  it('keeps every character, its nodes and its rule, in a link and in an exported file', () => {
    const link = withCode(odd);
    expect(readRunLink(writeRunLink(link))).toEqual(link);
    const file = formatScenarioJson({ version: 1, ...setupToScenarioFields(link.run.setup), steps: [] });
    expect(decodeScenario(file).setup.cluster.code).toEqual(odd);
    expect(file).toContain('\n      "\\t😀",\n');
  });
});
