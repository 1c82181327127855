import { describe, expect, it } from 'vitest';
import { dryRunEvent } from '../hosts/inline/dryRunEvent.ts';
import { cloneNode } from '../raft/clone.ts';
import type { NodeStartParams } from '../raft/node.ts';
import { paperRules } from '../raft/rules.ts';
import { Simulation } from '../simulation/simulation.ts';
import type { ExecutedLineAction } from '../trace/userCodeReport.ts';
import { changedLineRange } from '../base/lineDiff.ts';
import type { RunCommand } from '../trace/command.ts';
import type { TraceEvent } from '../trace/event.ts';
import { defaultDiskSettings, defaultNetworkSettings, emptyClusterSetup } from '../trace/run.ts';
import { ExternalProgramAdapter } from './execNode.ts';
import { NO_TOP_LEVEL_CONSTANTS, packUserValue, unpackUserValue } from './packedValue.ts';
import { UserCodeRun, findLineContaining, editReferenceRaft, applyEdits } from './code.testkit.ts';
import { MANUAL_SAVE_RAFT_SOURCE, SNAPSHOT_RAFT_SOURCE } from './sources/variants.ts';
import { WHOLE_RAFT } from './sources/wholeRaft.ts';
import { traceUserCodeAt } from './traceCode.ts';

/** Elects, writes, loses its leader, and writes again. */
function lived(run: UserCodeRun): UserCodeRun {
  return run.wait().write('1').write('2').reboot(run.leader).wait(1000).write('3');
}

const fieldsOf = (run: UserCodeRun, id: string): unknown =>
  unpackUserValue(run.observe(id).node?.own?.fields ?? [], NO_TOP_LEVEL_CONSTANTS);
const everywhere = (text: string, ...edits: string[]): string =>
  edits.length === 0 ? text : everywhere(text.replaceAll(new RegExp(edits[0] ?? '', 'g'), edits[1] ?? ''), ...edits.slice(2));
const ELECTED = '  onHeartbeatTimeout(node);\n}\n\nfunction isMajority';
const PUSH = '  node.log.push({ term: node.currentTerm, command });\n';

describe('a correct user-written Raft applies commands without violations', () => {
  it.each([1, 2, 4])('with %i nodes', (size) => {
    for (const text of [WHOLE_RAFT, MANUAL_SAVE_RAFT_SOURCE, SNAPSHOT_RAFT_SOURCE]) {
      const run = lived(new UserCodeRun(text, size, { snapshotThreshold: 2 }));
      expect([run.valuesOfX, run.violatedProperties]).toEqual([Array(size).fill('3'), []]);
    }
  });

  it.each([
    ['without export, as arrows', everywhere(WHOLE_RAFT, '(?:export )?function (\\w+)(\\(.*\\)) \\{', 'const $1 = $2 => {')],
    ['without declared state', WHOLE_RAFT.replace(/export const \w+State = \{[^]*?\n\};/g, '')],
    [
      'with other names',
      everywhere(WHOLE_RAFT, 'votes', 'ayes', 'nextIndex', 'next', 'matchIndex', 'has', 'lastApplied', 'done', 'leaderId', 'boss'),
    ],
    [
      'with other messages',
      everywhere(WHOLE_RAFT, 'voteGranted', 'ok', 'success', 'fine', 'prevLogIndex', 'prevIdx', '\\bentries', 'batch'),
    ],
    [
      'with other entries',
      editReferenceRaft(
        'currentTerm, command }',
        'currentTerm, cmd: { command }, by: new Set([node.id]) }',
        '].command)',
        '].cmd.command)',
      ),
    ],
    [
      'with a no-op that it doesn’t apply',
      editReferenceRaft(
        ELECTED,
        `  node.log.push({ term: node.currentTerm, command: 'noop' });\n${ELECTED}`,
        '    node.apply(',
        "    if (node.log[node.lastApplied].command !== 'noop') node.apply(",
      ),
    ],
    [
      'that takes commands in batches',
      editReferenceRaft(
        `${PUSH}  onHeartbeatTimeout(node);\n`,
        '  (node.queue ??= []).push(command);\n',
        'function onHeartbeatTimeout(node) {\n',
        `function onHeartbeatTimeout(node) {\nfor (const command of node.queue?.splice(0) ?? []) ${PUSH}`,
      ),
    ],
    ['that compares entries by ===', editReferenceRaft('node.log[index]?.term !== entry.term', 'node.log[index] !== entry')],
    ['that uses up its message', editReferenceRaft('  reply({ success: true', '  entries.length = 0;\n  reply({ success: true')],
    [
      'with a commitIndex on disk',
      editReferenceRaft('  commitIndex: 0,\n', '', '  votedFor: null,\n', '  votedFor: null,\n  commitIndex: 0,\n'),
    ],
  ])('%s', (_, text) => {
    const run = lived(new UserCodeRun(text));
    expect([run.valuesOfX, run.violatedProperties, run.simulation.requests.map(({ status }) => status)]).toEqual([
      ['3', '3', '3'],
      [],
      ['ok', 'ok', 'ok'],
    ]);
    expect(run.events.flatMap(({ notes }) => notes.filter(({ what }) => what === 'unlikePaper'))).toEqual([]);
  });

  it.each(['S1', 'S2', 'S3'])('as %s among the core’s nodes, with pre-votes and snapshots in chunks', (id) => {
    const run = new UserCodeRun({ text: SNAPSHOT_RAFT_SOURCE, nodes: [id] }, 3, {
      preVote: true,
      snapshotThreshold: 2,
      snapshotChunkBytes: 40,
    });
    lived(run.apply({ type: 'crash', node: 'S1' }))
      .apply({ type: 'restart', node: 'S1' })
      .wait(1000);
    expect([run.valuesOfX, run.violatedProperties]).toEqual([['3', '3', '3'], []]);
    expect(run.events.some(({ node, notes }) => node === 'S1' && notes.some(({ what }) => what === 'snapshotInstalled'))).toBe(true);
  });

  it('as a single node, and doesn’t acknowledge a write before it is on disk', () => {
    const run = new UserCodeRun(WHOLE_RAFT, 1).wait();
    run
      .apply({ type: 'propose', to: 'S1', command: { set: ['x', 'lost'] } })
      .reboot('S1')
      .wait()
      .write('1');
    expect([run.simulation.requests.map(({ status }) => status), run.violatedProperties]).toEqual([['unknown', 'ok'], []]);
  });
});

