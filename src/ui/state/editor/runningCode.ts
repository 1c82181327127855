// Finds the user code that the nodes of the open run execute, which may differ from the editor's source.

import type { NodeId } from '../../../raft/types.ts';
import type { PageController } from '../../../session/contract/page.ts';
import type { EventId } from '../../../trace/ids.ts';

/**
 * Returns the `code` commands in the displayed branch of the run's history. These replace the nodes' source during the run, and
 * are returned in order.
 */
export function codeChangesInRun(
  page: PageController,
): { readonly text: string; readonly nodes: readonly NodeId[] | undefined; readonly after: EventId }[] {
  const run = page.toSavedRun();
  const commands = run?.branches.find(({ id }) => id === run.branch)?.commands ?? [];
  return commands.flatMap(({ command, afterEvents }) =>
    command.type === 'code' ? [{ text: command.text, nodes: command.nodes, after: afterEvents }] : [],
  );
}

/** Returns the source that `node` was running at `event`. Without those arguments, returns the latest source given to any node. */
export function codeRunningOnNode(page: PageController, node: NodeId | null = null, event: EventId = Infinity): string | undefined {
  const given = codeChangesInRun(page).findLast(({ nodes, after }) => after < event && (node === null || nodes?.includes(node) !== false));
  return given?.text ?? page.first.store.getState().setup.cluster.code?.text;
}
