/** A learner's rule beside the paper's, case by case. */
import { Slipped } from '../../userCode/guards.ts';
import { paperRules } from '../../raft/rules.ts';
import type { Json } from '../../trace/scenario.ts';
import type { RuleExercise } from './ruleExercises.ts';

/** What somebody wrote for a rule, as the core calls it. It throws Slipped. */
export type WrittenRule = (...args: readonly unknown[]) => unknown;

/** One time that a rule is asked. */
export interface RuleCase {
  readonly args: readonly Json[];
  /** What the learner's rule returns, as JavaScript would write it. */
  readonly gives: string;
  /** What the paper's does. */
  readonly wanted: string;
  readonly isRight: boolean;
}

export interface RuleTable {
  readonly right: number;
  readonly of: number;
  /** The first case that is wrong; null: none is. */
  readonly wrong: RuleCase | null;
  /** Which of the exercise's mistakes it is in every case; null: none. */
  readonly mistake: number | null;
}

/** Characters of an answer that are shown. */
const SHOWN_MOST = 120;

/** An answer that the core can't work with, such as 2.5 nodes. It's wrong like any other. */
export class UnusableAnswer {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

/** @throws Slipped, unless the slip is the answer itself */
export function answerOf(written: WrittenRule, args: readonly unknown[]): unknown {
  try {
    return written(...args);
  } catch (error) {
    if (error instanceof Slipped && error.slip.kind === 'badAnswer') return new UnusableAnswer(error.slip.value);
    throw error;
  }
}

/** Asks `written` every case. @throws Slipped */
export function tableOf(exercise: RuleExercise, written: WrittenRule): RuleTable {
  const cases: readonly (readonly unknown[])[] = exercise.cases;
  const answers = cases.map((args) => answerOf(written, args));
  const meanings = cases.map((args, i) => meaningOf(exercise, answers[i], args));
  const isAs = (rule: unknown) => (args: readonly unknown[], i: number) =>
    meanings[i] === meaningOf(exercise, (rule as WrittenRule)(...args), args);
  const rights = cases.map(isAs(paperRules[exercise.rule]));
  const first = rights.indexOf(false);
  const mistake = exercise.mistakes.findIndex(({ decides }) => cases.every(isAs(decides)));
  return {
    right: rights.filter(Boolean).length,
    of: cases.length,
    wrong: first === -1 ? null : caseOf(exercise, cases[first] ?? [], answers[first]),
    mistake: mistake === -1 ? null : mistake,
  };
}

export function caseOf(exercise: RuleExercise, args: readonly unknown[], answer: unknown): RuleCase {
  const wanted = (paperRules[exercise.rule] as WrittenRule)(...args);
  return {
    args: args as Json[],
    gives: shown(answer),
    wanted: shown(wanted),
    isRight: meaningOf(exercise, answer, args) === meaningOf(exercise, wanted, args),
  };
}

/** The rule's numbers by the names that the learner sees. */
export function inHand({ parameters }: RuleExercise, args: readonly Json[]): Readonly<Record<string, Json>> {
  const facts = parameters.startsWith('{') ? (args[0] as Readonly<Record<string, Json>>) : null;
  const names = parameters.match(/\w+/g) ?? [];
  return Object.fromEntries(names.map((name, i) => [name, (facts === null ? args[i] : facts[name]) ?? null]));
}

function meaningOf({ meaning }: RuleExercise, answer: unknown, args: readonly unknown[]): string {
  return literal(meaning === undefined ? answer : (meaning as WrittenRule)(answer, ...args));
}

export function shown(value: unknown): string {
  const text = literal(value);
  return text.length > SHOWN_MOST ? `${text.slice(0, SHOWN_MOST)}…` : text;
}

function literal(value: unknown): string {
  if (value instanceof UnusableAnswer) return value.text;
  if (typeof value === 'string') return `'${value}'`;
  if (typeof value !== 'object' || value === null) return String(value);
  if (Array.isArray(value)) return `[${value.map(literal).join(', ')}]`;
  const fields = Object.entries(value).map(([name, each]) => `${name}: ${literal(each)}`);
  return `{ ${fields.join(', ')} }`;
}
