/**
 * Builders for the scenario documents used in the decoder's tests. Each returns a minimal document with three nodes and one part
 * changed.
 */
export const threeNodeIds = ['S1', 'S2', 'S3'];
export const documentWithCluster = (change: object) => ({ version: 1, cluster: { nodes: threeNodeIds, ...change } });
export const documentWithPreparedNode = (node: object) => documentWithCluster({ nodes: ['S1', { id: 'S2', ...node }, 'S3'] });
export const documentWithOptions = (change: object) => documentWithCluster({ options: change });
export const documentWithNetwork = (change: object) => ({ ...documentWithCluster({}), network: change });
export const documentWithSteps = (...list: unknown[]) => ({ ...documentWithCluster({}), steps: list });
export const manualDocumentWithSteps = (...list: unknown[]) => ({ ...documentWithSteps(...list), network: { mode: 'manual' } });
