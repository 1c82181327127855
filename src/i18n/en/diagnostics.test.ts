import { expect, it } from 'vitest';
import { formatCodeDiagnostic } from './diagnostics.ts';

it.each([
  ['volatileState.votes', 'volatileState only declares the values that every node starts with. Change node.votes instead.'],
  ['persistentState', 'persistentState only declares the values that every node starts with. Change the field of node instead.'],
  [
    'volatileStates',
    'volatileStates is outside the node, so all nodes would share it and no crash would clear it. Make it a field of volatileState.',
  ],
])('advises on a change to %s', (name, text) => {
  expect(formatCodeDiagnostic({ kind: 'stateOutside', name, line: 1 })).toBe(text);
});
