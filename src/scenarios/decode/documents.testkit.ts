/**
 * Builders for the scenario documents used in the decoder's tests. Each returns a minimal document with three nodes and one part
 * changed.
 */
export const three = ['S1', 'S2', 'S3'];
export const cluster = (change: object) => ({ version: 1, cluster: { nodes: three, ...change } });
export const prepared = (node: object) => cluster({ nodes: ['S1', { id: 'S2', ...node }, 'S3'] });
export const options = (change: object) => cluster({ options: change });
export const network = (change: object) => ({ ...cluster({}), network: change });
export const steps = (...list: unknown[]) => ({ ...cluster({}), steps: list });
export const manual = (...list: unknown[]) => ({ ...steps(...list), network: { mode: 'manual' } });
