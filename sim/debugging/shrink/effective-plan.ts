import type { Watch } from '../../checks/property/property.ts';
import type { Violation } from '../../checks/property/violation.ts';
import type { WorldView } from '../../checks/property/world-view.ts';
import { nodesOfFault } from '../../faults/map-nodes.ts';
import { isParticipant } from '../../primitives/plan/awaited-state.ts';
import type { Fault, FaultPlan, NodeRef } from '../../primitives/plan/fault-plan.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { RunSpec } from '../../world/spec/run-spec.ts';

/**
 * Records the _effective plan_ of a run. It lacks the items whose state, trigger or target never came, and has a name in place
 * of each symbol that can match several nodes, such as `@follower`.
 *
 * Which node such a symbol gets may depend on the number of earlier events. Removing any item then changes the targets of
 * all later ones, whereas the effective plan keeps them.
 */
export class EffectivePlanWatch<T extends ProcessTypes> {
  private readonly spec: RunSpec<T>;
  /** The faults that were injected, with their targets, by position. */
  private readonly injected = new Map<number, Fault>();
  /** The bodies of the requests that were sent, by position. */
  private readonly sent = new Map<number, unknown>();
  /** The position of each fault that has waited for a trigger. */
  private readonly armed = new Map<Fault, number | undefined>();
  /** The positions of the faults that wait for no state and have not been due yet. */
  private readonly timed: number[];
  /** The position of the fault whose state has just come. */
  private awaited: number | undefined;

  constructor(spec: RunSpec<T>) {
    this.spec = spec;
    this.timed = spec.plan.faults.flatMap(({ after }, position) => (after === undefined ? [position] : []));
  }

  readonly watch: Watch<T> = (view) => ({
    onWaitEnd: (position, bound) => {
      if ('fault' in bound) this.awaited = position;
    },
    onArmed: (fault) => void this.armed.set(fault, this.takeDue()),
    onFaultSkipped: (planned) => {
      // A fault whose state has no peer is skipped without the end of its wait.
      if (this.spec.plan.faults[this.awaited ?? this.timed[0] ?? -1]?.fault === planned) this.takeDue();
    },
    onFault: (fault, ended) => {
      if (ended) return;
      const position = this.armed.has(fault) ? this.armed.get(fault) : this.takeDue();
      if (position !== undefined) this.injected.set(position, fault);
    },
    onPlannedRequest: (position) =>
      void this.sent.set(position, this.withNames(this.spec.plan.requests[position]?.body, view)),
  });

  /** The effective plan so far. */
  get plan(): FaultPlan {
    const { faults, requests } = this.spec.plan;
    return {
      faults: faults.flatMap((timed, position) => {
        const fault = this.injected.get(position);
        if (fault === undefined) return [];
        return nodesOfFault(timed.fault).some((ref) => this.isAmbiguous(ref)) ? { ...timed, fault } : timed;
      }),
      requests: requests.flatMap((timed, position) =>
        this.sent.has(position) ? { ...timed, body: this.sent.get(position) } : [],
      ),
    };
  }

  /** Returns the position of the fault that the world is handling, or undefined if the plan has no more. */
  private takeDue(): number | undefined {
    const position = this.awaited ?? this.timed.shift();
    this.awaited = undefined;
    return position;
  }

  private isAmbiguous(ref: unknown): ref is NodeRef {
    const { roles = [] } = this.spec.system;
    return typeof ref === 'string' && ref.startsWith('@') && !isParticipant(ref) && !roles.includes(ref);
  }

  /** Returns the body of a request with the name of the best match in place of each ambiguous symbol. */
  private withNames(body: unknown, view: WorldView<T>): unknown {
    const text = JSON.stringify(body);
    if (!text.includes('"@')) return body;
    return JSON.parse(text, (_key, part: unknown) => {
      const [node] = this.isAmbiguous(part) ? this.spec.system.resolve(part, view) : [];
      return node === undefined ? part : view.name(node);
    });
  }
}

/** Returns the effective plan of the run that had this violation, if it was recorded. */
export type EffectivePlanOf = (failure: Violation) => FaultPlan | undefined;
