/**
 * A minimal replacement for the Vitest API that the core's tests use. `describe` and `it` collect tests in a list, which
 * coreRunner.mjs runs without Vitest's workers. `expect` is Vitest's own.
 */
import { format } from 'node:util';
import { JestAsymmetricMatchers, JestChaiExpect, JestExtend } from '@vitest/expect';
import * as chai from 'chai';

/** A collected test. Its name includes its file and the enclosing `describe` titles. */
export interface CoreTest {
  readonly name: string;
  readonly run: () => unknown;
}

type Body = (...args: never[]) => unknown;

for (const plugin of [JestExtend, JestChaiExpect, JestAsymmetricMatchers]) chai.use(plugin);

export const expect = chai.expect;

const tests: CoreTest[] = [];
const around: string[] = [];

/** All collected tests, in order of registration. */
export const coreTests: readonly CoreTest[] = tests;

/** Attributes the tests registered from now on to `file`. */
export function beginFile(file: string): void {
  around.splice(0, around.length, file);
}

/** Builds an `each` function like Vitest's, which formats the title with each row's values and passes them to the body. */
function eachOf(make: (name: string, body: () => unknown) => void) {
  return (rows: readonly unknown[]) =>
    (name: string, body: Body): void => {
      for (const row of rows) {
        const values = Array.isArray(row) ? (row as unknown[]) : [row];
        make(nameOf(name, values), () => body(...(values as never[])));
      }
    };
}

/** Fills in `%s`, `%d` and `%j` with the values in order, ignoring any that are left over. */
function nameOf(name: string, values: readonly unknown[]): string {
  const places = name.match(/%[sdj]/g)?.length ?? 0;
  return format(name, ...values.slice(0, places));
}

function addSuite(name: string, body: () => unknown): void {
  around.push(name);
  const result = body();
  if (result instanceof Promise) throw new Error(`${around.join(' > ')}: a describe of the core's tests may not be asynchronous`);
  around.pop();
}

function addTest(name: string, run: () => unknown): void {
  const whole = [...around, name].join(' > ');
  const namesakes = tests.filter((test) => test.name === whole || test.name.startsWith(`${whole} #`)).length;
  tests.push({ name: namesakes === 0 ? whole : `${whole} #${namesakes + 1}`, run });
}

export const describe = Object.assign(addSuite, { each: eachOf(addSuite) });
export const it = Object.assign(addTest, { each: eachOf(addTest) });
