/** Tests `homework`, with real child processes for `--run-code`. src/testing/userRafts/grading.test.ts has the tests that need none. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { zipSync } from 'fflate';
import { afterAll, expect, it, vi } from 'vitest';
import { coursePartSolutionSource, coursePartStarterSource } from '../../grader/course/stepSources.ts';
import type { CoursePart } from '../../grader/testList.ts';
import { editReferenceRaft, applyEdits, UNTRACKED_ALLOCATION_SOURCE } from '../../userCode/code.testkit.ts';
import { WHOLE_RAFT } from '../../userCode/sources/wholeRaft.ts';
import type { GradingOptions } from '../../session/homework/codeGrading.ts';
import { writeCodeAnswerLink, writeCodeTaskLink } from '../../session/homework/codeHomework.ts';
import { writeTaskLink } from '../../session/homework/taskLinks.ts';
import { makeAnswer, answerUrl, makeTask } from '../../session/homework/class.testkit.ts';
import { onlyInFullTier } from '../../testing/sweep.ts';
import { gradeHomeworkCommand } from './homework.ts';
import { runWith } from '../parser/command.testkit.ts';
import { packageVersion } from '../io/packageFolder.ts';
import { loadBundledStartCodeProcess } from '../userCode/bundledProcess.testkit.ts';

vi.setConfig({ testTimeout: 300_000 });

const folder = mkdtempSync(join(tmpdir(), 'homework-'));
afterAll(() => rmSync(folder, { recursive: true }));

function answers(stage: CoursePart, codes: Record<string, string>): string {
  const links = Object.entries(codes).map(([name, code]) => writeCodeAnswerLink({ task: { title: 'Task', text: '', stage }, name, code }));
  writeFileSync(join(folder, 'answers.txt'), links.join('\n'));
  return join(folder, 'answers.txt');
}

async function homework(args: string[], more: Partial<GradingOptions> = {}): Promise<{ code: number; printed: string; complaint: string }> {
  const said = { printed: '', complaint: '' };
  const code = await runWith(gradeHomeworkCommand, args, {
    print: (text) => void (said.printed += text),
    printError: (text) => void (said.complaint += text),
    patienceMs: 120_000,
    start: await loadBundledStartCodeProcess(),
    ...more,
  });
  return { code, ...said };
}

interface Report {
  readonly seed: number;
  readonly version: string;
  readonly answers: readonly { readonly name: string; readonly verdict: string; readonly passed: boolean; readonly judged: boolean }[];
}

async function verdicts(stage: CoursePart, codes: Record<string, string>): Promise<Record<string, string>> {
  const report = JSON.parse((await homework([answers(stage, codes), '--run-code', '--json'])).printed) as Report;
  for (const { verdict, passed } of report.answers) expect(passed).toBe(verdict === 'passed');
  return Object.fromEntries(report.answers.map(({ name, verdict }) => [name, verdict]));
}

const electing = (code: string): string => editReferenceRaft('  node.currentTerm += 1;\n', `  ${code}\n  node.currentTerm += 1;\n`);

/** Threads that die at once, so that no process is needed. */
const dying: GradingOptions['start'] = (_role, listener) => ({ send: () => listener.onDeath({ is: 'stuck' }), terminate: () => undefined });

onlyInFullTier(it)('numbers rows as the input file does, and doesn’t flag identical one-action answers as copies', async () => {
  const task = await makeTask();
  const [ada = '', bob = ''] = [await makeAnswer(task, 'Ada'), await makeAnswer(task, 'Bob')].map(answerUrl);
  const file = join(folder, 'runs.txt');
  writeFileSync(file, [writeTaskLink(task), ada, ada, bob, bob.slice(0, -20)].join('\n'));
  const { printed } = await homework([file]);
  expect(printed).toMatch(/: 2 of 3 passed\n\nname .* row +to look at\nAda .* 2\nAda .* 3 .*same link as row 2\nBob .* 4\n/);
  const lines = (await homework([file, '--csv'])).printed.trimEnd().split('\n');
  expect(lines[0]).toBe('name,verdict,actions,virtual s,to look at,row');
  expect(lines.slice(1).map((line) => line.split(',').at(-1))).toEqual(['2', '3', '4', '5']);
});

it('passes neither of two students whose shared link could belong to either', async () => {
  const link = answerUrl(await makeAnswer(await makeTask(), 'Ada'));
  const file = join(folder, 'shared.csv');
  writeFileSync(file, `id,link\ns101,${link}\ns102,${link}`);
  expect(await homework([file])).toMatchObject({ code: 1, printed: expect.stringContaining('0 of 2 passed, 2 to review') });
  const { printed } = await homework([file, '--json']);
  expect(JSON.parse(printed)).toMatchObject({ answers: [3, 2].map((sharedWith) => ({ passed: false, sharedWith })) });
});

