// Finds out whether a student who only presses Play would pass a task, so that the form can warn the teacher.

import { buildSingleBranchFields } from '../contract/singleBranch.ts';
import { gradeRunAnswer } from './gradeRunAnswer.ts';
import type { HomeworkTask } from './task.ts';
import { startingRunForStudent } from './taskStart.ts';

// These limits keep the form responsive. Each sample student replays the task's start.
const MAX_STUDENTS = 30;
const MAX_START_EVENTS = 5000;
const WAITED_EVENTS = 600;

export interface PassesByWaiting {
  readonly passed: number;
  readonly tried: number;
}

/** Grades answers without actions. That none passes doesn't prove that the task needs an action. */
export function countPassesByWaiting(settings: Pick<HomeworkTask, 'start' | 'goals' | 'most' | 'ownSeeds'>): PassesByWaiting {
  const task: HomeworkTask = { ...settings, title: '', text: '', allowed: [] };
  const tried = Math.min(task.ownSeeds ? MAX_STUDENTS : 1, Math.ceil(MAX_START_EVENTS / task.start.run.events));
  const names = Array.from({ length: tried }, (_, i) => `student ${i}`);
  return { passed: names.filter((name) => passesByWaiting(task, name)).length, tried };
}

function passesByWaiting(task: HomeworkTask, name: string): boolean {
  const start = startingRunForStudent(task, name);
  if (start === null) return false;
  const { setup, commands, time, events } = start;
  const branches = buildSingleBranchFields({ endTime: time, endEvents: events + WAITED_EVENTS, commands });
  return gradeRunAnswer({ task, name, run: { ...task.start, run: { ...task.start.run, setup, events, ...branches } } }).kind === 'passed';
}
