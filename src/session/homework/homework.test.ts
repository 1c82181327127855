import { beforeAll, describe, expect, it } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { createPrng, nextIntBelow } from '../../base/prng.ts';
import { LinkError } from '../links/linkContents.ts';
import { prependChecksum } from '../links/link.ts';
import { gradeClassSubmissions } from './batch.ts';
import { findSubmissions, formatCsv } from './submissions.ts';
import { gradeRunAnswer } from './gradeRunAnswer.ts';
import type { HomeworkAnswer, HomeworkTask } from './task.ts';
import { makeAnswer, HomeworkTestPage, answerUrl, makeTask } from './class.testkit.ts';
import { readAnswerLink, readTaskLink, writeAnswerLink, writeTaskLink } from './taskLinks.ts';
import { hashRunContents } from '../page/storage/savedRunRow.ts';
import { taskToSavedRun, truncateRunAtCursor } from './taskStart.ts';

let task: HomeworkTask;
let ada: HomeworkAnswer;
beforeAll(async () => {
  task = await makeTask();
  ada = await makeAnswer(task, 'Ada Lovelace');
});

/** Created by the first core version with homework: three nodes at 0.6 s. S2 is the leader, and Ada's answer crashes it. */
const goldenTask =
  '#v1.t.S9dCjZa9CoQwEIRfJaSWg9yRw_a4x7CKKGgT8Q9f3283EdHKMptAdmeHmansLw5L104GoRCFLOxfuGCo5VJhQmzMFvrlBcI3SD-Phsp4fIka-IV_s0568mCVKtYFV9alZQJQ0oXT2dSOK0yVPSs9RcYTcbFt1Qlu0AcJDZlHR3y4cAO-NKoJswhBhe1t8dSFNCTvHJ96jUN4FKcd';
const goldenAnswer =
  '#v1.a.mFI9jZbLDoIwEEV_pWHdmJRaHkvi1j9gVVMS3UBElN_3TGljZEVY0ZLQuff2zHBJunFa7sOsIIUgUhcXCYNiLS1p5cegVv9YTki809QeqioJUjFr0DBciZ8cyiHWtlIYb5pbU1ACMkXHMXMenm-iKkbHfArHt-TStyMo2AEQMjWkIOX54S8cBCZEKLyEBD19bx1_YNiK5DvDT12ch2hSvOmiC15dpw8EBOrRzr1YWYbKnhvXni1t-KgcfVYj2pkvIFzjGDKZyV6dlDKl1SZr1RpTB5Ja8qSkfwE';

describe('links of version 1', () => {
  it('still decode to the same task and answer', () => {
    const old = readTaskLink(goldenTask);
    expect(old).toMatchObject({
      title: 'Another leader',
      text: 'Crash the leader, and wait.',
      goals: [
        { kind: 'down', node: 'S2' },
        { kind: 'leaders', count: 1 },
      ],
      most: { actions: 5, ms: 2000.5 },
      ownSeeds: true,
      start: { run: { time: 600, setup: { seed: 3 } }, made: { core: 4 } },
    });
    expect(old.allowed).toEqual(['request', 'crash', 'restart', 'pause', 'cut', 'message', 'members', 'clients', 'conditions']);
    const answer = readAnswerLink(goldenAnswer);
    expect(answer).toMatchObject({ task: old, name: 'Ada Lovelace', run: { run: { time: 1600 } } });
    expect(answer.run.run.branches[0]?.commands).toMatchObject([{ time: 600, command: { type: 'crash', node: 'S2' } }]);
  });
});