it('doesn’t pass a student who sent another’s link', async () => {
  const link = answerUrl(await makeAnswer(await makeTask(), 'Ada'));
  const file = join(folder, 'borrowed.csv');
  writeFileSync(file, `name,link\nFay,${link}\nAda,${link}`);
  expect(await homework([file])).toMatchObject({ code: 1, printed: expect.stringContaining('1 of 2 passed') });
  const { printed } = await homework([file, '--json']);
  expect(JSON.parse(printed)).toMatchObject({ answers: [{ passed: false, duplicateOf: 3 }, { passed: true }] });
});

it('exits with 0 if each student’s best answer passes', async () => {
  const link = answerUrl(await makeAnswer(await makeTask(), 'Ada'));
  const file = join(folder, 'twice.csv');
  writeFileSync(file, `name,link\nAda,${link.slice(0, -20)}\nAda,${link}`);
  const { code, printed } = await homework([file, '--json']);
  expect(JSON.parse(printed)).toMatchObject({
    answers: [
      { passed: false, duplicateOf: 3 },
      { passed: true, duplicateOf: null },
    ],
  });
  expect(code).toBe(0);
});

it('exits with 1 if only some students pass', async () => {
  const task = await makeTask();
  const [ada = '', bob = ''] = [await makeAnswer(task, 'Ada'), await makeAnswer(task, 'Bob')].map(answerUrl);
  const file = join(folder, 'mixed.csv');
  writeFileSync(file, `name,link\nAda,${ada}\nBob,${bob.slice(0, -20)}`);
  expect(await homework([file])).toMatchObject({ code: 1, printed: expect.stringContaining('1 of 2 passed') });
});

it('grades runs by the task of --task, and prints CSV with --csv', async () => {
  const task = await makeTask();
  const file = join(folder, 'task.txt');
  writeFileSync(file, answerUrl(await makeAnswer(task, 'Ada')));
  const gradeBy = (given: typeof task) => homework([file, '--csv', '--task', `https://example.org/${writeTaskLink(given)}`]);
  expect(await gradeBy(task)).toMatchObject({ code: 0, printed: expect.stringMatching(/^name,verdict,.*\nAda,passed,/) });
  expect(await gradeBy({ ...task, title: 'Other', goals: [{ kind: 'leaders', count: 2 }] })).toMatchObject({ code: 1 });
});

it('says that --task isn’t a task if it is another kind of link', async () => {
  const run = await homework([answers('stand', { Ann: WHOLE_RAFT }), '--task', '#v1.r.abc']);
  expect(run).toEqual({ code: 2, printed: '', complaint: expect.stringContaining('isn’t a homework task') });
});

it('grades code by the task of --task', async () => {
  const task = writeCodeTaskLink({ title: 'Other', text: '', stage: 'vote' });
  const { printed } = await homework([answers('stand', { Ann: WHOLE_RAFT }), '--run-code', '--json', '--task', task], { start: dying });
  expect(JSON.parse(printed)).toMatchObject({ answers: [{ name: 'Ann', verdict: 'otherTask' }] });
});

it('warns if two tasks have equally many answers, unless --task chooses', async () => {
  const task = await makeTask();
  const runs = [await makeAnswer(task, 'Ada'), await makeAnswer({ ...task, title: 'Other' }, 'Bob')].map(answerUrl);
  const codeTask = { title: task.title, text: '', stage: 'vote' } as const;
  const codes = [codeTask, { ...codeTask, title: 'Other' }].map((each, i) => writeCodeAnswerLink({ task: each, name: `S${i}`, code: '' }));
  const file = join(folder, 'tie.txt');
  for (const [links, taskLink] of [
    [runs, writeTaskLink(task)],
    [codes, writeCodeTaskLink(codeTask)],
  ] as const) {
    const grade = (...args: string[]) => homework([file, '--run-code', '--json', ...args], { start: dying });
    writeFileSync(file, links.join('\n'));
    const { complaint, printed } = await grade();
    expect(complaint).toMatch(/“Other” has as many answers as “Another leader”.*--task/);
    expect(JSON.parse(printed)).toMatchObject({ task: 'Another leader', tiedTask: 'Other' });
    expect((await grade('--task', taskLink)).complaint).toBe('');
    writeFileSync(file, [...links, links[1]].join('\n'));
    expect((await grade()).complaint).toBe('');
  }
});

