/** Converts a class's answers to and from the text that the browser stores. Pasted text is stored as it is, and files as JSON. */
import type { AnswerFile, AnswerInput } from './answerFiles.ts';

export function serializeAnswers(input: AnswerInput): string {
  return typeof input === 'string' ? input : JSON.stringify(input);
}

export function parseSavedAnswers(saved: string): AnswerInput {
  try {
    const files = JSON.parse(saved) as readonly Partial<AnswerFile>[];
    return files.every(({ name, text }) => typeof name === 'string' && typeof text === 'string') ? (files as AnswerFile[]) : saved;
  } catch {
    // Pasted text is rarely a JSON list.
    return saved;
  }
}
