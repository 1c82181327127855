/** How a run began, as the head of a scenario document. What the format means anyway is left out. */
import type { Entry } from '../../raft/types.ts';
import type { ClusterCode, ClusterSetup, PreparedNode, RunSetup } from '../../trace/run.ts';
import type { CodeDocument, LogDocument, NodeDocument, ScenarioDocument } from '../../trace/scenario.ts';
import { disk1, network1, options1 } from '../defaults1.ts';

export function setupDocument({ seed, cluster, ...rest }: RunSetup): Pick<ScenarioDocument, 'seed' | 'cluster' | 'network' | 'disk'> {
  const { network, disk } = rest;
  return {
    seed,
    cluster: clusterDocument(cluster),
    ...changes(
      { ...rest, network: changes(network, network1), disk: changes(disk, { mode: undefined, ...disk1 }) },
      { network: {}, disk: {} },
    ),
  };
}

function clusterDocument({ nodes, code, ...rest }: ClusterSetup): ScenarioDocument['cluster'] {
  const options = changes(rest.options, options1);
  const meant = { voters: nodes.map(({ id }) => id), learners: [], options: {}, bugs: [] };
  return { nodes: nodes.map(nodeDocument), ...changes({ ...rest, options }, meant), ...(code && { code: codeDocument(code) }) };
}

function codeDocument({ text, ...rest }: ClusterCode): CodeDocument {
  return { ...changes(rest, { nodes: undefined, rule: undefined }), text: text.split('\n') };
}

function nodeDocument({ id, ...stands }: PreparedNode): string | NodeDocument {
  const meant = { term: stands.log.at(-1)?.term ?? 0, votedFor: null, log: [], commitIndex: 0, up: true };
  const prepared = changes({ ...stands, log: stands.log.map(entryDocument) }, meant);
  return isEmpty(prepared) ? id : { id, ...prepared };
}

function entryDocument({ term, command }: Entry): LogDocument {
  return command === null ? term : { term, ...command };
}

/**
 * Those of `values` that differ from what is meant without them, in the order of `meant`, so that equal setups make equal texts. The
 * compiler asks for the meaning of each.
 */
function changes<T extends object>(values: T, meant: { readonly [K in keyof NoInfer<T>]-?: NoInfer<T>[K] | undefined }): Partial<T> {
  const keys = (Object.keys(meant) as (keyof T)[]).filter((key) => JSON.stringify(values[key]) !== JSON.stringify(meant[key]));
  return Object.fromEntries(keys.map((key) => [key, values[key]])) as Partial<T>;
}

function isEmpty(object: object): boolean {
  return Object.keys(object).length === 0;
}
