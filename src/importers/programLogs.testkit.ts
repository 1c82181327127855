/** Writes the `@raft` lines of a user's program for tests. */

export const withoutFaults = (text: string): string => text.replaceAll(/^.*"(cut|stop)".*\n/gm, '');

/**
 * Returns a log in which A leads B and C in term 1, and `script` follows.
 * Expands `A leader 2 1,2` (node, role, term, log), `A cut B,C`, `A voters A,B`, `A stop` and `A start`, 10 ms apart.
 * `wait` skips 300 ms.
 */
export function scriptedLog(script: string): string {
  let t = 0;
  const lines = `A follower 0; B follower 0; C follower 0; A leader 1; B follower 1; C follower 1; ${script}`.split('; ').map((line) => {
    const [n, role = '', value, entries = ''] = line.split(' ');
    t += n === 'wait' ? 300 : 10;
    const fault = {
      cut: { cut: value?.split(',') ?? [] },
      voters: { voters: value?.split(',') },
      stop: { stop: true },
      start: { start: true },
    }[role];
    const fields = fault ?? { role, term: Number(value), log: JSON.parse(`[${entries}]`) as number[] };
    return n === 'wait' ? '' : `@raft ${JSON.stringify({ t, n, ...fields })}\n`;
  });
  return lines.join('');
}

export const withoutTimes = (text: string): string => text.replaceAll(/"t":\d+,/g, '');

/** Returns a file for each of the nodes whose one-letter names are in `nodes`. */
export const filesOf = (text: string, nodes: string): string[] =>
  nodes.split('').map((node) => text.replaceAll(/.*\n/g, (line) => (line.includes(`"n":"${node}"`) ? line : '')));

/** Makes the first line of each node in a scripted log list A, B and C as voters. */
export const withVoters = (text: string): string => text.replaceAll('"term":0', '$&,"voters":["A","B","C"]');
