/**
 * Checks that no view claims success wrongly. Each view that can say "holds", "passes" or "nothing wrong" is rendered in a state
 * where it must say so, and in states where it must not.
 */
import { fireEvent, screen } from '@testing-library/dom';
import type { ReactNode } from 'react';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { ClientHistoryChecker } from '../../checking/linearizability/clientHistoryChecker.ts';
import { runFuzzer } from '../../fuzzer/fuzzer.ts';
import type { FuzzProgress } from '../../fuzzer/fuzzTypes.ts';
import { WHOLE_RAFT } from '../../userCode/sources/wholeRaft.ts';
import type { InvariantStatus } from '../../session/contract/frame.ts';
import type { PageController } from '../../session/contract/page.ts';
import { threeNodeSetup } from '../../session/engine/page.testkit.ts';
import { parseClassCodeAnswers, type CodeAnswerRow } from '../../session/homework/codeBatch.ts';
import { writeCodeAnswerLink } from '../../session/homework/codeHomework.ts';
import { trustCode } from '../../session/page/code/consent.ts';
import { englishWords } from '../../i18n/en/en.ts';
import { writeRaftCourseWords } from '../../i18n/en/writeRaftWords.ts';
import { loadPopupComponents } from '../../ui/components/Menu.tsx';
import { CodeSubmissionsTable } from '../../ui/features/homework/CodeHomework.tsx';
import { getBackgroundFuzzer, backgroundFuzzStore } from '../../ui/features/fuzzer/backgroundFuzzer.ts';
import { BackgroundFuzzStatus } from '../../ui/features/fuzzer/CounterexampleColumn.tsx';
import { FuzzPanel } from '../../ui/features/fuzzer/FuzzPanel.tsx';
import { fuzzStore, type FuzzTestState } from '../../ui/features/fuzzer/fuzzStore.ts';
import { InvariantList } from '../../ui/features/invariants/InvariantList.tsx';
import { InvariantsStatusBadge } from '../../ui/features/invariants/InvariantsStatusBadge.tsx';
import { useStepUnitDisabledReason } from '../../ui/features/transport/StepButtons.tsx';
import { RuleVerdictView } from '../../ui/features/editor/RuleColumn.tsx';
import { editorStore } from '../../ui/state/editor/editorStore.ts';
import { CourseTitle } from '../../ui/app/editor/CourseTitle.tsx';
import * as files from '../../ui/state/files.ts';
import { openExercise, showRuleExerciseSolution, showExerciseSolution } from '../../ui/state/editor/openExercise.ts';
import {
  findCourseExercise,
  saveExerciseProgress,
  exerciseProgressOf,
  type RuleExerciseRef,
  ruleExerciseIds,
} from '../../ui/state/editor/exercises.ts';
import { ExercisePresentationView, PresentedExerciseCode } from '../../ui/app/editor/CourseParts.tsx';
import { onlyInFullTier } from '../sweep.ts';
import { standInForJobs } from './support/sandboxJobs.ts';
import { openViewTab, type ViewTab } from './support/singleView.tsx';
import { finishWork, passTimeUntil } from './support/time.ts';
import { click } from './support/input.ts';
import { settle, settleAfter } from './support/page.tsx';

let page: PageController;
let show: ViewTab['show'];

beforeEach(async () => {
  ({ page, show } = await openViewTab());
});

/** Returns a view's markup, because an icon or an attribute can claim success too. */
const html = async (view: ReactNode): Promise<string> => (await show(view)).innerHTML;
const textOf = (markup: string): string => markup.replaceAll(/<[^>]*>/g, '');
const CHECK_MARK = 'lucide-check';

const violation = { property: '', time: 5, event: 9, detail: { kind: 'noVoter', node: 'S1', index: 2 } as const, nodes: [], index: null };

function setInvariants(change: (invariant: InvariantStatus) => Partial<InvariantStatus>): void {
  page.first.store.setState(({ frame }) => ({
    frame: { ...frame, invariants: frame.invariants.map((each) => ({ ...each, ...change(each) })) },
  }));
}

