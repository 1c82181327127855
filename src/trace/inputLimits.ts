/**
 * The size limits for user input and for runs, shared by the client bar, scenario files and links. They may be raised but never
 * lowered, so that saved runs stay readable.
 */

/** The maximum length of a key, in UTF-16 code units. */
export const KEY_MAX = 256;
/** The maximum length of a value in the replicated key-value store, in UTF-16 code units. */
export const VALUE_MAX = 8192;
/** The maximum length of a node's name. */
export const NODE_ID_MAX = 32;
/** The maximum number of nodes in a cluster, including those outside the configuration. */
export const NODES_MAX = 64;
/** The maximum length of a client's name. */
export const CLIENT_ID_MAX = 64;
/** The maximum length of user source code, in characters. */
export const CODE_MAX = 100_000;
/** The maximum length of the reason given for a crash. */
export const CRASH_REASON_MAX = 200;
/** The maximum number of paragraphs in a story's chapter. */
export const PARAGRAPHS_MAX = 2;

/** The maximum number of events that running a scenario may produce. */
export const EVENTS_MAX = 5_000_000;
/** The maximum number of messages in flight at once. */
export const IN_FLIGHT_MAX = 20_000;
/** The maximum number of client requests in one run, including those of automatic clients. */
export const REQUESTS_MAX = 200_000;
/** The maximum number of automatic clients in one run. */
export const CLIENTS_MAX = 1000;
/** The maximum number of consecutive events at one instant of virtual time, with no command in between. */
export const EVENTS_OF_INSTANT_MAX = 100_000;
