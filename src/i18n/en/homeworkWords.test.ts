/** Tests how the rows of a class's table are attributed and counted, for both kinds of homework. No student's code runs here. */
import { beforeAll, describe, expect, it } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { homeworkWords } from './homeworkWords.ts';
import { writeRaftCourseWords } from './writeRaftWords.ts';
import { classResultTotals, gradeClassSubmissions } from '../../session/homework/batch.ts';
import { answerUrl, HomeworkTestPage, makeAnswer, makeTask } from '../../session/homework/class.testkit.ts';
import { classCodeResultTotals, type CodeAnswerRow, parseClassCodeAnswers } from '../../session/homework/codeBatch.ts';
import { writeCodeAnswerLink, writeCodeTaskLink } from '../../session/homework/codeHomework.ts';
import { markDuplicateSubmissions } from '../../session/homework/duplicates.ts';
import { writeTaskLink } from '../../session/homework/taskLinks.ts';

/** `old` is an earlier wording of the task, `bob` and `zoe` pass, and `unfinished` is Bob's too. */
type Links = Record<'old' | 'bob' | 'zoe' | 'unfinished', string>;

const runs = {
  kind: 'runs',
  async makeLinks(): Promise<Links> {
    const task = await makeTask();
    return {
      old: writeTaskLink({ ...task, text: 'Old' }),
      bob: answerUrl(await makeAnswer(task, 'Bob', 5)),
      zoe: answerUrl(await makeAnswer(task, 'Zoë Müller', 9)),
      unfinished: answerUrl({ task, name: 'Bob', run: (await HomeworkTestPage.begin(task, 'Bob')).run }),
    };
  },
  grade: (...lines: string[]) => {
    const batch = runToCompletion(gradeClassSubmissions(lines.join('\n'), null));
    return { ...classResultTotals(batch), verdicts: batch.rows.map(homeworkWords.rowVerdict), notes: batch.rows.map(homeworkWords.note) };
  },
};

const code = {
  kind: 'code',
  makeLinks(): Promise<Links> {
    const task = { title: 'Votes', text: '', stage: 'vote' } as const;
    return Promise.resolve({
      old: writeCodeTaskLink({ ...task, text: 'Old' }),
      bob: writeCodeAnswerLink({ task, name: 'Bob', code: 'one' }),
      zoe: writeCodeAnswerLink({ task, name: 'Zoë Müller', code: 'two' }),
      unfinished: writeCodeAnswerLink({ task, name: 'Bob', code: 'wrong' }),
    });
  },
  grade: (...lines: string[]) => {
    const withGrade = (row: CodeAnswerRow): CodeAnswerRow =>
      row.verdict.kind === 'notRun'
        ? { ...row, verdict: { kind: row.answer?.code === 'wrong' ? 'notYet' : 'passed', passed: 1, of: 1, first: null } }
        : row;
    const rows = markDuplicateSubmissions(parseClassCodeAnswers(lines.join('\n'), null)?.rows.map(withGrade) ?? []);
    const { verdict, note } = writeRaftCourseWords.homework;
    return { ...classCodeResultTotals(rows), verdicts: rows.map(verdict), notes: rows.map(note) };
  },
};

