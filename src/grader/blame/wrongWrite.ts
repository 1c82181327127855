/** Finds the line that wrote or sent the wrong value in a faulty step, from the step's trace. */
import type { CodeTrace, ExecutedLineAction } from '../../trace/userCodeReport.ts';
import type { StepFault } from './stepFaults.ts';

type MarkTest = (mark: ExecutedLineAction) => boolean;

const sets =
  (...fields: string[]): MarkTest =>
  (mark) =>
    mark.kind === 'set' && fields.includes(mark.field.split('.')[0] ?? '');
const sends: MarkTest = ({ kind }) => kind === 'sent';
const does =
  (what: string): MarkTest =>
  (mark) =>
    mark.kind === 'did' && mark.what === what;

const writesByFault: Readonly<Partial<Record<StepFault, MarkTest>>> = {
  term: sets('currentTerm'),
  vote: sets('votedFor'),
  role: sets('role'),
  lastIndex: sets('log'),
  lastTerm: sets('log'),
  entries: sets('log'),
  matchIndex: sets('matchIndex'),
  nextIndex: sets('nextIndex'),
  commitIndex: sets('commitIndex'),
  lastApplied: sets('lastApplied'),
  snapshot: sets('snapshot'),
  unsaved: sets('currentTerm', 'votedFor', 'log', 'snapshot'),
  claims: sends,
  acknowledges: sends,
  message: sends,
  timer: does('resetElectionTimer'),
  applied: does('apply'),
};

/** Returns the last line that `accepts` and that wrote what the first possible fault is about. Null if the step wrote nothing of it. */
export function findWrongWrite({ marks }: CodeTrace, faults: readonly StepFault[], accepts: (line: number) => boolean): number | null {
  const writes = faults.map((fault) => marks.findLast((mark) => writesByFault[fault]?.(mark) === true && accepts(mark.line)));
  return writes.find((mark) => mark !== undefined)?.line ?? null;
}

/** Returns the line of the first `node.save()` after the step changed its term. Null if there is none. */
export function findSaveOfNewTerm({ marks }: CodeTrace): number | null {
  const changed = marks.findIndex(sets('currentTerm'));
  return changed < 0 ? null : (marks.slice(changed).find(does('save'))?.line ?? null);
}
