/** How large what a user gives may be. Every way in (client bar, scenario, link) uses these. */

/** Most characters (UTF-16 units) of a key of the dict. */
export const KEY_MAX = 256;
/** Most characters (UTF-16 units) of a value of the dict. */
export const VALUE_MAX = 8192;
/** Most characters of a node's name. */
export const NODE_ID_MAX = 32;
/** Most nodes of a cluster, those outside the configuration included. */
export const NODES_MAX = 64;
/** Most characters of a client's name. */
export const CLIENT_ID_MAX = 64;
/** Most characters of somebody's own code. */
export const CODE_MAX = 100_000;
/** Most characters of why a process died. */
export const CRASH_REASON_MAX = 200;

/** Most events that a scenario document may cause. */
export const EVENTS_MAX = 5_000_000;
/** Most messages under way at once. */
export const IN_FLIGHT_MAX = 20_000;
/** Most requests in one run, those of clients that ask by themselves included. */
export const REQUESTS_MAX = 200_000;
/** Most clients that ask by themselves in one run. */
export const CLIENTS_MAX = 1000;
/** Most events that may follow one another in one moment of virtual time without a command in between. */
export const EVENTS_OF_INSTANT_MAX = 100_000;