it('says that the only link to code was cut off, also with --seed', async () => {
  const file = join(folder, 'cut.txt');
  writeFileSync(file, writeCodeAnswerLink({ task: { title: 'Task', text: '', stage: 'vote' }, name: 'Ann', code: 'one' }).slice(0, -9));
  expect(await homework([file, '--run-code', '--seed', '1'])).toMatchObject({ code: 1, printed: expect.stringContaining('was cut off') });
});

/** Writes the files into a new folder, and returns its path. */
function download(files: Record<string, string | Uint8Array>): string {
  const root = mkdtempSync(join(folder, 'download-'));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), content);
  }
  return root;
}

it('grades a folder, and takes the students’ names from Moodle’s folders', async () => {
  const link = answerUrl(await makeAnswer(await makeTask(), 'Ada'));
  const page = `<!DOCTYPE html><p><a href="${link}">${link}</a></p>`;
  const root = download({
    'Ada King_1_assignsubmission_onlinetext/onlinetext.html': page,
    'Bob Ray_2_assignsubmission_onlinetext/onlinetext.html': page,
    'Cy Lee_3_assignsubmission_file/raft.js': '// https://raft.github.io',
    'Di Fox_4_assignsubmission_onlinetext/onlinetext.html': '',
    '.DS_Store': 'junk',
  });
  const { code, printed } = await homework([root, '--json']);
  expect(JSON.parse(printed)).toMatchObject({
    answers: [
      { row: 1, name: 'Ada King', passed: true, file: expect.stringMatching(/Ada King.*onlinetext\.html$/), rowInFile: 1 },
      { row: 2, name: 'Bob Ray', passed: false, duplicateOf: 1 },
      { row: 3, name: 'Cy Lee', verdict: 'unreadable', note: expect.stringMatching(/source code.*raft\.js/) },
      { row: 4, name: 'Di Fox', verdict: 'missing' },
    ],
  });
  expect(code).toBe(1);
});

it('grades several files of code, reads each once, and names a file without an answer', async () => {
  const task = { title: 'Task', text: '', stage: 'vote' } as const;
  const root = download({ 'a.txt': writeCodeAnswerLink({ task, name: 'Ann', code: 'one' }), 'b.txt': 'I forgot.' });
  const args = [join(root, 'a.txt'), root, '--run-code'];
  expect((await homework([...args, '--csv'], { start: dying })).printed).toMatch(/\nAnn,not judged,.*\n.*b\.txt,unreadable,.*,2\n$/);
  const report = JSON.parse((await homework([...args, '--json'], { start: dying })).printed) as Report;
  expect(report.answers).toMatchObject([{ file: join(root, 'a.txt') }, { name: null, file: join(root, 'b.txt') }]);
});

it.each([
  ['all.zip', zipSync({ 'a.txt': Buffer.from('#v1.c.AAAA') }, { level: 0 }), /all\.zip is an archive.* [Uu]npack it/],
  ['raft.js', WHOLE_RAFT, /raft\.js is source code.*Hand in/],
  ['answer.docx', zipSync({}), /answer\.docx is a document/],
  ['empty.txt', '', /empty\.txt is empty/],
])('says why %s has no answers', async (name, content, cause) => {
  const file = join(download({ [name]: content }), name);
  expect(await homework([file])).toEqual({ code: 2, printed: '', complaint: expect.stringMatching(cause) });
});

it('aligns the table by the width of the names in a terminal', async () => {
  const file = join(folder, 'wide.csv');
  writeFileSync(file, `name,link\nAda,${answerUrl(await makeAnswer(await makeTask(), 'Ada'))}\n李小雷,`);
  expect((await homework([file])).printed).toMatch(/Ada {5}passed.*\n李小雷 {2}missing/);
});

it('prints a note with several parts in full', async () => {
  const task = await makeTask();
  const file = join(folder, 'long.csv');
  writeFileSync(file, `name,link\nFay,${answerUrl(await makeAnswer(task, 'Ada'))}\n${writeTaskLink({ ...task, text: '' })}`);
  expect((await homework([file])).printed).toMatch(/row 3 sets the task; .*; the name in the link is “Ada”\n/);
});

it('runs no student’s code without --run-code', async () => {
  const file = answers('vote', { Ann: WHOLE_RAFT });
  expect(await homework([file])).toEqual({ code: 2, printed: '', complaint: expect.stringContaining('--run-code') });
  expect(await homework([file, '--run-code', '--seed', 'x'])).toMatchObject({ code: 2, printed: '' });
});

onlyInFullTier(it)('regrades each submission, including one with a syntax error', async () => {
  const file = answers('vote', { Ann: coursePartSolutionSource('vote'), Ben: coursePartStarterSource('vote'), Cy: 'function (' });
  const { code, printed } = await homework([file, '--run-code']);
  expect(code).toBe(1);
  expect(printed).toMatch(
    /Ann +passed .*the course’s solution\nBen +not yet .*first to fail.*\nCy +not yet +0 of.*\n\nTask: 1 of 3 passed\n$/,
  );
});