describe('a crash', () => {
  it('keeps only the fields that are declared persistent, including custom ones', () => {
    const counts = 'node.seen.set(from, new Set([term])); node.heard += 1; node.undeclared = 1;';
    const text = editReferenceRaft(
      '  votedFor: null,',
      '  votedFor: null, seen: new Map(),',
      '  lastApplied: 0,',
      '  lastApplied: 0, heard: 0,',
      '  // 1. The',
      `${counts}\n// 1. The`,
    );
    const run = new UserCodeRun(text).wait();
    const fields = fieldsOf(run.reboot(run.follower), run.follower);
    expect(fields).toMatchObject({ currentTerm: 1, seen: new Map([[run.leader, new Set([1])]]), heard: 0 });
    expect(fields).not.toHaveProperty('undeclared');
  });

  it.each(['currentTerm: 0', 'votedFor: null', 'log: [{ term: 0 }]'])('violates Persist Before Send if %s is volatile', (field) => {
    const run = lived(new UserCodeRun(editReferenceRaft(`  ${field},`, '', '  lastApplied: 0,', `  lastApplied: 0, ${field},`)));
    expect(run.violatedProperties).toContain('Persist Before Send');
  });

  it('loses entries for which save() wasn’t called', () => {
    const run = new UserCodeRun(applyEdits(MANUAL_SAVE_RAFT_SOURCE, '  });\n  node.save();\n', '  });\n')).wait().write('1');
    expect(run.reboot(run.follower).observe(run.follower).node?.log.entries).toEqual([]);
  });
});

it('packUserValue round-trips sets, maps, NaN and shared references through JSON', () => {
  const shared = { n: NaN, u: undefined };
  const value = { list: Object.assign([1], { S2: 3 }), set: new Set([shared]), map: new Map([[1, shared]]), typed: Int32Array.of(4) };
  const packed = packUserValue(value, NO_TOP_LEVEL_CONSTANTS);
  const copy = unpackUserValue(JSON.parse(JSON.stringify(packed)) as typeof packed, NO_TOP_LEVEL_CONSTANTS) as typeof value;
  expect(copy).toStrictEqual(value);
  expect(copy.set.has(copy.map.get(1) as typeof shared)).toBe(true);
  expect(packUserValue(copy, NO_TOP_LEVEL_CONSTANTS, packed)).toBe(packed);
});

it('a custom message field reaches the receiver as a copy that the sender can’t change', () => {
  const text = editReferenceRaft(
    '    prevLogIndex,\n',
    '    prevLogIndex, round: (node.round = new Set(node.votes)),\n',
    'leaderCommit: node.commitIndex,\n  });',
    'leaderCommit: node.commitIndex,\n  });\n  node.round.clear();',
    '  // 1. The',
    '  node.told = message.round;\n  // 1. The',
  );
  const run = new UserCodeRun(text, 2).wait();
  expect(fieldsOf(run, run.follower)).toMatchObject({ told: new Set(['S1', 'S2']) });
});