describe('a task', () => {
  it('round-trips through its link, and so does an answer', () => {
    expect(readTaskLink(writeTaskLink(task))).toEqual(task);
    expect(readAnswerLink(writeAnswerLink(ada))).toEqual(ada);
    expect(writeAnswerLink(ada).length).toBeLessThan(700);
  });

  it('starts in the same state for every student, with a seed derived from the normalised name', async () => {
    const desks = await Promise.all(['Ada Lovelace', 'Ben Osei', 'Carla Ruiz'].map((name) => HomeworkTestPage.begin(task, name)));
    const teacher = desks.map(({ state }) =>
      state.frame.nodes.map(({ role, currentTerm, entries, commitIndex }) => [role, currentTerm, entries.length, commitIndex]),
    );
    expect(new Set(teacher.map((each) => JSON.stringify(each))).size).toBe(1);
    expect(new Set([task.start.run, ...desks.map(({ run }) => run.run)].map(({ setup }) => setup.seed)).size).toBe(4);
    const again = await HomeworkTestPage.begin(task, '  ada  LOVELACE ');
    expect(again.run.run.setup.seed).toBe(desks[0]?.run.run.setup.seed);
  });

  it('passes as soon as all goals hold at once, and ignores later actions', async () => {
    const desk = await HomeworkTestPage.begin(task, 'Ada Lovelace');
    await desk.act({ type: 'crash', node: desk.leader.id });
    expect(gradeRunAnswer({ task, name: 'Ada Lovelace', run: desk.run })).toMatchObject({
      kind: 'notYet',
      actions: 1,
      goals: [{ holds: true }, { holds: false }],
    });
    await desk.play(desk.state.frame.time + 1000);
    const { time } = desk.state.frame;
    await desk.act({ type: 'campaign', node: desk.leader.id });
    const verdict = gradeRunAnswer({ task, name: 'Ada Lovelace', run: desk.run });
    expect(verdict).toMatchObject({ kind: 'passed', actions: 1 });
    expect('ms' in verdict && verdict.ms).toBeLessThan(time - task.start.run.time);
  });

  it('has a readable answer while the page’s clock is still behind the last action', () => {
    const run = truncateRunAtCursor({ ...ada.run, run: { ...ada.run.run, time: 0 } }, Infinity);
    expect(gradeRunAnswer(readAnswerLink(writeAnswerLink({ ...ada, run })))).toEqual(gradeRunAnswer(ada));
  });

  it('is saved separately for each student, even with the same seed and actions', () => {
    const hashOf = (name: string) => hashRunContents(taskToSavedRun({ ...task, ownSeeds: false }, '', name) ?? expect.unreachable());
    expect(hashOf('Bob')).not.toBe(hashOf('Cara'));
  });

  it('allows as many actions as its limit, and no more', () => {
    const gradeWithLimit = (actions: number) => gradeRunAnswer({ ...ada, task: { ...task, most: { actions, ms: null } } });
    expect(gradeWithLimit(1)).toMatchObject({ kind: 'passed', actions: 1 });
    expect(gradeWithLimit(0)).toMatchObject({ kind: 'overLimit', of: 'actions', most: 0 });
  });

  it('enforces its time limit', () => {
    const short: HomeworkTask = { ...task, most: { actions: null, ms: 1 } };
    const used = { ...ada, task: short };
    expect(gradeRunAnswer(used)).toMatchObject({ kind: 'overLimit', of: 'time' });
  });
});