onlyInFullTier(it)('isolates submissions: a polyfill or running out of memory doesn’t affect the next grade', async () => {
  const codes = {
    polyfill: `const lists = Object.getPrototypeOf([]);\nlists.at = function (i) { return this[i]; };\n${WHOLE_RAFT}`,
    loop: electing("const all = []; while (node.role !== 'leader') all.push(new Array(1e6).fill(0.5));"),
    heap: electing(UNTRACKED_ALLOCATION_SOURCE),
    right: WHOLE_RAFT,
  };
  expect(await verdicts('stand', codes)).toEqual({ polyfill: 'notYet', loop: 'outOfMemory', heap: 'outOfMemory', right: 'passed' });
});

it('fails an incorrect Raft that patches built-ins to hide its failures', async () => {
  const hides = `
    const lists = Object.getPrototypeOf([]);
    const { filter } = lists;
    const isBad = (item) => item?.status === 'failed' || item?.status === 'waiting';
    Reflect.set(lists, 'filter', function (keeps) {
      return filter.call(this, (item, at, all) => !isBad(item) && keeps(item, at, all));
    });`;
  expect(await verdicts('vote', { cheat: editReferenceRaft('&& isFree', '') + hides })).toEqual({ cheat: 'notYet' });
});

onlyInFullTier(it)('leaks no state between nodes or across a crash, and detects code that turns off savesByHand', async () => {
  const looks = `
    const memo = /./;
    const thrown = (act) => { try { act(); } catch (error) { return error; } };
    const above = Object.getPrototypeOf;
    class Stale extends Error { constructor() { super(); this.name = 'Stale'; this.message = 'old'; } }
    function look(node) {
      if (node.hasLooked) return;
      node.hasLooked = true;
      const table = {};
      table.constructor = table.toString = new Stale().name;
      const places = [memo, above([]), above({}), Math.max, JSON.parse, console.log, Symbol, node.send, above([].values()),
        above(function* () {}), Object.getOwnPropertyDescriptor(above(node), 'id').get, above(thrown(() => null.a)),
        above(thrown(() => structuredClone(look))), thrown(() => look.constructor('return this')()) ?? null];
      if (places.some((place) => place.mark) || RegExp.input === 'mark') throw new Error('Something has survived.');
      for (const place of places) Reflect.set(place, 'mark', true);
      /mark/.test('mark');
    }`;
  const right = coursePartSolutionSource('disk');
  const codes = {
    looks: right.replace(/function onMessage\(.*\{\n/, '$&  look(node);\n') + looks,
    undoes: `${applyEdits(WHOLE_RAFT, 'export const persistentState', 'export const savesByHand = true;\nexport const persistentState')}exports.savesByHand = false;`,
  };
  expect(codes.looks).toContain('  look(node);');
  expect(await verdicts('disk', codes)).toEqual({ looks: 'passed', undoes: 'evades' });
});

it('prints the random seed and the version, and accepts that seed as an option', async () => {
  const file = answers('stand', { Ann: WHOLE_RAFT });
  const report = async (...args: string[]): Promise<Report> =>
    JSON.parse((await homework([file, '--run-code', '--json', ...args], { start: dying })).printed) as Report;
  const drawn = await Promise.all([report(), report(), report()]);
  expect(new Set(drawn.map(({ seed }) => seed)).size).toBeGreaterThan(1);
  expect(await report('--seed', '42')).toMatchObject({ seed: 42, version: packageVersion() });
});

it('prints each row before the next answer runs, and neither passes nor fails what it couldn’t grade', async () => {
  const file = answers('stand', { Ann: WHOLE_RAFT, Ben: `${WHOLE_RAFT};` });
  const log: string[] = [];
  const start: GradingOptions['start'] = (role, listener) => (role === 'answer' && log.push('runs'), dying(role, listener));
  const code = await runWith(gradeHomeworkCommand, [file, '--run-code', '--csv', '--seed', '42'], {
    print: (text) => void log.push(text),
    printError: () => undefined,
    start,
  });
  const row = (name: string): unknown => expect.stringMatching(`^${name},not judged,,.*,42,${packageVersion()},\\d\n$`);
  expect([code, log]).toEqual([
    1,
    ['name,verdict,tests,to look at,seed,version,row\n', 'runs', 'runs', row('Ann'), 'runs', 'runs', row('Ben'), ''],
  ]);
  const report = JSON.parse((await homework([file, '--run-code', '--json'], { start: dying })).printed) as Report;
  expect(report.answers[0]).toMatchObject({ verdict: 'stuck', passed: false, judged: false });
});