it.each<[RunCommand, string]>([
  [{ type: 'change', via: 'S1', voters: ['S1'], learners: [] }, 'members'],
  [{ type: 'addNode', node: 'S4' }, 'members'],
  [{ type: 'transfer', from: 'S1', to: 'S2' }, 'transfer'],
  [{ type: 'read', to: 'S1', key: 'x', mode: 'lease' }, 'reads'],
  [{ type: 'read', to: 'S2', key: 'x', mode: 'readIndex' }, 'reads'],
  [{ type: 'compact', node: 'S1', upTo: null }, 'snapshots'],
])('refuses what the code can’t do: %j', (command, feature) => {
  const { simulation } = new UserCodeRun({ text: WHOLE_RAFT, nodes: ['S2'] }).wait().write('1');
  expect(simulation.checkCommand(command)).toEqual({ kind: 'notInCode', node: 'S2', feature });
});

describe('replacing the code during a run', () => {
  const counting = editReferenceRaft('  lastApplied: 0,', '  lastApplied: 0, beats: 0,', '  // 1. The', '  node.beats += 1;\n  // 1. The');

  it('keeps memory and disk, and reaches a node that is down when it starts', () => {
    const run = new UserCodeRun(WHOLE_RAFT).wait().write('1');
    const { leader, follower } = run;
    run
      .apply({ type: 'crash', node: follower }, { type: 'code', text: counting })
      .write('2')
      .apply({ type: 'restart', node: follower })
      .wait();
    expect([run.leader, run.observe(leader).node?.currentTerm, run.valuesOfX, run.violatedProperties]).toEqual([
      leader,
      1,
      ['2', '2', '2'],
      [],
    ]);
    expect(run.simulation.observed.map(({ node }) => node?.code?.text === counting)).toEqual([true, true, true]);
    expect((fieldsOf(run, follower) as { beats: number }).beats).toBeGreaterThan(5);
  });

  it('goes only to the nodes that are named, and takes over from the core', () => {
    const run = new UserCodeRun({ text: WHOLE_RAFT, nodes: [] }).wait().write('1');
    const { leader } = run;
    run
      .apply({ type: 'code', text: counting, nodes: [leader] })
      .wait(1000)
      .write('2');
    expect(run.simulation.observed.filter(({ node }) => node?.own).map(({ id }) => id)).toEqual([leader]);
    expect([run.valuesOfX, run.violatedProperties]).toEqual([['2', '2', '2'], []]);
  });

  it.each([
    ['a\nb\nc', 'a\nB\nc', [2, 2]],
    ['a\nb\nc', 'a\nc', [2, 2]],
    ['a\nc', 'a\nb\nb\nc', [2, 3]],
    ['a\nb', 'a', [1, 1]],
  ])('finds the changed line range between %j and %j', (before, text, lines) => {
    expect(changedLineRange(before, text)).toEqual(lines);
  });
});

/** The follower has missed an entry and asks for votes. Gives the event in which the other follower hears that. */
function behind(text: string): { run: UserCodeRun; asked: TraceEvent } {
  const run = new UserCodeRun(text).wait();
  const { leader, follower } = run;
  run.apply({ type: 'crash', node: follower }).write('1').apply({ type: 'crash', node: leader }, { type: 'restart', node: follower });
  const from = run.apply({ type: 'campaign', node: follower }).events.length;
  return {
    run,
    asked: run
      .wait(30)
      .events.slice(from)
      .find(({ kind, message }) => kind === 'deliver' && message?.message.type === 'RequestVote') as TraceEvent,
  };
}

