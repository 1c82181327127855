/** Quotes the errors and warnings of labgob, the lab's encoder for RPCs and persisted state. */
import { createReadStream } from 'node:fs';
import { escapeAndTruncate } from '../../base/escapeText.ts';
import { type Finding, step } from './history.ts';

const MAX_MESSAGES = 5;
const MAX_MESSAGE_LENGTH = 300;

/** Searches all of a test's output, because labgob prints each message once, perhaps before megabytes of debugging output. */
export async function readLabgobMessages(outputFile: string): Promise<string[]> {
  const messages = new Set<string>();
  let text = '';
  for await (const chunk of createReadStream(outputFile, 'utf8')) {
    text = text.slice(-MAX_MESSAGE_LENGTH) + String(chunk);
    for (const [message] of text.matchAll(/labgob (?:error|warning): .*(?=\r?\n)/g))
      if (messages.size < MAX_MESSAGES) messages.add(escapeAndTruncate(message, MAX_MESSAGE_LENGTH));
  }
  return [...messages];
}

/** Adds the messages to a finding. After an error no line is blamed, because correct code goes wrong too if a field doesn't arrive. */
export function withLabgobMessages(finding: Finding, messages: readonly string[]): Finding {
  const happened = [...messages.map((message) => step`The test printed “${message}”.`), ...finding.happened];
  if (!messages.some((message) => message.startsWith('labgob error'))) return { ...finding, happened };
  return {
    ...finding,
    happened,
    cause: [],
    failedCheck: undefined,
    misjudged: undefined,
    matters: `${finding.matters} Fix labgob’s error first: a field is sent or saved only if its name starts with a capital letter.`,
  };
}
