/** Extracts the facts from the message of a `ScenarioError`, so that tests can assert them without repeating its wording. */
import { ScenarioError } from './reader.ts';

/** The facts in one message. Values are separated by spaces, and a part of the message that names no value is left out. */
export interface RejectionFacts {
  /** The path in the document, or the line and column. */
  readonly path: string;
  /** The allowed values and limits, such as `"timed" "manual"` or `≥1`. */
  readonly expected?: string;
  /** The offending value, followed by the suggested spelling if there is one. */
  readonly found?: string;
}

const MESSAGE = /^(.*?)(?: \(not valid JSON\))?: expected (.*), found (.*)$/;
const VALUE = /"(?:[^"\\]|\\.)*"…?|\[[^a-z]*\]|\{\}|[≤≥]?-?\b\d+(?:[.e]\d+)?\b…?|UTF-\d+|\b(?:true|false|null|NaN|Infinity)\b/g;

const valuesIn = (text: string): string => (text.replaceAll('at least ', '≥').replaceAll('at most ', '≤').match(VALUE) ?? []).join(' ');

/** Returns the message of the `ScenarioError` that `read` throws. Fails if it throws nothing, or another error. */
export function rejectionMessage(read: () => unknown): string {
  try {
    read();
  } catch (error) {
    if (error instanceof ScenarioError) return error.message;
    throw error;
  }
  throw new Error('The input was accepted.');
}

export function rejectionFacts(message: string): RejectionFacts {
  const [, path, expectedText = '', foundText = ''] = MESSAGE.exec(message) ?? [];
  if (path === undefined) throw new Error(`Not the message of a ScenarioError: ${message}`);
  const [expected, found] = [valuesIn(expectedText), valuesIn(foundText)];
  return { path, ...(expected === '' ? {} : { expected }), ...(found === '' ? {} : { found }) };
}

/** Returns one line for each kind of message: the first of those that differ only in their paths and values. */
export function oneMessagePerKind(messages: readonly string[]): string {
  const kindOf = (message: string): string => message.replace(MESSAGE, '$2 $3').replace(VALUE, '').replace(/\W+/g, ' ');
  const kinds = messages.map(kindOf);
  return messages.filter((message, i) => kinds.indexOf(kindOf(message)) === i).join('\n');
}
