import { expect, it } from 'vitest';
import { importTexts } from '../../importers/read.testkit.ts';
import { changeJson } from './logReport.ts';

function changeOn(day: string): object | undefined {
  const line = (time: string, id: string, became: string) => `${day} ${time}.000000 I | raft: ${id.repeat(8)} became ${became}\n`;
  const trace = importTexts(
    line('01:59:50', 'a1', 'leader at term 2') + line('01:59:59', 'a1', 'follower at term 2'),
    line('03:00:01', 'b2', 'leader at term 3'),
  );
  return trace.why.flatMap((report) => report.changes.map((change) => changeJson(trace, report, change))).at(-1);
}

it('has maySpanClockChange only for an outage across a skipped hour', () => {
  expect(changeOn('2026-03-29')).toHaveProperty('maySpanClockChange', true);
  expect(changeOn('2026-03-30')).not.toHaveProperty('maySpanClockChange');
});
