import { DrawnRow, LogsLessonLayer } from './LogsLessonLayer.tsx';

/** What lessons bring into the logs: one file to fetch. */
export const lessonParts = { DrawnRow, LogsLessonLayer };
