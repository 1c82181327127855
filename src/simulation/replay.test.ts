import { expect, it } from 'vitest';
import type { RecordedCommand } from '../trace/command.ts';
import { SimulationDriver, testRunSetup } from './driver.testkit.ts';

it('an invalid recorded command becomes an event with the refusal reason, and the replay continues', () => {
  const commands: RecordedCommand[] = [
    { time: 0, afterEvents: 0, command: { type: 'crash', node: 'S1' } },
    { time: 0, afterEvents: 1, command: { type: 'crash', node: 'S1' } },
    { time: 0, afterEvents: 2, command: { type: 'drop', message: 77 } },
    { time: 5, afterEvents: 3, command: { type: 'campaign', node: 'S9' } },
    { time: 6, afterEvents: 4, command: { type: 'campaign', node: 'S2' } },
  ];
  const driver = new SimulationDriver(testRunSetup(), commands);
  driver.runUntil(100);
  expect(driver.events.slice(0, 5).map(({ kind, time, refused }) => [kind, time, refused])).toEqual([
    ['command', 0, undefined],
    ['command', 0, { kind: 'isAlready', node: 'S1', status: 'down' }],
    ['command', 0, { kind: 'notInFlight', message: 77 }],
    ['command', 5, { kind: 'unknownNode', node: 'S9', known: ['S1', 'S2', 'S3'] }],
    ['command', 6, undefined],
  ]);
  expect(driver.node('S2').role).toBe('leader');
});

it('a new command during a replay discards the remaining recorded commands', () => {
  const commands: RecordedCommand[] = [{ time: 50, afterEvents: 0, command: { type: 'crash', node: 'S1' } }];
  const driver = new SimulationDriver(testRunSetup(), commands);
  driver.runFor(20);
  driver.apply({ type: 'pause', node: 'S2' });
  driver.runFor(100);
  expect(driver.observed('S1').status).toBe('up');
  expect(driver.simulation.toRun().commands).toEqual([{ time: 20, afterEvents: 0, command: { type: 'pause', node: 'S2' } }]);
});