const WhyNotStepByViolation = () => useStepUnitDisabledReason()('violation');

describe('the invariants', () => {
  const HOLDS = new RegExp(`${CHECK_MARK}|5/5|hold`);
  const pills = async (): Promise<string[]> => [await html(<InvariantsStatusBadge />), await html(<InvariantsStatusBadge short />)];

  it('don’t read as holding once the linearizability check has given up', async () => {
    for (const pill of await pills()) expect(pill).toContain(CHECK_MARK);
    expect(await html(<WhyNotStepByViolation />)).toContain(englishWords.transport.grain.noViolation);

    vi.spyOn(ClientHistoryChecker.prototype, 'verdict', 'get').mockReturnValue('unknown');
    await settleAfter(page.newRun(threeNodeSetup));
    for (const pill of await pills())
      expect([pill, textOf(pill)]).toEqual([expect.not.stringMatching(HOLDS), expect.stringMatching(/unknown/)]);
    expect(await html(<WhyNotStepByViolation />)).not.toContain(englishWords.transport.grain.noViolation);
    const lines = (await html(<InvariantList onGo={() => undefined} />)).match(/<li.*?<\/li>/g) ?? [];
    expect(lines.filter((line) => !line.includes(CHECK_MARK)).map(textOf)).toEqual([expect.stringMatching(/Linearizability.*unknown$/)]);
  });

  it('don’t read as holding when any one is violated, also outside the paper’s five', async () => {
    const { invariants } = page.first.store.getState().frame;
    expect(invariants.filter(({ figure3 }) => !figure3).length).toBeGreaterThan(5);
    for (const { property } of invariants) {
      setInvariants((each) => ({ violation: each.property === property ? violation : null }));
      for (const pill of await pills()) expect([pill.includes(CHECK_MARK), textOf(pill)]).toEqual([false, `${property} violated`]);
    }
  });
});

describe('fuzzing with no counterexample', () => {
  const clean: FuzzProgress = { phase: 'done', runs: 10, incomplete: 0, unreproduced: 0, events: 1000, arms: [], counterexample: null };
  const weak = [{ incomplete: 5 }, { unreproduced: 1 }];
  const NOTHING_WRONG = new RegExp(`${CHECK_MARK}|no failure|none had failed`, 'i');

  function panel(progress: Partial<FuzzProgress>, end: NonNullable<FuzzTestState['end']>['is']): Promise<string> {
    const result = { ...clean, ...progress };
    const choice = { kind: 'core', bug: '', faults: [] } as const;
    fuzzStore.setState({
      test: { text: null, choice, seed: 1, found: [], seconds: 1, progress: result, end: { is: end, result, error: 'x' } },
    });
    return html(<FuzzPanel />);
  }

  it('has a check mark in the panel only if it has ended, and most runs were checked and none failed', async () => {
    expect(await panel({}, 'done')).toContain(CHECK_MARK);
    for (const progress of weak) expect(await panel(progress, 'done')).not.toMatch(NOTHING_WRONG);
    for (const end of ['stuck', 'failed'] as const) expect(await panel({}, end)).not.toMatch(NOTHING_WRONG);
  });

  it('doesn’t say that nothing had broken when it’s cancelled after a run failed', async () => {
    expect(await panel({ phase: 'searching' }, 'cancelled')).toMatch(NOTHING_WRONG);
    for (const progress of [...weak, { runs: 0 }, { phase: 'shrinking' } as const])
      expect(await panel(progress, 'cancelled')).not.toMatch(NOTHING_WRONG);
  });

  /** Runs one round of background fuzzing, in which each job has the given result. */
  async function inBackground(text: string, hunt: FuzzProgress, findAgain: 'unknown' | null = null): Promise<void> {
    standInForJobs({ hunt: () => hunt, findAgain: () => findAgain });
    trustCode(text);
    getBackgroundFuzzer().setCode('mine', { text }, true);
    await passTimeUntil(() => backgroundFuzzStore.getState().phase === 'resting');
  }

  it.each([[{ incomplete: 1 }, true], ...weak.map((each) => [each, false] as const)] as const)(
    'in the background, with %j, says “no failure”: %s',
    async (progress, isClean) => {
      // The status line tells the fuzzer which code the editor has, so it must be rendered first.
      const status = await show(<BackgroundFuzzStatus />);
      await inBackground(WHOLE_RAFT, { ...clean, ...progress });
      expect(status.textContent).toMatch(isClean ? /^9 runs .*no failure/ : /^No verdict/);
    },
  );

  it.each([
    [null, true],
    ['unknown', false],
  ] as const)('in the background, when a counterexample’s rerun is %s, calls it fixed: %s', async (findAgain, isFixed) => {
    const { counterexample } = runToCompletion(runFuzzer({ bugs: ['half-is-enough'] }, 1, { polish: 0 }));
    await inBackground('wrong', { ...clean, counterexample });
    await inBackground('changed', clean, findAgain);
    expect(backgroundFuzzStore.getState()).toMatchObject({ counterexample: null, fixed: isFixed ? counterexample : null });
  });
});

