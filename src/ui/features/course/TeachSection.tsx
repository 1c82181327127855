// Renders Explore's section Teach in full: the prepared lectures, homework, and the documents for teachers.

import { documents } from 'virtual:teachingDocuments';
import { lecturePlans } from '../../../scenarios/course.ts';
import { downloadTextFile } from '../../state/files.ts';
import { useLazyDialogWords } from '../../state/language.tsx';
import { findLesson } from '../../state/lessons/lessonNavigation.ts';
import { setPresenting, showOverlayPage } from '../../state/mode.ts';
import { showPagePart } from '../../state/pageParts.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { navigateToLecture } from '../../state/presenting/presentation.ts';
import { CourseList, Part, Row } from './CourseList.tsx';

/** The documents link to each other by these file names. */
const fileNames = { quiz: 'quiz.md', answers: 'quiz-answers.md', notes: 'lectures.md' } as const;

const download = (file: keyof typeof documents): void => downloadTextFile(documents[file], file, 'text/markdown');

export function TeachSection() {
  const page = usePage();
  const words = useLazyDialogWords().explore.teach;
  return (
    <CourseList>
      <Part id="lectures" title={words.lectures} detail={words.lecturesDetail}>
        <ul>
          {lecturePlans.map((plan) => (
            <Row
              key={plan.minutes}
              name={words.lecture(plan.minutes)}
              about={plan.parts.map(({ lesson }) => findLesson(lesson)?.name).join(' · ')}
              end={words.lessons(plan.parts.length)}
              onClick={() => void navigateToLecture(page, plan)}
            />
          ))}
          <Row {...words.present} onClick={() => setPresenting(true)} />
        </ul>
      </Part>
      <Part id="homework" title={words.homework} detail={words.homeworkDetail}>
        <ul>
          <Row {...words.set} onClick={() => showOverlayPage('homework')} />
          <Row {...words.check} onClick={() => showPagePart('homework', 'answers')} />
        </ul>
      </Part>
      <Part id="documents" title={words.documents} detail={words.documentsDetail}>
        <ul>
          {(['quiz', 'answers', 'notes'] as const).map((id) => (
            <Row key={id} {...words.files[id]} end={words.download} onClick={() => download(fileNames[id])} />
          ))}
        </ul>
      </Part>
    </CourseList>
  );
}
