// Loads the built-in teaching material: the lessons of the course, the challenges, the "Find the bug" exercises, and lecture
// plans made of lessons.

import type { Json } from '../trace/scenario.ts';
import commitWithoutWriting from './challenges/commit-without-writing.json' with { type: 'json' };
import deafLeader from './challenges/deaf-leader.json' with { type: 'json' };
import electS4 from './challenges/elect-s4.json' with { type: 'json' };
import loseAWrite from './challenges/lose-a-write.json' with { type: 'json' };
import majorityLost from './challenges/majority-lost.json' with { type: 'json' };
import nineNodes from './challenges/nine-nodes.json' with { type: 'json' };
import nobodyAsks from './challenges/nobody-asks.json' with { type: 'json' };
import nobodyLasts from './challenges/nobody-lasts.json' with { type: 'json' };
import staleLease from './challenges/stale-lease.json' with { type: 'json' };
import threeLeaders from './challenges/three-leaders.json' with { type: 'json' };
import document from './find-the-bug.json' with { type: 'json' };
import { type LessonWithId, readLessons } from './lesson/readLesson.ts';
import { type FindTheBugLesson, readFindTheBugLessons } from './lesson/readFindTheBug.ts';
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

// The course. To add a lesson, put a file in `lessons/`, import it and list it here. `lessons/README.md` explains how to write one.

/** The lesson documents by id. Links and saved progress refer to lessons by these ids. */
const lessonDocuments = {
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
  snapshots,
  'new-members': newMembers,
  'keeping-a-leader': keepingALeader,
  reads,
  'far-apart': farApart,
  'handing-over': handingOver,
  'the-limits': theLimits,
} satisfies Readonly<Record<string, Json>>;

export type CourseLesson = LessonWithId;

/** All lessons of the course, sorted by number. */
export const courseLessons: readonly CourseLesson[] = readLessons(lessonDocuments);

// Challenges: each sets a goal that the user reaches by operating the cluster, after at most two questions. They use the lesson
// format. To add one, put a file in `challenges/`, import it and list it here.

const challengeDocuments = {
  'elect-s4': electS4,
  'three-leaders': threeLeaders,
  'deaf-leader': deafLeader,
  'nine-nodes': nineNodes,
  'lose-a-write': loseAWrite,
  'stale-lease': staleLease,
  'commit-without-writing': commitWithoutWriting,
  'nobody-asks': nobodyAsks,
  'nobody-lasts': nobodyLasts,
  'majority-lost': majorityLost,
} satisfies Readonly<Record<string, Json>>;

/** All challenges (puzzles in the lesson format), sorted by number. They are numbered separately from the lessons. */
export const challengeLessons: readonly LessonWithId[] = readLessons(challengeDocuments);

// One lesson in the plan for a lecture, with the minutes that it takes in front of a class. `docs/teach/lectures.md` describes
// the rest of each lecture.

export interface TimedLectureLesson {
  /** The id of a lesson of the course. */
  readonly lesson: string;
  readonly minutes: number;
}

/** A plan for one lecture: the lessons to present, in order, and the time that each takes. */
export interface LecturePlan {
  /** The length of the whole lecture, including its introduction and conclusion. */
  readonly minutes: number;
  /** The minutes before the first lesson. */
  readonly introMinutes: number;
  readonly parts: readonly TimedLectureLesson[];
}

export const lecturePlans: readonly LecturePlan[] = [
  {
    minutes: 50,
    introMinutes: 3,
    parts: [
      { lesson: 'first-election', minutes: 9 },
      { lesson: 'a-write', minutes: 7 },
      { lesson: 'cut-in-two', minutes: 9 },
      { lesson: 'who-may-win', minutes: 8 },
      { lesson: 'figure-8', minutes: 10 },
    ],
  },
  {
    minutes: 90,
    introMinutes: 10,
    parts: [
      { lesson: 'why-agree-at-all', minutes: 8 },
      { lesson: 'first-election', minutes: 9 },
      { lesson: 'a-write', minutes: 7 },
      { lesson: 'cut-in-two', minutes: 9 },
      { lesson: 'old-leader-returns', minutes: 9 },
      { lesson: 'who-may-win', minutes: 8 },
      { lesson: 'figure-8', minutes: 10 },
      { lesson: 'the-disk', minutes: 9 },
    ],
  },
];

// The "Find the bug" exercises, one for each known bug, in the order in which the known bugs are registered. `lessons/README.md`
// explains how to write them.

export const findTheBugLessons: readonly FindTheBugLesson[] = readFindTheBugLessons(document);
