/** The course: all lessons in their order. A new one is a file and two lines here; `lessons/README.md` tells how to write it. */
import type { Json } from '../trace/scenario.ts';
import { type NamedLesson, readLessons } from './lesson/readLesson.ts';
import whyAgree from './lessons/01-why-agree-at-all.json' with { type: 'json' };
import firstElection from './lessons/02-first-election.json' with { type: 'json' };
import randomTimeouts from './lessons/03-random-timeouts.json' with { type: 'json' };
import aWrite from './lessons/04-a-write.json' with { type: 'json' };
import theLab from './lessons/05-the-lab.json' with { type: 'json' };
import cutInTwo from './lessons/06-cut-in-two.json' with { type: 'json' };
import whatTheClientSees from './lessons/07-what-the-client-sees.json' with { type: 'json' };
import oldLeaderReturns from './lessons/08-old-leader-returns.json' with { type: 'json' };
import whoMayWin from './lessons/09-who-may-win.json' with { type: 'json' };
import figure7 from './lessons/10-figure-7.json' with { type: 'json' };
import figure8 from './lessons/11-figure-8.json' with { type: 'json' };
import lateAndTwice from './lessons/12-late-and-twice.json' with { type: 'json' };
import theDisk from './lessons/13-the-disk.json' with { type: 'json' };
import snapshots from './lessons/14-snapshots.json' with { type: 'json' };
import newMembers from './lessons/15-new-members.json' with { type: 'json' };
import keepingALeader from './lessons/16-keeping-a-leader.json' with { type: 'json' };
import reads from './lessons/17-reads.json' with { type: 'json' };
import farApart from './lessons/18-far-apart.json' with { type: 'json' };
import handingOver from './lessons/19-handing-over.json' with { type: 'json' };
import theLimits from './lessons/20-the-limits.json' with { type: 'json' };

/** By the names that links and the kept progress use. */
const documents = {
  'why-agree-at-all': whyAgree,
  'first-election': firstElection,
  'random-timeouts': randomTimeouts,
  'a-write': aWrite,
  'the-lab': theLab,
  'cut-in-two': cutInTwo,
  'what-the-client-sees': whatTheClientSees,
  'old-leader-returns': oldLeaderReturns,
  'who-may-win': whoMayWin,
  'figure-7': figure7,
  'figure-8': figure8,
  'late-and-twice': lateAndTwice,
  'the-disk': theDisk,
  snapshots: snapshots,
  'new-members': newMembers,
  'keeping-a-leader': keepingALeader,
  reads: reads,
  'far-apart': farApart,
  'handing-over': handingOver,
  'the-limits': theLimits,
} satisfies Readonly<Record<string, Json>>;

export type CourseLesson = NamedLesson;

export const course: readonly CourseLesson[] = readLessons(documents);
