/**
 * Checks the documents for teachers against the code. Each quiz question has a run: its table must match the run's state, and its
 * marked answer must be the one that holds when the run continues. The listed lectures must be those that the page offers.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { courseLessons, lecturePlans } from '../../scenarios/course.ts';
import { findDifferences } from '../../scenarios/expectation.ts';
import { runScenario } from '../../scenarios/runner.ts';
import { decodeScenario } from '../../scenarios/decode/decode.ts';
import { createSameThreadSimulation } from '../../session/engine/inlineWorld.ts';
import type { Json, ScenarioNodeState, ScenarioState } from '../../trace/scenario.ts';
import { englishScenarioReasonFormatter } from '../../i18n/en/scenarioReasons.ts';

interface Question {
  readonly cluster: object;
  readonly before: readonly object[];
  readonly then: readonly object[];
  /** For each option's letter, the state to expect if that option is correct. */
  readonly claims: Readonly<Record<string, Json>>;
}

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');
const questions = JSON.parse(read('quiz.json')) as readonly Question[];
const quiz = read('../../../docs/teach/quiz.md').split(/^### /m).slice(1);
const answers = read('../../../docs/teach/quiz-answers.md').split(/^### /m).slice(1);
const teaching = read('../../../docs/teach/lectures.md');

function stateAfter({ cluster }: Question, steps: readonly object[]): ScenarioState {
  const options = { noOpOnElection: false };
  const scenario = decodeScenario(JSON.stringify({ version: 1, cluster: { options, ...cluster }, network: { mode: 'manual' }, steps }));
  const { reports, state } = runScenario(
    scenario,
    createSameThreadSimulation(scenario.setup, { thorough: true }),
    englishScenarioReasonFormatter,
  );
  expect(reports).toEqual([]);
  expect(state.violations).toEqual([]);
  return state;
}

/** A row of a question's table. */
function row([id, { up, role, term, logTerms, commitIndex }]: [string, ScenarioNodeState]): string {
  return `| ${id} | ${up ? role : 'down'} | ${term} | ${logTerms.join(' ') || '–'} | ${up ? commitIndex : '–'} |`;
}

it('every quiz question has a run and an answer', () => {
  expect([quiz.length, answers.length]).toEqual([questions.length, questions.length]);
});

describe.each(questions.map((question, i) => [i + 1, question] as const))('question %d', (number, question) => {
  const text = quiz[number - 1] ?? '';

  it('has a table that matches the simulated state', () => {
    const { nodes } = stateAfter(question, question.before);
    expect(text.split('\n').filter((line) => /^\| S\d /.test(line))).toEqual(Object.entries(nodes).map(row));
  });

  it('has exactly one correct option, which matches the answer key', () => {
    const state = stateAfter(question, [...question.before, ...question.then]);
    const right = Object.entries(question.claims).flatMap(([letter, claim]) =>
      [...findDifferences(claim, state)].length === 0 ? [letter] : [],
    );
    expect(text.match(/^- \*\*[A-D]\*\*/gm)?.map((line) => line[4])).toEqual(Object.keys(question.claims));
    expect(right).toEqual([/^\d+\. .*: ([A-D])$/m.exec(answers[number - 1] ?? '')?.[1]]);
  });
});

it.each(lecturePlans.map((talk) => [talk.minutes, talk] as const))(
  'lectures.md matches the page’s plan for the %d-minute lecture',
  (minutes, { introMinutes, parts }) => {
    const [, plan = ''] = teaching.split(`## ${minutes} minutes`);
    let from = introMinutes;
    const rows = parts.map(({ lesson, minutes: length }) => {
      const begins = from;
      from += length;
      return `| ${begins} | ${courseLessons.find(({ id }) => id === lesson)?.name} |`;
    });
    expect(from).toBeLessThanOrEqual(minutes);
    expect(
      plan
        .split('\n## ')[0]
        ?.split('\n')
        .map((line) => rows.find((each) => line.startsWith(each)))
        .filter(Boolean),
    ).toEqual(rows);
  },
);

it('lectures.md lists every lesson with its link', () => {
  expect(courseLessons.filter(({ id, name }) => !teaching.includes(`| ${name} | \`#lesson=${id}\` |`)).map(({ name }) => name)).toEqual([]);
});
