/** What a hunt's find can be made into, on the page and on the command line alike. */
import type { HuntFind } from '../../fuzzer/huntFind.ts';
import { RUN_VERSION } from '../../trace/run.ts';
import type { KeptRun } from '../contract/engineProtocol.ts';
import { writeLink } from './link.ts';

/** Its run, paused at the harm. */
export function runOfFind({ run: { commands, version: _version, ...setup }, event, time }: HuntFind, title: string): KeptRun {
  const branch = { id: 0, partedAt: 0, partedAfter: 0, endTime: time, endEvents: event, begunBy: null, commands };
  return { setup, title, story: null, branches: [branch], branch: 0, time, events: event };
}

/** The part of an address from its `#` on. */
export function linkOfFind(find: HuntFind, title: string): string {
  return writeLink({ run: runOfFind(find, title), made: { core: RUN_VERSION, seen: null }, view: null, told: null });
}