describe('an invalid answer', () => {
  it('is reported as having another task, seed or start, or a forbidden action', async () => {
    const other = await makeTask({ title: 'Easy', goals: [{ kind: 'leaders', count: 1 }] });
    expect(gradeRunAnswer(await makeAnswer(other, 'Ada Lovelace'), task)).toEqual({ kind: 'otherTask', title: 'Easy' });

    expect(gradeRunAnswer({ ...ada, name: 'Ben Osei' })).toEqual({ kind: 'otherSeed', of: null });

    const changed = structuredClone(ada) as { run: { run: { setup: { network: { loss: number } } } } } & HomeworkAnswer;
    changed.run.run.setup.network.loss = 0.5;
    expect(gradeRunAnswer(changed)).toEqual({ kind: 'otherStart' });

    const before = await HomeworkTestPage.begin(task, 'Ada Lovelace');
    before.applyUpdate(await before.engine.seekTime(100));
    await before.act({ type: 'crash', node: 'S1' });
    await before.play(2000);
    expect(gradeRunAnswer({ ...ada, run: before.run })).toEqual({ kind: 'otherStart' });

    const desk = await HomeworkTestPage.begin(task, 'Ada Lovelace');
    const [one = '', another = ''] = desk.state.frame.nodes.filter(({ role }) => role === 'follower').map(({ id }) => id);
    await desk.act({ type: 'pause', node: one });
    await desk.act({ type: 'campaign', node: another });
    expect(gradeRunAnswer({ ...ada, run: desk.run })).toEqual({ kind: 'notAllowed', number: 2, action: 'timeout' });
  });

  it('that gives a node a bug isn’t allowed', async () => {
    const desk = await HomeworkTestPage.begin(task, 'Ada Lovelace');
    await desk.act({ type: 'crash', node: 'S1' });
    await desk.act({ type: 'restart', node: 'S1', bugs: ['half-is-enough'] });
    expect(gradeRunAnswer({ ...ada, run: desk.run })).toEqual({ kind: 'notAllowed', number: 2, action: 'nodeSettings' });
  });

  it('is reported for an older core version only if the run replays differently', () => {
    const { run, made } = ada.run;
    const older = { ...made, core: 3 };
    expect(gradeRunAnswer({ ...ada, run: { run, made: older } }).kind).toBe('passed');
    const seen = { mark: '000000', term: 1, commitIndex: 0, leader: null };
    expect(gradeRunAnswer({ ...ada, run: { run, made: { ...older, seen } } })).toEqual({ kind: 'otherCore', core: 3 });
  });

  it('never passes, and throws only LinkError (100 tampered links)', () => {
    const prng = createPrng(7);
    const [head, body] = [writeAnswerLink(ada).slice(0, 6), writeAnswerLink(ada).slice(10)];
    const found = new Set<string>();
    for (let i = 0; i < 100; i += 1) {
      const characters = Array.from(body);
      for (let changes = 1 + nextIntBelow(prng, 3); changes > 0 || characters.join('') === body; changes -= 1) {
        characters.splice(nextIntBelow(prng, characters.length), nextIntBelow(prng, 3), 'AZaz09-_'[nextIntBelow(prng, 8)] ?? '');
      }
      try {
        found.add(gradeRunAnswer(readAnswerLink(head + prependChecksum(characters.join(''))), task).kind);
      } catch (error) {
        if (!(error instanceof LinkError)) throw error;
        found.add(error.reason.kind);
      }
    }
    expect(found.size).toBeGreaterThan(1);
    expect(found).not.toContain('passed');
  });
});

