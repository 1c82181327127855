/** Formats the bundled names that `--list` prints. */
import type { BundledScenarioOrLesson } from '../io/bundled.ts';
import { alignColumns } from '../io/style.ts';
import { joinLines, type Terminal } from '../io/terminal.ts';

/** Formats what `--list --json` prints. `name` is what the command accepts. An item may have more fields. */
export function formatListJson(items: readonly { readonly name: string; readonly title: string }[]): string {
  return `${JSON.stringify(items, null, 2)}\n`;
}

/**
 * Lists scenarios or lessons: in groups on a terminal, and one on each line in a pipe. If items share an id, only the first is
 * listed, since only it can be selected.
 */
export function formatBundledList(items: readonly BundledScenarioOrLesson[], isJson: boolean, { isInteractive, style }: Terminal): string {
  const reachable = items.filter((item) => items.find(({ id }) => id === item.id) === item);
  if (isJson) return formatListJson(reachable.map(({ id, name, group }) => ({ name: id, title: name, group })));
  const rows = alignColumns(reachable.map(({ id, name }) => [id, name]));
  if (!isInteractive) return joinLines(rows);
  return [...new Set(reachable.map(({ group }) => group))]
    .map((group) =>
      joinLines([
        style.bold(`${group.charAt(0).toUpperCase()}${group.slice(1)}:`),
        ...rows.filter((_, i) => reachable[i]?.group === group).map((row) => `  ${row}`),
      ]),
    )
    .join('\n');
}
