// Renders Explore's section Learn in full: the lessons, challenges and find-the-bug exercises with the user's progress, and which
// Raft rules the user has seen fire.

import { ruleDescriptions, type RuleId } from '../../../raft/ruleDescriptions.ts';
import type { CourseLesson } from '../../../scenarios/course.ts';
import { rulesBeyondFigure2, figure2Boxes, isFigure2Rule, rulesWithExampleRun } from '../../../session/facts/ruleFacts.ts';
import { fewestActionsToSolve } from '../../../session/lessons/practice.ts';
import { translateToPageLanguage, useLazyDialogWords, useLessonWords } from '../../state/language.tsx';
import { lessonsByKind, navigateToLesson, useCourseProgress } from '../../state/lessons/lessonNavigation.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { useSeenRaftRules } from '../../state/rulesSeen.ts';
import { whereToContinue } from '../../state/whereToContinue.ts';
import { CourseList, DoneMark, Part, Row } from './CourseList.tsx';
import { ProgressFooter } from './ProgressFooter.tsx';
import styles from './CourseList.module.css';

const { lesson: lessons, challenge: challenges, bug: findTheBug } = lessonsByKind;

export function LearnSection() {
  const page = usePage();
  // Close Explore explicitly. It closes by itself when another run opens, but reopening the current lesson opens none.
  const open = (id: string): void => void navigateToLesson(page, id);
  return (
    <CourseList>
      <Lessons onOpen={open} />
      <Challenges onOpen={open} />
      <FindTheBug onOpen={open} />
      <RuleCoverage />
      <ProgressFooter />
    </CourseList>
  );
}

interface ListProps {
  readonly onOpen: (id: string) => void;
}

/** The number of the last lesson in each group. */
const GROUP_ENDS = [3, 7, 12, 14, Infinity];

/** Lists all lessons with their questions, and highlights the one to continue with. */
function Lessons({ onOpen }: ListProps) {
  const words = useLessonWords().course;
  const progress = useCourseProgress();
  const ids = lessons.map(({ id }) => id);
  const done = ids.filter((id) => progress[id]?.finished === true).length;
  const next = whereToContinue(ids, progress, ({ finished }) => finished) ?? (done === 0 ? ids[0] : null);
  const row = ({ id, number, name, question, minutes, steps }: CourseLesson) => {
    const known = progress[id];
    const isDone = known?.finished === true;
    return (
      <Row
        key={id}
        number={number}
        name={name}
        about={question}
        steps={steps.map((_, i) => isDone || known?.done.includes(i) === true)}
        end={id === next ? known === undefined ? words.start : words.resume : isDone ? <DoneMark /> : words.minutes(minutes)}
        isNext={id === next}
        onClick={() => onOpen(id)}
      />
    );
  };
  return (
    <Part id="lessons" title={words.lessons} detail={words.detail(lessons.length)} note={words.done(done, lessons.length)}>
      {words.groups.map((name, i) => (
        <section key={name} className={styles.group} aria-label={name}>
          <h4>{name}</h4>
          <ul>{lessons.filter(({ number }) => number > (GROUP_ENDS[i - 1] ?? 0) && number <= (GROUP_ENDS[i] ?? 0)).map(row)}</ul>
        </section>
      ))}
    </Part>
  );
}

function Challenges({ onOpen }: ListProps) {
  const words = useLessonWords().course;
  const progress = useCourseProgress();
  return (
    <Part id="challenges" title={words.challenges} note={words.actions}>
      <ul>
        {challenges.map(({ id, number, name, steps, question }) => {
          const fewest = steps.reduce((sum, step) => (step.kind === 'do' ? sum + fewestActionsToSolve(step) : sum), 0);
          const end = (
            <>
              {progress[id]?.finished === true && <DoneMark />} {words.actionsOf(progress[id]?.actions ?? null, fewest)}
            </>
          );
          return <Row key={id} number={number} name={name} about={question} end={end} onClick={() => onOpen(id)} />;
        })}
      </ul>
    </Part>
  );
}

function FindTheBug({ onOpen }: ListProps) {
  const words = useLessonWords().course;
  const progress = useCourseProgress();
  const isDone = (id: string): boolean => progress[id]?.finished === true;
  const found = findTheBug.filter(({ id }) => isDone(id)).length;
  return (
    <Part id="bugs" title={words.bugs} detail={words.bugsDetail} note={words.found(found, findTheBug.length)}>
      <ul className={styles.columns}>
        {findTheBug.map(({ id, number, name }) => (
          <Row key={id} number={number} name={name} end={isDone(id) && <DoneMark />} onClick={() => onOpen(id)} />
        ))}
      </ul>
    </Part>
  );
}

/** The boxes of the paper's Figure 2 as this page groups them. The rules for all node roles form one group. */
const groups: readonly {
  readonly name: 'keeps' | 'askedForVote' | 'sentEntries' | 'nodes' | 'beyond';
  readonly rules: readonly RuleId[];
}[] = [
  { name: 'keeps', rules: figure2Boxes[0].rules },
  { name: 'askedForVote', rules: figure2Boxes[1].rules },
  { name: 'sentEntries', rules: figure2Boxes[2].rules },
  { name: 'nodes', rules: figure2Boxes.slice(3).flatMap(({ rules }) => rules) },
  { name: 'beyond', rules: rulesBeyondFigure2 },
];

/** Shows a square for each rule, filled once the rule has fired in any run on this device. */
function RuleCoverage() {
  const { coverage, rules: short } = useLazyDialogWords().figure2;
  const seen = useSeenRaftRules();
  const count = (rules: readonly RuleId[]): number => rules.filter((rule) => seen.has(rule)).length;
  return (
    <Part id="rules" title={coverage.title} note={coverage.of(count(rulesWithExampleRun), rulesWithExampleRun.length)}>
      <dl>
        {groups.map(({ name, rules }) => (
          <div key={name} className={styles.seenGroup}>
            <dt>{coverage.groups[name]}</dt>
            <dd>
              <span className={styles.squares} aria-hidden>
                {rules.map((rule) => (
                  <i
                    key={rule}
                    data-seen={seen.has(rule) || undefined}
                    title={isFigure2Rule(rule) ? short[rule] : translateToPageLanguage(ruleDescriptions[rule].sentence)}
                  />
                ))}
              </span>
              <span className={styles.count}>{coverage.of(count(rules), rules.length)}</span>
            </dd>
          </div>
        ))}
      </dl>
    </Part>
  );
}
