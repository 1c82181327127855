/** Homework as data: what a teacher asks of a run, and what came of it. Both travel as links; no server knows of them. */
import type { CommandType, RecordedCommand, RunCommand } from '../../trace/command.ts';
import type { VirtualMs } from '../../trace/names.ts';
import type { LinkContents } from '../links/linkContents.ts';
import type { TaskGoal } from './goals.ts';

/** A run with one branch, at a moment, and the core that made it. */
export type HeldRun = Pick<LinkContents, 'run' | 'made'>;

export interface Task {
  readonly title: string;
  /** What there is to do, in the teacher's words. */
  readonly text: string;
  /** Ends where the task begins. */
  readonly start: HeldRun;
  readonly allowed: readonly ActionKind[];
  /** It is done when all hold at once. */
  readonly goals: readonly TaskGoal[];
  /** Most actions, and most virtual time since it began; null: as much as it takes. */
  readonly most: { readonly actions: number | null; readonly ms: VirtualMs | null };
  /** Everybody gets another seed, made from the name, and with it a cluster that begins alike and goes on differently. */
  readonly ownSeeds: boolean;
}

/** It holds its task, so that its link alone can be judged. */
export interface HomeworkAnswer {
  readonly task: Task;
  readonly name: string;
  readonly run: HeldRun;
}

export const TITLE_MAX = 80;
export const TEXT_MAX = 1000;
export const NAME_MAX = 80;
export const GOALS_MAX = 5;

/** What may be used is said in a few words, so commands that serve one purpose go together. */
export const actionKinds = [
  'request',
  'crash',
  'restart',
  'pause',
  'cut',
  'timeout',
  'message',
  'members',
  'clients',
  'conditions',
] as const;
export type ActionKind = (typeof actionKinds)[number];

const kindsOfCommands: Readonly<Record<CommandType, ActionKind>> = {
  propose: 'request',
  read: 'request',
  crash: 'crash',
  restart: 'restart',
  pause: 'pause',
  resume: 'pause',
  partition: 'cut',
  cut: 'cut',
  heal: 'cut',
  campaign: 'timeout',
  heartbeat: 'timeout',
  timer: 'timeout',
  deliver: 'message',
  drop: 'message',
  duplicate: 'message',
  delay: 'message',
  hold: 'message',
  take: 'message',
  change: 'members',
  transfer: 'members',
  addNode: 'members',
  compact: 'members',
  startClient: 'clients',
  stopClient: 'clients',
  network: 'conditions',
  disk: 'conditions',
  write: 'conditions',
  slow: 'conditions',
  clockRate: 'conditions',
  advance: 'conditions',
};

/** What somebody did with this command; null: nobody gave it, a process has died by itself. */
export function actionOf(command: RunCommand): ActionKind | null {
  return command.type === 'crash' && command.reason !== undefined ? null : kindsOfCommands[command.type];
}

export function actionsIn(commands: readonly RecordedCommand[]): readonly ActionKind[] {
  return commands.map(({ command }) => actionOf(command)).filter((action) => action !== null);
}
