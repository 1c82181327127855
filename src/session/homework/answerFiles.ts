/** Finds homework answers in files, such as a learning platform's download with one file or folder per student. */
import { distinguishNamesakes } from './nameColumns.ts';
import { findSubmissions, type FoundSubmissions, type Submission, type UnreadableFileKind } from './submissions.ts';

export interface AnswerFile {
  /** The file's path, as far as it is known. */
  readonly name: string;
  /** Empty if `kind` is set. */
  readonly text: string;
  readonly kind?: UnreadableFileKind;
}

/** A class's answers as the teacher supplies them: pasted text, or files. */
export type AnswerInput = string | readonly AnswerFile[];

/** Moodle starts the name of a student's folder or file with their name and a number. */
const MOODLE_NAME = /([^/\\]+?)_(\d+)_assignsubmission_/;
/** Canvas starts a file's name with the student's last and first names in one word, and their number. */
const CANVAS_NAME = /(?:^|[/\\])([\p{Ll}\p{Lo}-]+)_(?:LATE_)?(\d{3,})_(?:text\.html$|link\.html$|\d{4,}_[^/\\]+$)/u;
const TASK_FILE = /(^|[/\\])task(\.\w+)?$/i;

/**
 * Finds the submissions in pasted text or in files. The rows of several files are numbered consecutively, and each file but the task's
 * has at least one, so that no student is lost. There are none at all if no file has a link.
 */
export function findClassSubmissions(input: AnswerInput): FoundSubmissions {
  if (typeof input === 'string') return findSubmissions(input);
  if (input.length === 1) return findSubmissions(input[0]?.text ?? '');
  const names = studentNamesInPaths(input);
  const submissions: Submission[] = [];
  const tasks: FoundSubmissions['tasks'][number][] = [];
  for (const [i, file] of input.entries()) {
    const found = submissionsInFile(file, names[i] ?? null);
    for (const { row, link } of found.tasks) tasks.push({ row, link, file: file.name });
    let previous: Submission | undefined;
    for (const each of found.submissions) {
      const row = (submissions.at(-1)?.row ?? 0) + (each.row === previous?.row ? 0 : 1);
      submissions.push({ ...each, row, source: { file: file.name, row: each.row } });
      previous = each;
    }
  }
  return { submissions: submissions.some(({ link }) => link !== null) ? submissions : [], tasks };
}

/** Returns the name of each file's student, or null if its path has none. */
function studentNamesInPaths(files: readonly AnswerFile[]): (string | null)[] {
  const paths = files.map(({ name }) => name.normalize());
  // Files such as `hw_2027_0105_ann.txt` fit Canvas's pattern too, but all begin with the same word.
  const isCanvas = new Set(paths.flatMap((path) => CANVAS_NAME.exec(path)?.[1] ?? [])).size > 1;
  return distinguishNamesakes(
    paths.map((path) => {
      const [, name = '', account = ''] = MOODLE_NAME.exec(path) ?? (isCanvas ? CANVAS_NAME.exec(path) : null) ?? [];
      return { name: name.trim(), account };
    }),
  );
}

/** Finds the submissions in one of several files. `student` is the name in the file's path, if it has one. */
function submissionsInFile({ name, text, kind }: AnswerFile, student: string | null): FoundSubmissions {
  const { submissions, tasks } = findSubmissions(text);
  const answers = submissions.filter(({ link }) => link !== null);
  // Only the teacher's files can choose the task: a list of several rows, or a file that is named for it.
  const isList = answers.length > 1 || (answers.length > 0 && submissions.some((each) => each.name !== null));
  if (student === null && (isList || (tasks.length > 0 && TASK_FILE.test(name)))) return { submissions, tasks };
  if (answers.length > 0) return { submissions: answers.map(({ row, link }) => ({ row, name: student, link, empty: false })), tasks: [] };
  const cause = kind === undefined ? tasks.length > 0 && ({ isTaskLink: true } as const) : { fileKind: kind };
  return { submissions: [{ row: 1, name: student, link: null, empty: kind === undefined && text.trim() === '', ...cause }], tasks: [] };
}
