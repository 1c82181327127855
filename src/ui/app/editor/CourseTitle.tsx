// The left side of the top bar in a task of the Write Raft course: the part, the progress through it, and a menu of all parts.

import { stepsOfCoursePart, usesBuiltInPeers } from '../../../grader/course/courseSteps.ts';
import { type CoursePart, courseParts } from '../../../grader/testList.ts';
import type { MenuAction } from '../../components/menuEntry.ts';
import { useOpenCourseExercise, useResetCode } from '../../features/editor/TaskColumn.tsx';
import { useRuleExerciseVerdict } from '../../features/editor/RuleColumn.tsx';
import { useTestResults } from '../../features/editor/TestList.tsx';
import {
  type CourseExercise,
  type RuleExerciseRef,
  adjacentExerciseId,
  firstUnsolvedExercise,
  ruleExerciseIds,
  useExerciseProgress,
} from '../../state/editor/exercises.ts';
import { navigateToExercise } from '../../state/lazyModes.ts';
import { getTestRunner, STUDENT_CODE_NODE_ID } from '../../state/editor/testResults.ts';
import { useWriteRaftWords } from '../../state/language.tsx';
import { showOverlayPage } from '../../state/mode.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { OpenRunTitle } from '../frame/OpenRunTitle.tsx';

interface CourseTitleProps {
  readonly onLeave: () => void;
}

export function CourseTitle(props: CourseTitleProps) {
  const open = useOpenCourseExercise();
  if (open === null) return null;
  return open.is === 'step' ? <StepTitle {...props} open={open} part={open.step.part} /> : <RuleTitle {...props} open={open} />;
}

function StepTitle(props: CourseTitleProps & { open: CourseExercise; part: CoursePart }) {
  const page = usePage();
  const { cluster } = useWriteRaftWords();
  const watch = (all: boolean): MenuAction => ({
    label: cluster.watch(all ? null : STUDENT_CODE_NODE_ID),
    run: () => void getTestRunner(page).showDemoRun(all),
  });
  const more = usesBuiltInPeers(props.part) ? [watch(false), watch(true)] : [watch(true)];
  return <Title {...props} more={more} isSolved={useTestResults().result?.kind === 'passed'} />;
}

function RuleTitle(props: CourseTitleProps & { open: RuleExerciseRef }) {
  const { verdict, isStale } = useRuleExerciseVerdict(props.open);
  return <Title {...props} isSolved={!isStale && verdict?.is === 'right'} />;
}

/** `isSolved` is about the text in the editor, which may have changed since the open task was saved as done. */
function Title({
  open,
  isSolved,
  more = [],
  onLeave,
}: CourseTitleProps & { open: CourseExercise; isSolved: boolean; more?: MenuAction[] }) {
  const page = usePage();
  const { column: words, list, tests } = useWriteRaftWords();
  const progress = useExerciseProgress();
  const reset = useResetCode();
  const parts = [
    { name: list.oneRule, ids: ruleExerciseIds },
    ...courseParts.map((part) => ({ name: tests.stages[part], ids: stepsOfCoursePart(part).map(({ id }) => id) })),
  ];
  const part = parts.find(({ ids }) => ids.some((id) => id === open.id));
  if (part === undefined) return null;
  const at = part.ids.findIndex((id) => id === open.id);
  const adjacent = ([-1, 1] as const).flatMap((by) => {
    const id = adjacentExerciseId(open.id, by);
    return id === null ? [] : [{ label: words.adjacent(by), run: () => void navigateToExercise(page, id) }];
  });
  const entries = parts.map((each) => ({
    label: each.name,
    checked: each === part,
    ...(each.ids.every((id) => (id === open.id ? isSolved : progress[id]?.done === true)) ? { shortcut: words.done } : {}),
    run: () => void navigateToExercise(page, firstUnsolvedExercise(each.ids)),
  }));
  return (
    <OpenRunTitle
      kind={words.part(parts.indexOf(part), courseParts.length)}
      name={part.name}
      progress={{
        at,
        of: part.ids.length,
        menu: { label: words.parts, entries: [...entries, 'separator', { label: words.course, run: () => showOverlayPage('write') }] },
      }}
      more={[...adjacent, ...more, reset]}
      onLeave={onLeave}
    />
  );
}