describe('Write Raft', () => {
  beforeEach(async () => {
    standInForJobs();
    await loadPopupComponents();
  });

  const type = (change: (text: string) => string): void =>
    editorStore.getState().open?.kept.replace(change(editorStore.getState().text), 'version');
  const title = <CourseTitle onLeave={() => undefined} />;
  /** Counts the parts that the top bar's menu marks as done. `click` would wait for the verdict on an edit. */
  const doneParts = async (): Promise<number> => {
    if (screen.queryByRole('menu') === null) fireEvent.keyDown(screen.getByTitle('Parts'), { key: 'Enter' });
    await finishWork();
    return screen.getByRole('menu').textContent.split(writeRaftCourseWords.column.done).length - 1;
  };

  it('a step is passed, in the menu of parts and in the presenter, only while the editor has the text that passed', async () => {
    const place = findCourseExercise('terms') ?? expect.unreachable();
    const presented = async (): Promise<string> => {
      await finishWork();
      return screen.getByTestId('slide').querySelector('[class*=test_]')?.outerHTML ?? expect.unreachable();
    };
    const expectFailure = async (): Promise<void> => expect(await settle().then(presented)).toContain('data-is="notYet"');
    const GOOD = /data-is="passed"|All \d+ tests pass/;
    saveExerciseProgress('vote', { done: true });
    expect(await settleAfter(openExercise(page, place.id))).toBe(true);
    await show(
      <>
        {title}
        <div data-testid="slide">
          <ExercisePresentationView onNotes={() => undefined} />
        </div>
      </>,
    );
    await expectFailure();
    expect([await doneParts(), exerciseProgressOf(place.id)?.done]).toEqual([0, false]);

    showExerciseSolution(place);
    await settle();
    expect(await presented()).toMatch(GOOD);
    expect(await doneParts()).toBe(1);
    saveExerciseProgress('vote', { done: false });
    expect(await doneParts()).toBe(0);
    saveExerciseProgress('vote', { done: true });

    type((text) => text.replace('isFree && isUpToDate', 'true'));
    expect([await presented(), await doneParts()]).toEqual([expect.not.stringMatching(GOOD), 0]);
    await expectFailure();
    expect([await presented(), await doneParts()]).toEqual([expect.not.stringMatching(GOOD), 0]);
  });

  onlyInFullTier(it)('a solved rule says that every property holds only while that is so on the stage', async () => {
    const place = findCourseExercise('rule/quorumSize') as RuleExerciseRef;
    const markupOf = async (testId: string): Promise<string> => {
      await finishWork();
      return screen.getByTestId(testId).innerHTML;
    };
    const ruling = (): Promise<string> => markupOf('ruling');
    for (const id of ruleExerciseIds) saveExerciseProgress(id, { done: id !== place.id });
    await settleAfter(openExercise(page, place.id));
    await show(
      <>
        {title}
        <div data-testid="ruling">
          <RuleVerdictView place={place} />
        </div>
        <div data-testid="slide">
          <PresentedExerciseCode />
        </div>
      </>,
    );
    showExerciseSolution(place);
    await settle();
    expect(await ruling()).toContain(writeRaftCourseWords.rule.clean);
    const solved = await doneParts();

    for (const change of [{ violation }, { violation: null, undecided: true } as const]) {
      setInvariants(({ property }) => (property === 'Linearizability' ? change : {}));
      expect(await ruling()).toContain('data-verdict="right"');
      expect(await ruling()).not.toContain(writeRaftCourseWords.rule.clean);
    }

    const GOOD = new RegExp(`${CHECK_MARK}|${writeRaftCourseWords.rule.headlines.right}|${writeRaftCourseWords.rule.clean}`);
    showRuleExerciseSolution(place, place.exercise.temptingMistake);
    expect([await markupOf('slide'), await doneParts()]).toEqual([expect.not.stringMatching(GOOD), solved - 1]);
    await settle();
    expect(await ruling()).toContain('data-verdict="wrong"');
    expect([await markupOf('slide'), await doneParts()]).toEqual([expect.not.stringMatching(GOOD), solved - 1]);
  });
});

