// Renders Explore's section Write Raft in full: the parts of the course, the finished Raft, and the single-rule exercises.

import { stepsOfCoursePart } from '../../../grader/course/courseSteps.ts';
import { ruleExercises } from '../../../grader/rules/ruleExercises.ts';
import { courseParts } from '../../../grader/testList.ts';
import { exerciseIds, firstUnsolvedExercise, ruleExerciseIds, useExerciseProgress } from '../../state/editor/exercises.ts';
import { useLazyDialogWords, useLessonWords, useWriteRaftWords } from '../../state/language.tsx';
import { usePage } from '../../state/PageProvider.tsx';
import { whereToContinue } from '../../state/whereToContinue.ts';
import { CourseList, DoneMark, Part, Row } from './CourseList.tsx';
import { ProgressFooter } from './ProgressFooter.tsx';
import { navigateToEditor, navigateToExercise } from '../../state/lazyModes.ts';

export function WriteRaftSection() {
  const page = usePage();
  const { list: words, stages, tests, rules } = useWriteRaftWords();
  const { entries, finishedRaft } = useLazyDialogWords().explore;
  const { course } = useLessonWords();
  const progress = useExerciseProgress();
  // The editor and the grader are loaded only when an exercise opens.
  const open = (id: string): void => void navigateToExercise(page, id);
  const openFinished = (): void => void navigateToEditor(page);
  const isDone = (id: string): boolean => progress[id]?.done === true;
  const started = whereToContinue(exerciseIds, progress, ({ done }) => done);
  const next = started ?? exerciseIds.find((id) => !isDone(id));
  const parts = [
    { name: words.oneRule, about: words.oneRuleAbout, ids: ruleExerciseIds },
    ...courseParts.map((part) => ({
      name: tests.stages[part],
      about: stages[part].about,
      ids: stepsOfCoursePart(part).map(({ id }): string => id),
    })),
  ];
  return (
    <CourseList>
      <Part id="parts" title={entries.parts} detail={words.detail}>
        <ul>
          {parts.map(({ name, about, ids }, number) => {
            const done = ids.filter(isDone).length;
            const isNext = next !== undefined && ids.includes(next);
            const count = done === ids.length ? <DoneMark /> : words.done(done, ids.length);
            return (
              <Row
                key={name}
                number={number}
                name={name}
                about={about}
                steps={number === 0 ? [] : ids.map(isDone)}
                end={isNext ? (started === null ? course.start : course.resume) : count}
                isNext={isNext}
                onClick={() => open(isNext ? next : firstUnsolvedExercise(ids))}
              />
            );
          })}
        </ul>
      </Part>
      <Part id="editor" title={finishedRaft.title}>
        <ul>
          <Row name={entries.editor} about={finishedRaft.about} onClick={openFinished} />
        </ul>
      </Part>
      <Part id="rules" title={entries.oneRule} note={course.done(ruleExerciseIds.filter(isDone).length, ruleExerciseIds.length)}>
        <ul>
          {ruleExercises.map(({ rule }, i) => {
            const id = ruleExerciseIds[i] ?? '';
            const { name, question } = rules[rule];
            return <Row key={rule} number={i + 1} name={name} about={question} end={isDone(id) && <DoneMark />} onClick={() => open(id)} />;
          })}
        </ul>
      </Part>
      <ProgressFooter />
    </CourseList>
  );
}