describe('explaining an event in user code', () => {
  const blind = editReferenceRaft(' && isFree && isUpToDate', ' && isFree');

  it('notes whether the code followed the paper’s rule or deviated from it', () => {
    expect(behind(WHOLE_RAFT).asked.notes.at(-1)).toMatchObject({ what: 'voteRefused', rule: 'logIsUpToDate' });
    expect(behind(blind).asked.notes.at(-1)).toMatchObject({ what: 'unlikePaper', rule: 'logIsUpToDate', values: { did: 'votes' } });
  });

  it('dry-runs with the user’s code, or with the core on request', () => {
    const { run, asked } = behind(blind);
    const message = { ...asked.message?.message, term: 9, lastLogIndex: 0, lastLogTerm: 0 };
    const what = { kind: 'message', envelope: { ...asked.message, message }, from: 'network' } as Parameters<typeof dryRunEvent>[1];
    const said = (byCore: boolean): unknown => dryRunEvent(run.simulation, what, 0, paperRules, byCore).event.notes.at(-1)?.what;
    expect([said(false), said(true)]).toEqual(['unlikePaper', 'voteRefused']);
  });

  it('traces the executed lines, comparisons, assignments, messages and the deciding condition', () => {
    const { run, asked } = behind(WHOLE_RAFT);
    const trace = traceUserCodeAt(run.simulation.toRun(), asked.id);
    const at = (words: string): ExecutedLineAction[] | undefined =>
      trace?.marks.filter(({ line }) => line === findLineContaining(WHOLE_RAFT, words));
    expect(trace?.handlers).toEqual(['onMessage', 'onRequestVote']);
    expect(trace?.lines.map(({ line }) => line)).not.toContain(findLineContaining(WHOLE_RAFT, 'node.votedFor = from'));
    expect(at('node.currentTerm = term')).toMatchObject([{ kind: 'set', field: 'currentTerm', from: { term: 1 }, to: { term: 2 } }]);
    expect(at('lastLogTerm > myLastTerm')).toMatchObject([
      { kind: 'compared', left: { term: 0 }, operator: '>', right: { term: 1 }, result: false },
    ]);
    expect(at("'RequestVoteReply'")).toMatchObject([{ kind: 'sent', message: { voteGranted: false } }]);
    expect(trace?.marks[trace.decided ?? -1]).toMatchObject({ text: 'lastLogTerm === myLastTerm', result: false });
  });

  it('traces loop iterations and console output, and ends with the error', () => {
    const text = editReferenceRaft(
      '  node.currentTerm += 1;',
      "  console.log('at', node.id);\n  for (let i = 0; ; i += 1) node.n = i; /*!*/",
    );
    const run = new UserCodeRun(text).wait();
    const trace = traceUserCodeAt(run.simulation.toRun(), 1);
    expect(trace).toMatchObject({ cut: true, slip: run.events[0]?.slip });
    expect(trace?.marks.slice(1, 4)).toMatchObject([
      { kind: 'printed', text: `at ${trace?.node}` },
      { round: 1 },
      { round: 2, to: { text: '1' } },
    ]);
  });
});

describe('an external program with private state', () => {
  /** A program that raises its term by `step()` in each election. */
  function counting(step: () => number): (terms: number[]) => void {
    let term = 0;
    const runner = new ExternalProgramAdapter((_, line) => {
      term = line.includes('"start"') ? 0 : term + step();
      return JSON.stringify({ save: { currentTerm: term } });
    });
    const program = runner.createProgram({ text: '' }, paperRules);
    const start = Simulation.create({
      seed: 1,
      cluster: emptyClusterSetup(3),
      network: defaultNetworkSettings,
      disk: defaultDiskSettings,
    }).initialStarts()[0] as NodeStartParams;
    return (terms) => {
      const node = program.create(start);
      program.step(node, { kind: 'campaign', now: 0 });
      for (const one of [cloneNode(node), node, node]) {
        program.step(one, { kind: 'campaign', now: 0 });
        terms.push(one.currentTerm);
      }
    };
  }

  it('is cloned by replaying its inputs', () => {
    const terms: number[] = [];
    counting(() => 1)(terms);
    expect(terms).toEqual([2, 2, 3]);
  });

  it('is reported as nondeterministic if the replay gives a different reply', () => {
    let step = 0;
    expect(() => counting(() => (step += 1))([])).toThrow(
      expect.objectContaining({ slip: { kind: 'differs', input: 'electionTimeout', line: null } }),
    );
  });
});

it.each([
  ['the page', WHOLE_RAFT],
  ['the code', MANUAL_SAVE_RAFT_SOURCE],
])('shows only the votes of the current election if %s saves', (_, text) => {
  const run = new UserCodeRun(text, 5).apply(...['S3', 'S4', 'S5'].map((node) => ({ type: 'crash', node }) as const));
  run.apply({ type: 'campaign', node: 'S1' }).wait(100);
  expect(run.observe('S1').node?.votes).toEqual({ S1: true, S2: true });
  run.apply({ type: 'campaign', node: 'S1' });
  expect(run.observe('S1').node?.votes).toEqual({ S1: true });
});

it.each([
  ['the page', WHOLE_RAFT],
  ['the code', MANUAL_SAVE_RAFT_SOURCE],
])('shows no leader for a follower that has entered a new term if %s saves', (_, text) => {
  const run = new UserCodeRun(text, 5).apply({ type: 'campaign', node: 'S1' }).wait(100);
  expect(run.observe('S2').node?.leaderId).toBe('S1');
  run.apply(...['S1', 'S4', 'S5'].map((node) => ({ type: 'crash', node }) as const));
  run.apply({ type: 'campaign', node: 'S3' }).wait(60);
  expect(run.observe('S2').node).toMatchObject({ currentTerm: 2, leaderId: null });
});

it.each([
  ['undefined', '!undefined'],
  ['false', 'true'],
])('traces the negation of %s as %s', (returned, text) => {
  const run = new UserCodeRun(editReferenceRaft('count > (node.peers.length + 1) / 2', returned)).wait();
  const marks = traceUserCodeAt(run.simulation.toRun(), 1)?.marks;
  expect(marks?.findLast(({ kind }) => kind === 'tested')).toMatchObject({ value: { text }, result: true });
});
