/**
 * An independent checker for exported full traces. It runs every check in this folder on the trace's text and shares no code with
 * the simulator.
 */
import { commitsByQuorum, followersCommitVerifiedOnly, leadersHaveCommittedEntries, matchIndexIsDurable } from './commits.ts';
import { membershipChangesAreSafe, latestConfigInForce } from './configs.ts';
import { diskWritesAreAtomic, persistsBeforeSending } from './disks.ts';
import { oneLeaderPerTerm, oneVotePerTerm, termsNeverFall, votesForUpToDateLogs, electionWinnersBecomeLeaders } from './elections.ts';
import type { TraceFileLine, TraceLineCheck } from './format.ts';
import { committedEntriesNeverChange, followersCutConflictsOnly, leadersAppendOnly, logsMatch } from './logs.ts';
import { messagesAreAccountedFor } from './messages.ts';
import { eventsInOrder, requestsAnsweredOnce } from './order.ts';
import { preVotesChangeNothing } from './preVotes.ts';
import { stateMatchesLogReplay } from './replay.ts';

const checks: Readonly<Record<string, () => TraceLineCheck>> = {
  eventsInOrder,
  messagesBalance: messagesAreAccountedFor,
  requestsAnsweredOnce,
  disksChangeByWrites: diskWritesAreAtomic,
  persistsBeforeSending,
  termsNeverFall,
  oneVotePerTerm,
  votesForUpToDateLogs,
  oneLeaderPerTerm,
  wonElectionsAreTaken: electionWinnersBecomeLeaders,
  logsMatch,
  leadersAppendOnly,
  followersCutConflictsOnly,
  committedIsForEver: committedEntriesNeverChange,
  commitsByQuorum,
  followersCommitWhatIsProven: followersCommitVerifiedOnly,
  leadersAreComplete: leadersHaveCommittedEntries,
  matchIsHeld: matchIndexIsDurable,
  stateIsReplayed: stateMatchesLogReplay,
  latestConfigInForce,
  changesAreSafe: membershipChangesAreSafe,
  preVotesChangeNothing,
};

export interface TraceProblem {
  readonly event: number;
  /** The name of the check that failed. */
  readonly check: string;
  readonly detail: string;
}

/** The version of the trace format that the checks understand. */
const FORMAT = 2;

/** Thrown when the text isn't an exported trace of all of a run's events, in the supported format. The message gives the reason. */
export class UnknownTrace extends Error {
  override readonly name = 'UnknownTrace';
}

/**
 * Runs all checks on an NDJSON trace and returns the problems in event order.
 * @throws UnknownTrace if the text isn't a full trace in the supported format
 */
export function checkTrace(text: string): TraceProblem[] {
  const running = Object.entries(checks).map(([name, create]) => ({ name, check: create() }));
  const found: TraceProblem[] = [];
  let before: TraceFileLine | null = null;
  for (const [i, written] of text.split('\n').entries()) {
    if (written === '') continue;
    const line = readLine(written, i + 1);
    if (before === null) checkStart(line);
    for (const { name, check } of running) {
      for (const detail of check({ line, before })) found.push({ event: line.id, check: name, detail });
    }
    before = line;
  }
  if (before === null) throw new UnknownTrace('There is no line in this trace.');
  return found;
}

function readLine(written: string, number: number): TraceFileLine {
  try {
    return JSON.parse(written) as TraceFileLine;
  } catch {
    throw new UnknownTrace(`Line ${number} of this trace isn’t JSON.`);
  }
}

/** Rejects anything but a full trace in the supported format, since another format would produce false violations. */
function checkStart(line: Partial<TraceFileLine> | null): void {
  const { kind, format } = line ?? {};
  if (format !== undefined && format !== FORMAT) {
    throw new UnknownTrace(
      `This trace has format ${format}, and this checker reads format ${FORMAT}. Use the checker of the version that wrote it.`,
    );
  }
  if (kind !== 'start' || format === undefined) throw new UnknownTrace('This isn’t a full trace. Write one with --trace FILE --full.');
}

export const traceCheckNames = Object.keys(checks);
