import type { RequestWithResponse } from './responses.ts';
import { NOTHING } from './state-view.ts';
import type { StateView } from './state-view.ts';
import { defineExcuse } from '../property/excuse.ts';

/** A condition that has seen nothing cannot fail, so that it holds is no evidence. */
export const HIDDEN_STATE = defineExcuse({
  effect: 'undecided',
  cause: 'because it has read only programs without a state',
  remedy: "Give program() the option 'state', which makes a state from the exports of its module.",
});

/**
 * Wraps a view to record whether the invariant reads a clock or the responses. If it reads neither, its
 * result stays valid until a state changes.
 */
export function trackAccess<State, Response>(
  world: StateView<State>,
  responses: readonly RequestWithResponse<Response>[],
): {
  readonly world: StateView<State> & { readonly responses: typeof responses };
  readonly hasReadTime: () => boolean;
  readonly hasReadResponses: () => boolean;
  /** The programs without a state whose fields the invariant has read, if it has seen no other state and no response. */
  readonly onlyHidden: () => readonly string[];
  /** Says why the invariant has seen nothing that a run can change, although it has read its argument. Otherwise null. */
  readonly whyNothingSeen: () => string | null;
} {
  let didReadNames = false;
  let didReadState = false;
  let didReadTime = false;
  let didReadResponses = false;
  let didSeeState = false;
  const hidden = new Set<string>();
  const probes = new Map<string, State>();
  /** Returns an empty state that records the reading of a field. Whether a program is up or has exited is visible anyway. */
  function probeOf(name: string): State {
    const known = probes.get(name);
    if (known !== undefined) return known;
    const get = (target: object, key: string | symbol): unknown => {
      if (typeof key === 'string' && key !== 'exitCode' && !(key in target)) hidden.add(name);
      return Reflect.get(target, key);
    };
    // The proxy is only its prototype, so that it can still be cloned.
    const probe = Object.freeze(Object.create(new Proxy({}, { get })) as State);
    probes.set(name, probe);
    return probe;
  }
  return {
    world: {
      get now() {
        didReadTime = true;
        return world.now;
      },
      get nodes() {
        didReadNames = true;
        return world.nodes;
      },
      get responses() {
        didReadResponses = true;
        return responses;
      },
      state(name) {
        didReadState = true;
        const state = world.state(name);
        if (state === NOTHING) return probeOf(name);
        didSeeState ||= state !== undefined;
        return state;
      },
      clock(name) {
        didReadTime = true;
        return world.clock(name);
      },
      linkWorks(a, b) {
        // Like the time, a link changes without any step.
        didReadTime = true;
        return world.linkWorks(a, b);
      },
    },
    hasReadTime: () => didReadTime,
    hasReadResponses: () => didReadResponses,
    whyNothingSeen() {
      if (didReadState || didReadTime) return null;
      if (didReadResponses)
        return responses.length > 0
          ? null
          : 'because it has read only world.responses, and no request of the plan got one';
      return didReadNames
        ? 'because it has read only the names in world.nodes, and never world.state(name)'
        : null;
    },
    onlyHidden: () => (didSeeState || didReadResponses ? [] : [...hidden]),
  };
}
