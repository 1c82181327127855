import { describe, expect, it } from 'vitest';
import { libraryScenarios } from '../../scenarios/library.ts';
import { didRuleAffectEvent } from '../../trace/ruleFirings.ts';
import { replayEventWithBug } from './dryRun.ts';
import { openScenario } from './scenarioDocuments.ts';
import { TestPage } from './page.testkit.ts';
import { minimalFailureReasonFormatter } from '../../scenarios/decodedScenario.ts';

describe('replaying an event with a bug switched on', () => {
  it('commits the entry that the commit rule held back, and leaves the run unchanged', async () => {
    const page = new TestPage();
    const figure8 = libraryScenarios.find(({ id }) => id === 'figure-8-overwritten')?.text ?? '';
    page.applyUpdate(await openScenario(page.engine, figure8, minimalFailureReasonFormatter));
    page.applyUpdate(await page.engine.seekEvent(Infinity));
    const { eventCount } = page.state.frame;
    const held = page.state.events.find(({ notes }) => notes.some(({ what }) => what === 'commitHeld'));
    if (held === undefined) throw new Error('Figure 8 has a commit that is held back');
    const other = replayEventWithBug(page.engine.history, held.id, 'commits-old-term');
    expect(other?.notes.map(({ what }) => what)).toContain('commitAdvanced');
    expect(other?.id).toBe(held.id);
    // An event that doesn't involve that rule is unaffected.
    const voted = page.state.events.find((event) => didRuleAffectEvent(event, 'logIsUpToDate'));
    expect(replayEventWithBug(page.engine.history, voted?.id ?? 0, 'commits-old-term')).toBeNull();
    page.applyUpdate(await page.engine.seekEvent(Infinity));
    expect(page.state.frame.eventCount).toBe(eventCount);
    expect(page.state.events.find(({ id }) => id === held.id)).toEqual(held);
  });
});
