/** By what events, messages and moments of a run are known. */
import type { Flavor } from '../base/typeLevel.ts';

/** Milliseconds of virtual time since the run began, to the microsecond. */
export type VirtualMs = Flavor<number, 'VirtualMs'>;
/** The ordinal of an event in its run, from 1. */
export type EventId = Flavor<number, 'EventId'>;
/** Names one copy of one message in flight; unique in a run. */
export type MessageId = Flavor<number, 'MessageId'>;
