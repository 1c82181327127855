/** Turns a counterexample from the fuzzer into a run or a share link. Both the page and the command line use it. */
import type { FuzzCounterexample } from '../../fuzzer/fuzzTypes.ts';
import { RUN_VERSION } from '../../trace/run.ts';
import type { SavedRun } from '../contract/engineProtocol.ts';
import { buildSingleBranchFields } from '../contract/singleBranch.ts';
import { writeRunLink } from './link.ts';

/** Builds the run for a fuzzer counterexample, with playback positioned at the event in which it fails. */
export function counterexampleToSavedRun(
  { run: { commands, version: _version, ...setup }, event, time }: FuzzCounterexample,
  title: string,
): SavedRun {
  const branches = buildSingleBranchFields({ endTime: time, endEvents: event, commands });
  return { setup, title, story: null, ...branches, time, events: event };
}

/** Returns a share link to the counterexample, as a URL fragment starting with `#`. */
export function counterexampleToLink(counterexample: FuzzCounterexample, title: string): string {
  return writeRunLink({
    run: counterexampleToSavedRun(counterexample, title),
    made: { core: RUN_VERSION, seen: null },
    view: null,
    told: null,
  });
}