describe.each([runs, code])('a table of $kind', (homework) => {
  const { grade } = homework;
  let old: string, bob: string, zoe: string, unfinished: string;
  beforeAll(async () => {
    ({ old, bob, zoe, unfinished } = await homework.makeLinks());
  });

  it('lists a student who sent a task’s link, and doesn’t grade by that task', () => {
    expect(grade('name,link', `Bob,${bob}`, `Ivy,${old}`)).toMatchObject({
      passed: 1,
      students: 2,
      notes: ['', 'a link to a task, not to an answer'],
    });
    expect(grade(`Ivy,${old}`, `Bob,${bob}`).verdicts).toEqual(['missing', 'passed']);
    expect(grade('sheet,email,link', `HW1,i@u.edu,${old}`, `HW1,b@u.edu,${bob}`).verdicts).toEqual(['missing', 'passed']);
    expect(grade('name,link', `Bob,${old} ${bob}`).verdicts).toEqual(['passed']);
    expect(grade('name,link,comment', `Bob,${bob},${old}`, `Zoë,${zoe},`).passed).toBe(2);
  });

  it('is graded by the task that the teacher linked, and says where that link is', () => {
    for (const line of [old, `${old},`, `,${old}`, `Task,${old}`, `HW1,${old}`]) {
      expect(grade(line, 'name,link', `Bob,${bob}`).verdicts).toEqual(['other task']);
      expect(grade(line, `Bob,${bob}`).verdicts).toEqual(['other task']);
      expect(grade('name,link', `Bob,${bob}`, line).notes).toEqual([expect.stringContaining('row 3 sets the task')]);
    }
    expect(grade(bob, old).notes).toEqual([expect.stringContaining('row 2 sets the task')]);
    expect(grade('name,task,link', `Bob,${old},${bob}`, 'Hal,,').verdicts).toEqual(['other task', 'missing']);
    expect(grade('name,Aufgabe,link', `Bob,${old},${bob}`, `Hal,${old},`).verdicts).toEqual(['other task', 'missing']);
  });

  it('counts the best of several links in a row', () => {
    for (const cells of [`"${unfinished} sorry, this one: ${bob}."`, `${bob} ${unfinished} ${bob}`, `${bob},${unfinished}`])
      expect(grade('name,link', `Bob,${cells}`)).toMatchObject({ passed: 1, students: 1, notCounted: 1 });
    expect(grade('name,link', `Bob,${unfinished} ${bob}`).notes[0]).toContain('another link in this row counts');
  });

  it('credits a shared link to the only student whose name fits, and doesn’t flag that student', () => {
    for (const [copier, author, link] of [
      ['Fay Lee', 'Bob Ray', bob],
      ['fay@bob.edu', 'bob7@uni.edu', bob],
      ['Bobby', '"Ray, Bob"', bob],
      ['Al Müller', 'Muller Zoe', zoe],
    ])
      expect(grade('name,link', `${copier},${link}`, `${author},${link}`)).toMatchObject({
        students: 2,
        passed: 1,
        invalid: 1,
        verdicts: ['not their link', 'passed'],
        notes: [expect.stringMatching(/same link as row 3; the name in the link is/), ''],
      });
    expect(grade('name,link', `Fay,${unfinished}`, `Bob,${unfinished}`, `Bob,${bob}`).notes[0]).toContain('same link as row 3');
  });

  it('counts a student who sent another’s link once, by their own answer if there is one', () => {
    expect(grade('name,link', `Fay,${bob}`, `Fay,${zoe}`, `Bob,${bob}`, `Zoë Müller,${zoe}`)).toMatchObject({
      students: 3,
      passed: 2,
      verdicts: ['not their link', 'not counted', 'passed', 'passed'],
    });
    expect(grade('name,link', `Zoë,${bob}`, `Zoë,${zoe}`, `Bob,${bob}`)).toMatchObject({
      students: 2,
      passed: 2,
      verdicts: ['not counted', 'passed', 'passed'],
    });
  });

  it('credits nobody with a shared link if the names don’t decide', () => {
    for (const [one, other] of [
      ['s101', 's102'],
      ['Bob Lee', 'Bob Ray'],
    ])
      expect(grade('name,link', `${one},${bob}`, `${other},${bob}`)).toMatchObject({
        students: 2,
        passed: 0,
        toReview: 2,
        invalid: 0,
        verdicts: ['to review', 'to review'],
        notes: [3, 2].map((row) => `same link as row ${row}; the name in the link is “Bob”`),
      });
    expect(grade('name,link', `s101,${bob}`, `s101,${bob}`).verdicts).toEqual(['passed', 'not counted']);
    expect(grade('name,link', `s101,${bob}`, `s102,${bob}`, `s102,${zoe}`).verdicts).toEqual(['to review', 'not counted', 'passed']);
  });

  it('asks for a review of a link that names a classmate who didn’t send it', () => {
    expect(grade('name,link', `Fay Lee,${bob}`, 'Bob,')).toMatchObject({
      passed: 0,
      verdicts: ['to review', 'missing'],
      notes: ['the name in the link is “Bob”, as in row 3', 'no link'],
    });
    expect(grade('name,link', `Zoë,${bob}`, `Zoë,${zoe}`, 'Bob,').verdicts).toEqual(['not counted', 'passed', 'missing']);
  });

  it('says that a repeated link may be a copy, if it found no column of names', () => {
    expect(grade('a,b,link', `Bob,Ray,${bob}`, `Fay,Lee,${bob}`).notes[1]).toMatch(/may be another student.*“Name”/);
    expect(grade(bob, bob).notes[1]).toBe('not counted: same link as row 1');
  });

  it('names the cause of a garbled name', () => {
    const notes = grade('name,link', 'Èâàí Ïåòðîâ,', 'ÍõÎ°,', 'Þórður Ævarsson,', `Bob,${bob}`).notes;
    expect(notes.map((each) => each.includes('UTF-8'))).toEqual([true, true, false, false]);
  });

  it('mentions the name in a link only if it stands out', () => {
    const mention = 'the name in the link is “Bob”';
    expect(grade('name,link', `Bob Ray,${bob}`, `zoemuller@uni.edu,${zoe}`).notes).toEqual(['', '']);
    expect(grade('id,link', `s101,${bob}`, `s102,${zoe}`).notes).toEqual(['', '']);
    expect(grade('name,link', `Fay,${bob}`, `Zoë,${zoe}`).notes).toEqual([mention, '']);
    expect(grade('id,link', `s101,${bob}`, `s102,${unfinished}`).notes).toEqual([mention, expect.stringContaining(mention)]);
  });
});
