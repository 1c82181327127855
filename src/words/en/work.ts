/** What takes long, how far it is, and calling it off. */
import { grouped } from '../../base/grouped.ts';
import type { WorkUnderWay } from '../../session/contract/pageState.ts';
import type { WorkProgress } from '../../trace/workProgress.ts';

const titles: Readonly<Partial<Record<WorkUnderWay['op'], string>>> = {
  scenario: 'Opening the scenario',
  seekTime: 'Going to that moment',
  seekEvent: 'Going to that moment',
  branch: 'Going to the other branch',
  step: 'Going to the next event',
  twin: 'Replaying the run with the change',
  follow: 'Bringing the second cluster to this moment',
};

/** `step 3 of 18, 120,000 events, 4,500 ms of virtual time` */
export function progressWords({ step, events, time }: WorkProgress): string {
  const at = step === null ? '' : `step ${grouped(step.number)} of ${grouped(step.of)}, `;
  return `${at}${grouped(events)} ${events === 1 ? 'event' : 'events'}, ${grouped(Math.round(time))} ms of virtual time`;
}

export const work = {
  label: 'Under way',
  title: (op: WorkUnderWay['op']) => titles[op] ?? 'Working',
  percent: (share: number) => `${Math.floor(share * 100)} %`,
  progress: progressWords,
  /** Said aloud now and then. */
  spoken: (title: string, share: number | null) =>
    `${title}${share === null ? '' : `: ${Math.floor(share * 100)} percent`}. Escape cancels it.`,
  cancel: 'Cancel',
  cancelling: 'Cancelling…',
};
