// Defines the register model for Jepsen histories. Unlike the plain register, it can be set to nil and compared with nil. It can
// also count versions as etcd does, where each write and each successful compare-and-set adds one.

import { type SequentialSpecification, registerModel } from '../../checking/linearizability/objectModel.ts';
import type { VersionedRegisterCall } from '../importedTrace.ts';

const NIL = 'nil';
/** A response that no client ever receives, so that a call with the wrong version fits no linearization. */
const WRONG_VERSION = -1;

/**
 * Creates the model of a Jepsen register that starts with `value`. A state is a string of the version, a space and the value. The
 * version is `?` until the first response that includes one.
 * @param version the version before the first operation, or null if it is unknown or the history has no versions
 */
export function jepsenRegisterModel(value: string | null, version: number | null): SequentialSpecification<VersionedRegisterCall> {
  return {
    ...registerModel,
    start: `${version ?? '?'} ${value ?? NIL}`,
    fingerprint: (call) => `${call.version} ${registerModel.fingerprint(call)}`,
    // A read with a version can change the state, by making the version known.
    changesNothing: (call, answer) => call.version === undefined && registerModel.changesNothing(call, answer),
    apply(state, call) {
      const space = state?.indexOf(' ') ?? 0;
      const { next, answer } = registerModel.apply(state?.slice(space + 1) ?? NIL, call);
      const after = Number(state?.slice(0, space) ?? '?') + (call.op === 'write' || answer === true ? 1 : 0);
      const isKnown = !Number.isNaN(after);
      if (isKnown && call.version !== undefined && call.version !== after) return { next: state, answer: WRONG_VERSION };
      return { next: `${isKnown ? after : (call.version ?? '?')} ${next}`, answer: answer === NIL ? null : answer };
    },
  };
}
