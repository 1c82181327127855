/** Compares the answer for a recording of a real cluster with the faults that were injected while it was made. */
import { importNamedTexts, leadersAndViolations } from '../importers/read.testkit.ts';
import type { LeaderLossCause, MemberState } from '../importers/why/leaderReport.ts';
import type { FilteredLogSubset } from './lessEvidence.ts';

interface RecordedFault {
  readonly node: string;
  readonly from: number;
  readonly until: number;
  /** The causes and states that describe it correctly. */
  readonly truths: readonly (LeaderLossCause | MemberState)[];
}

const TRUTHS: Readonly<Record<string, RecordedFault['truths']>> = {
  KILL: ['ended', 'down'],
  TERM: ['stopped', 'moved', 'ended', 'down'],
  STOP: ['stalled', 'frozen'],
  move: ['moved'],
  outrank: ['moved'],
};
/** The actions that end by themselves. MongoDB schedules a priority takeover one election timeout ahead. */
const DURATION_MS: Readonly<Record<string, number>> = { move: 0, outrank: 10_000 };
/** A fault can still be reported for this long after it was undone. */
const RECOVERY_MS = 6000;

/** Parses lines of the form `TIME ACTION NODE`. A signal's effect lasts until the next action on that node. */
export function parseRecordedFaults(text: string): RecordedFault[] {
  const rows = text.split('\n').map((line) => line.split(' '));
  return rows.flatMap(([time = '', action = '', node = ''], i) => {
    const truths = TRUTHS[action];
    const end = action in DURATION_MS ? time : (rows.slice(i + 1).find((row) => row[2] === node)?.[0] ?? time);
    return truths === undefined ? [] : { node, truths, from: Date.parse(time), until: Date.parse(end) + (DURATION_MS[action] ?? 0) };
  });
}

/** Each name of a recorded node ends in its number: `n2`, `n2@localhost`, `127.0.0.1:27012`. */
const nodeOf = (name: string): string => `n${/(\d)\D*$/.exec(name)?.[1]}`;

/** Returns each violation, cause and member state in the answer that no injected fault accounts for. */
export function findUnfoundedClaims(
  { how, files }: FilteredLogSubset,
  faults: readonly RecordedFault[],
  trace = importNamedTexts(files),
): string[] {
  // Before the first fault, the members are still starting.
  const isFounded = (who: readonly string[], at: number, named: RecordedFault['truths']): boolean =>
    at < (faults[0]?.from ?? 0) ||
    who.every((name) =>
      faults.some(
        ({ node, from, until, truths }) =>
          node === nodeOf(name) && at >= from && at <= until + RECOVERY_MS && named.some((each) => truths.includes(each)),
      ),
    );
  const describe = (certain: boolean, what: string, at: number): string =>
    `${certain ? 'certainly' : 'probably'} ${what} at ${new Date(at).toJSON()}`;
  const claims = trace.why.flatMap(({ changes, memberStates, twoLeaders }) => [
    ...twoLeaders.map(() => 'two leaders'),
    ...changes
      .filter(
        ({ cause, who, at, isTie, rivals = [] }) =>
          cause !== 'unknown' && !isFounded(who, at, isTie === true ? [cause, ...rivals] : [cause]),
      )
      .map(({ certain, cause, who, at }) => describe(certain, `cause ${cause} of ${who.join()}`, at)),
    ...memberStates
      .filter(
        ({ member, state, from, alternatives }) =>
          state !== 'up' && state !== 'unknown' && !isFounded([member], from, [state, ...alternatives]),
      )
      .map(({ certain, state, member, from }) => describe(certain, `${member} ${state}`, from)),
  ]);
  return [...leadersAndViolations(trace).filter((each) => !each.includes(' leads ')), ...claims].map((claim) => `${how}: ${claim}`);
}
