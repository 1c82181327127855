import { describe, expect, it } from 'vitest';
import { nodeFrame } from '../../session/facts/testFrame.ts';
import { logs } from './logWords.ts';

describe('around the log matrix', () => {
  it('says what the next entry needs', () => {
    expect(logs.need({ kind: 'none' })).toBe('');
    expect(logs.need({ kind: 'leader' })).toBe('needs a leader');
    expect(logs.need({ kind: 'ownTerm', term: 4 })).toBe('needs an entry from term 4');
    expect(logs.need({ kind: 'copies', missing: 1 })).toBe('needs 1 more');
    expect(logs.need({ kind: 'copies', missing: 2, of: 3 })).toBe('entry 3 needs 2 more');
    expect(logs.need({ kind: 'copies', missing: 0 })).toBe('has enough copies');
  });

  it('names a node by what is most to be known of it', () => {
    const node = nodeFrame('S1', { role: 'leader' });
    expect(logs.role(node, false, 'voter')).toBe('leader');
    expect(logs.role(node, true, 'voter')).toBe('old leader');
    expect(logs.role({ ...node, status: 'paused' }, true, 'voter')).toBe('paused');
    expect(logs.role({ ...node, role: 'follower' }, false, 'leaving')).toBe('leaving');
    expect(logs.role({ ...node, role: 'preCandidate' }, false, 'joining')).toBe('pre-candidate');
    expect(logs.role({ ...node, status: 'down', error: 'x' }, false, 'voter')).toBe('stopped');
  });

  it('counts both halves of a joint configuration', () => {
    const half = (name: 'old half' | 'new half' | 'voters', voters: string[]) => ({ name, voters, majority: 2 });
    expect(logs.majority([half('voters', ['S1', 'S2', 'S3'])])).toBe('majority = 2 of 3');
    expect(logs.majority([half('old half', ['S1', 'S2', 'S3']), half('new half', ['S1', 'S4'])])).toBe('joint: 2 of 3 and 2 of 2');
  });
});
