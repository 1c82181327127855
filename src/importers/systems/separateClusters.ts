/** Tells apart several clusters of one system whose logs were imported together. Their terms would contradict each other. */
import type { WriterLog } from './identifyNodes.ts';
import type { SystemDefinition, SystemLogLine } from './systemDefinition.ts';

type LinesByLog = readonly (readonly [name: string, lines: readonly SystemLogLine[]])[];

function byClusterId(logs: LinesByLog): Map<string, string> {
  const titles = new Map<string, string>();
  for (const [name, lines] of logs) {
    // A stray request can carry a foreign id, so a log must have only one.
    const [id, other] = new Set(lines.flatMap(({ facts }) => facts.clusterId ?? []));
    if (id !== undefined && other === undefined) titles.set(name, id);
  }
  return titles;
}

/** Joins the logs that mention a common member. Two leaders of one cluster have a voter in common, so its whole logs stay together. */
function byMembers(logs: LinesByLog, { membersIn }: SystemDefinition): Map<string, string> {
  let clusters: { names: string[]; members: Set<string> }[] = [];
  for (const [name, lines] of logs) {
    const own = [...new Set(lines.flatMap(({ facts }) => membersIn?.(facts) ?? []))].filter((member) => typeof member === 'string');
    const joined = clusters.filter(({ members }) => own.some((member) => members.has(member)));
    clusters = [
      ...clusters.filter((cluster) => !joined.includes(cluster)),
      {
        names: [name, ...joined.flatMap(({ names }) => names)],
        members: new Set([...own, ...joined.flatMap(({ members }) => [...members])]),
      },
    ];
  }
  return new Map(
    clusters.flatMap(({ names, members }) => (members.size < 2 ? [] : names.map((name) => [name, [...members].sort()[0] ?? '']))),
  );
}

/** Separates folders in which different nodes have the same id at the same time, as in two deployments of one template. */
function byFolder(logs: LinesByLog): Map<string, string> {
  const nodes = logs.map(([name, lines]) => {
    const times = new Set(lines.flatMap(({ time }) => time ?? []).sort((a, b) => a - b));
    const [from = NaN, until = NaN] = [[...times][0], [...times].at(-1)];
    return { path: name.split(/[\\/]/), self: lines.find(({ facts }) => facts.self !== undefined)?.facts.self, times, from, until };
  });
  for (const one of nodes) {
    // In a copy of a log, the lines have the same times.
    const other = nodes.find(
      ({ self, from }) => self !== undefined && self === one.self && from > one.from && from < one.until && !one.times.has(from),
    );
    const depth = other?.path.slice(0, -1).findIndex((folder, i) => folder !== one.path[i]) ?? -1;
    if (depth >= 0) return new Map(logs.map(([name]) => [name, name.split(/[\\/]/).slice(0, -1)[depth] ?? '']));
  }
  return new Map();
}

/** Returns a title for the cluster of each log, by the log's name. It is empty if nothing shows that there are several clusters. */
export function separateClusters(system: SystemDefinition, logs: readonly WriterLog[]): ReadonlyMap<string, string> {
  const byName: LinesByLog = Array.from(
    Map.groupBy(logs, ({ name }) => name),
    ([name, own]) => [name, own.flatMap(({ lines }) => lines)],
  );
  for (const separate of [byClusterId, byMembers, byFolder]) {
    const titles = separate(byName, system);
    if (new Set(titles.values()).size > 1) return titles;
  }
  return new Map();
}
