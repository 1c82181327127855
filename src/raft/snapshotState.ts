/** Serialises the contents of a snapshot as JSON: the dict, the client sessions and the configuration (paper §7, thesis §5, §6.3). */
import type { ClientSession } from './state.ts';
import type { ClientId, Configuration, DictValue, Snapshot } from './types.ts';

/** The contents of the state machine at one log index, with the configuration in force there. */
export interface StateMachineContents {
  readonly dict: Map<string, DictValue>;
  readonly sessions: Map<ClientId, ClientSession>;
  readonly config: Configuration;
  /** The index of the entry that holds `config`, or 0 for the initial configuration. */
  readonly configIndex: number;
}

/** Serialises `state` for a snapshot. All nodes get the same string for the same index, because they apply entries in the same order. */
export function encodeSnapshotState({ config, configIndex, dict, sessions }: StateMachineContents): string {
  return JSON.stringify({ config, configIndex, dict: [...dict], sessions: [...sessions] });
}

/** Parses a snapshot's data. The returned maps are new, so the caller may mutate them. */
export function decodeSnapshotState(snapshot: Snapshot): StateMachineContents {
  const { config, configIndex, dict, sessions } = JSON.parse(snapshot.data) as {
    config: Configuration;
    configIndex: number;
    dict: [string, DictValue][];
    sessions: [ClientId, ClientSession][];
  };
  return { config, configIndex, dict: new Map(dict), sessions: new Map(sessions) };
}
