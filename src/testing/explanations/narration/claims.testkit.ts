// Checks the narration's sentences against the run. The tables in claims/ list every sentence that it can show, each with a check of
// what it claims. In their patterns, `@` is a list of nodes, `#` a number and `$` a write.

import { assertDefined } from '../../../base/assert.ts';
import type { Witness } from './witness.testkit.ts';
import { bugClaims } from './claims/bugClaims.testkit.ts';
import { changeClaims } from './claims/changeClaims.testkit.ts';
import { clusterClaims } from './claims/clusterClaims.testkit.ts';
import { menuClaims } from './claims/menuClaims.testkit.ts';
import { outcomeClaims, rowClaims } from './claims/outcomeClaims.testkit.ts';
import { settingClaims } from './claims/settingClaims.testkit.ts';

function compile<T>(claims: Readonly<Record<string, T>>): (text: string) => { pattern: string; check: T; parts: string[] } | null {
  const table = Object.entries(claims).map(([pattern, check]) => {
    const source = pattern.replaceAll('@', '(S\\d(?:(?:, | and )S\\d)*)').replaceAll('#', '(\\w+)').replaceAll('$', 'x = (\\w+)');
    return { pattern, check, regExp: new RegExp(`^${source.replace(/\.$/, '\\.')}$`) };
  });
  return (text) => {
    const found = table.find(({ regExp }) => regExp.test(text));
    return found === undefined ? null : { ...found, parts: found.regExp.exec(text)?.slice(1) ?? [] };
  };
}

const matchSentence = compile({ ...outcomeClaims, ...clusterClaims, ...menuClaims, ...changeClaims, ...settingClaims, ...bugClaims });
const matchRow = compile(rowClaims);

/** Returns the sentences of `text` that are false or unknown, and earlier predictions that failed. Adds the patterns that occurred to `seen`. */
export function untrueSentences(run: Witness, text: string, seen: Set<string>): string[] {
  const untrue = text.split(/(?<=\.) /).filter((sentence) => {
    const claim = matchSentence(sentence);
    if (claim !== null) seen.add(claim.pattern);
    return claim?.check(run, ...claim.parts) !== true;
  });
  return [...untrue, ...run.failedPredictions.splice(0)];
}

/** Returns the rows of *Your writes* that are false, unknown or about the wrong write. */
export function untrueRows(run: Witness, rows: readonly string[]): string[] {
  const writes = run.writes.slice(-3).reverse();
  if (rows.length !== writes.length) return [`${rows.length} rows for ${writes.length} writes`];
  return rows.filter((row, i) => {
    const write = assertDefined(writes[i], 'a write');
    const claim = matchRow(row.replace(`x = ${write.value}: `, ''));
    return claim?.check(run, write, ...claim.parts) !== true;
  });
}