it('code homework counts as passed only the graded answers that are no duplicates, in the totals, the table and the CSV', async () => {
  const link = (name: string, code: string): string =>
    writeCodeAnswerLink({ task: { title: 'Task', text: '', stage: 'vote' }, name, code });
  const passed = { kind: 'passed', passed: 2, of: 2, first: null } as const;
  const handed: readonly (readonly [string, string, CodeAnswerRow['verdict'], string])[] = [
    ['Ann', link('Ann', 'a'), { ...passed, kind: 'notYet', passed: 1 }, 'not counted'],
    ['Ben', link('Ann', 'b'), passed, 'not their link'],
    ['Ann', link('Ann', 'b'), passed, 'passed'],
    ['Ann', link('Ann', 'c'), passed, 'not counted'],
    ['Cy', link('Cy', 'd'), { kind: 'stuck' }, 'not judged'],
    ['Di', link('Di', 'e'), { kind: 'evades', stage: 'disk' }, 'not yet'],
    ['Ed', link('Ed', 'f'), { kind: 'outOfMemory' }, 'not yet'],
    ['Flo', link('Flo', 'g'), { kind: 'notRun' }, 'not run'],
  ];
  const read =
    parseClassCodeAnswers(`name,link\n${handed.map(([name, hash]) => `${name},${hash}`).join('\n')}`, null) ?? expect.unreachable();
  const rows = read.rows.map((row, i) => ({ ...row, verdict: handed[i]?.[2] ?? expect.unreachable() }));
  const save = vi.spyOn(files, 'downloadTextFile').mockReturnValue();
  const markup = await html(<CodeSubmissionsTable batch={{ ...read, rows, terms: { seed: 1, version: '1' } }} />);

  const totals = [...markup.matchAll(/<strong>([^<]+)<\/strong> ([^<]*)/g)].map(([, count, what]) => `${count} ${what}`);
  expect(totals).toEqual(['1 of 6 passed', '2 not yet', '1 not judged', '1 without a valid answer', '2 not counted']);
  const cells = markup.match(/<td[^>]*data-is.*?<\/td>/g) ?? [];
  expect(cells.map(textOf)).toEqual(handed.map((each) => each[3]));
  expect(cells.filter((cell) => cell.includes(CHECK_MARK) || cell.includes('data-is="passed"'))).toEqual([cells[2]]);

  await click('Save as CSV');
  const [, ...lines] = (save.mock.calls[0]?.[0] ?? '').trim().split('\n');
  expect(lines.map((line) => line.split(',', 2))).toEqual(handed.map(([name, , , verdict]) => [name, verdict]));
});