describe('a class’s answers', () => {
  it('are found in lines and in tables, with their names', () => {
    const [a, b] = ['#v1.a.AAAA', '#v1.a.BBBB'];
    expect(
      findSubmissions(`Hello,\nhere: https://x.org/${a}.\n\nhttps://x.org/nothing\n`).submissions.map(({ row, link }) => [row, link]),
    ).toEqual([
      [2, a],
      [4, null],
    ]);
    const moodle = `First name;Last name;Answer\nAda;Lovelace;https://x.org/${a}\nBen;Osei;\n"Carla";"Ruiz";"forgot it"\n`;
    expect(findSubmissions(moodle).submissions).toEqual([
      { row: 2, name: 'Ada Lovelace', link: a, empty: false },
      { row: 3, name: 'Ben Osei', link: null, empty: true },
      { row: 4, name: 'Carla Ruiz', link: null, empty: false },
    ]);
    expect(findSubmissions(`https://x.org/${a}\nBen,https://x.org/${b}`).submissions.map(({ name, link }) => [name, link])).toEqual([
      [null, a],
      ['Ben', b],
    ]);
    expect(
      findSubmissions(`Ada,https://safe.example/?url=https%3A%2F%2Fx.org%2F%23v1.a.AAAA\nBen,${b}`).submissions.map(({ name, link }) => [
        name,
        link,
      ]),
    ).toEqual([
      ['Ada', a],
      ['Ben', b],
    ]);
  });

  it('are graded against one task and compared with each other', async () => {
    const fixed = await makeTask({ ownSeeds: false });
    const [amina, ben, grace] = [
      await makeAnswer(fixed, 'Amina', 5),
      await makeAnswer(fixed, 'Ben', 40),
      await makeAnswer(fixed, 'Grace', 5),
    ];
    const text = [
      'name,answer',
      `Amina,${answerUrl(amina)}`,
      `Ben,${answerUrl(ben)}`,
      `Grace,${answerUrl(grace)}`,
      `Hugo,${answerUrl(ben)}`,
      `Ada Lovelace,${answerUrl(ada)}`,
      'Mei,none',
    ].join('\n');
    const { task: asked, rows } = runToCompletion(gradeClassSubmissions(text, null));
    expect(asked).toEqual(fixed);
    expect(rows.map(({ name, verdict, linkNames, same }) => [name, verdict.kind, linkNames, same])).toEqual([
      ['Amina', 'passed', null, { as: 'Grace', times: true }],
      ['Ben', 'passed', null, { as: 'Amina', times: false }],
      ['Grace', 'passed', null, { as: 'Amina', times: true }],
      ['Hugo', 'passed', 'Ben', { as: 'Ben', times: true }],
      ['Ada Lovelace', 'otherTask', null, null],
      ['Mei', 'unreadable', null, null],
    ]);
  });

  it('are flagged as possibly copied only if they share more than one obvious action', async () => {
    const suspects = async (waits: readonly number[], actions = 1): Promise<boolean[]> => {
      const links: string[] = [];
      for (const [i, wait] of waits.entries()) {
        const name = `Student ${i}`;
        const desk = await HomeworkTestPage.begin(task, name);
        if (wait > 0) await desk.play(task.start.run.time + wait);
        for (const node of ['S1', 'S2', 'S3'].slice(0, actions)) await desk.act({ type: 'pause', node });
        links.push(answerUrl({ task, name, run: desk.run }));
      }
      return runToCompletion(gradeClassSubmissions(links.join('\n'), task)).rows.map(({ mayBeCopied }) => mayBeCopied);
    };
    expect(await suspects([0, 0, 40, 40])).toEqual([false, false, true, true]);
    expect(await suspects([0, 0, 40], 3)).toEqual([true, true, true]);
  });

  it('name the student whose seed another answer used', async () => {
    const ben = await makeAnswer(task, 'Ben');
    const { rows } = runToCompletion(gradeClassSubmissions([ada, ben, { ...ada, name: 'Hugo' }].map(answerUrl).join('\n'), task));
    expect(rows.map(({ verdict }) => verdict)).toMatchObject([
      { kind: 'passed' },
      { kind: 'passed' },
      { kind: 'otherSeed', of: 'Ada Lovelace' },
    ]);
  });

  it('are exported with quotes around every separator that a spreadsheet may split at', () => {
    expect(formatCsv([['Doe; Jane', 'a\tb', 'c\r\nd', '李雷']])).toBe('"Doe; Jane","a\tb","c\r\nd",李雷\n');
  });

  it('are exported without a formula for a spreadsheet that splits at another separator', () => {
    expect(formatCsv([['a', 'x;=1+1;', 'y\t=2', 'z\n=3', 'b-c']])).toBe(`a,"x;'=1+1;","y\t'=2","z\n'=3",b-c\n`);
  });

  it('are exported as CSV with spreadsheet formulas escaped', () => {
    expect(
      formatCsv([
        ['name', 'actions'],
        ['=HYPERLINK("x")', 3],
        ['+1', null],
        ['-a, b', 0],
        ['@c', 1],
        ['d', -2],
      ]),
    ).toBe(`name,actions\n"'=HYPERLINK(""x"")",3\n'+1,\n"'-a, b",0\n'@c,1\nd,-2\n`);
  });
});
