/** Renders the explanation of a diagnostic under its line of user code, with a quick fix if there is one. */
import type { NodeId } from '../../../raft/types.ts';
import type { Diagnostic } from '../../../trace/userCodeReport.ts';
import { Button } from '../../components/Button.tsx';
import { useEditorState } from '../../state/editor/editorStore.ts';
import { useEditorWords } from '../../state/language.tsx';
import { useCluster } from '../../state/PageProvider.tsx';
import styles from './UserCodeEditor.module.css';

/** Returns the replacement that fixes a diagnostic, or null if it suggests none. */
function quickFixOf(slip: Diagnostic): { readonly wrong: string; readonly right: string } | null {
  if (slip.kind === 'chance') return slip.name.startsWith('Math.random') ? { wrong: 'Math.random', right: 'node.random' } : null;
  if (slip.kind === 'misspeltField') return { wrong: slip.field, right: slip.near };
  return slip.kind === 'unknownName' && slip.near !== null ? { wrong: slip.name, right: slip.near } : null;
}

interface DiagnosticNoteProps {
  /** The diagnostic, or null if the code hung at an unknown line or the sandbox failed. */
  readonly slip: Diagnostic | null;
  readonly sandboxError?: string | undefined;
  /** The node that the error stopped, and whether that node is still down. */
  readonly stopped?: { readonly node: NodeId; readonly isDown: boolean };
  /** True if the nodes can't run this code at all. */
  readonly refused?: boolean;
}

/**
 * Explains an error or warning about the user's code, with buttons to apply a quick fix, restart the node that it stopped, or
 * undo the last edit.
 */
export function DiagnosticNote({ slip, sandboxError, stopped, refused = false }: DiagnosticNoteProps) {
  const { slips: words } = useEditorWords();
  const cluster = useCluster();
  const kept = useEditorState((state) => state.open?.kept);
  const unfinished = sandboxError === undefined ? words.stuck : words.unchecked(sandboxError);
  const [first, ...rest] = (slip === null ? unfinished : words.sentence(slip)).split(/(?<=[.?!]) (?=[A-Z])/);
  const quickFix = slip === null ? null : quickFixOf(slip);
  const earlier =
    stopped !== undefined || (refused && slip?.kind !== 'syntax' && sandboxError === undefined) ? (kept?.beforeLastChange() ?? null) : null;
  const applyFix = ({ wrong, right }: NonNullable<typeof quickFix>): void => {
    const name = new RegExp(`\\b${wrong.replaceAll(/\W/g, '\\$&')}\\b`, 'g');
    const lines = kept?.store.getState().text.split('\n') ?? [];
    kept?.recordEdit(lines.map((line, i) => (i + 1 === slip?.line ? line.replace(name, () => right) : line)).join('\n'));
  };
  return (
    <div className={styles.slip} data-stopped={stopped !== undefined || undefined} data-testid="slip">
      <p>
        <strong>{stopped === undefined ? first : words.stopped(stopped.node)}</strong>{' '}
        {[...(stopped === undefined ? [] : [first]), ...rest, ...(refused ? [words.meanwhile] : [])].join(' ')}
      </p>
      {(quickFix !== null || earlier !== null || stopped?.isDown === true) && (
        <div className={styles.buttons}>
          {quickFix !== null && <Button onClick={() => applyFix(quickFix)}>{words.use(quickFix.right)}</Button>}
          {stopped?.isDown === true && (
            <Button
              look={quickFix === null ? 'plain' : 'quiet'}
              onClick={() => void cluster.command({ type: 'restart', node: stopped.node })}
            >
              {words.restart(stopped.node)}
            </Button>
          )}
          {earlier !== null && (
            <Button look="quiet" onClick={() => kept?.replace(earlier.text, 'version')}>
              {words.undo}
            </Button>
          )}
        </div>
      )}
    </div>
  );
}
