import { expect, it } from 'vitest';
import { assertDefined } from '../../../base/assert.ts';
import { importNamedTexts, loadExcerpts } from '../../../importers/read.testkit.ts';
import { indexLogEvents } from '../../../session/importedLogs/eventIndexes.ts';
import { ImportedLogs } from '../../../session/importedLogs/logs.ts';
import { defaultSelection } from './leaderSelection.ts';
import { selectedMoment } from './selectedMoment.ts';

it('the start of a process with several Raft groups is shown in the group that is being explained', () => {
  const trace = importNamedTexts(loadExcerpts('restarts.txt').get('rabbitWiped') ?? []);
  const logs = new ImportedLogs({ trace, texts: [], verdicts: [], signs: [], ...indexLogEvents(trace) });
  const selectedLine = assertDefined(
    trace.events.findLast(({ kind }) => kind === 'start'),
    'a start',
  );
  const moments = trace.why.map((report) => selectedMoment({ logs, selectedLine, leaderSelection: defaultSelection([report]) }));
  expect(moments.map((moment) => trace.lanes[trace.events.laneOf(moment)]?.cluster)).toEqual([0, 1]);
});
