import type { Micros } from '../../primitives/clock/micros.ts';
import type { Fault, FaultPlan, TimedFault, TimedRequest } from '../../primitives/plan/fault-plan.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import { DEPLOY_RETRY_INTERVAL } from '../faults/deployment.ts';
import type { WorldState } from '../state/world-state.ts';
import { FAULT, PLAN_REQUEST, RECOVERY } from '../state/world-event.ts';

/** The indexes of the faults and requests of a plan that a branch keeps. */
export interface KeptPlan {
  readonly faults: ReadonlySet<number>;
  /** The indexes of the kept requests. Default: all. */
  readonly requests?: ReadonlySet<number>;
}

/** The faults and requests of a run: those of its plan, and the faults that are added while it runs. */
export class Agenda<T extends ProcessTypes> {
  private readonly world: WorldState<T>;
  private readonly faults: (TimedFault | null)[];
  private readonly requests: (TimedRequest | null)[];

  constructor(world: WorldState<T>, { faults, requests }: FaultPlan) {
    this.world = world;
    this.faults = [...faults];
    this.requests = [...requests];
  }

  /**
   * Queues the start of the recovery and the items of the plan. Faults after the chaos phase, and requests
   * after `end`, are omitted.
   */
  schedule(chaos: Micros, end: Micros): void {
    const { queue, pool } = this.world;
    queue.push(pool.take(chaos, RECOVERY, 0));
    this.faults.forEach((planned, position) => {
      if (planned !== null && planned.at < chaos) this.push(planned.at, FAULT, position);
    });
    this.requests.forEach((planned, position) => {
      if (planned !== null && planned.at < end) this.push(planned.at, PLAN_REQUEST, position);
    });
  }

  /** Queues a fault for the current time or later, after the events that are already due by then. */
  add(fault: Fault, delay: Micros = 0): void {
    const at = this.world.now + delay;
    this.push(at, FAULT, this.faults.push({ at, fault }) - 1);
  }

  /** Requeues a fault for slightly later. Returns false, and drops it, if the chaos phase is over by then. */
  postpone(position: number, chaos: Micros): boolean {
    const at = this.world.now + DEPLOY_RETRY_INTERVAL;
    if (at < chaos) this.push(at, FAULT, position);
    return at < chaos;
  }

  /** Cancels all planned faults and requests except for the kept ones. */
  keepOnly({ faults, requests }: KeptPlan): void {
    for (const position of this.faults.keys()) if (!faults.has(position)) this.faults[position] = null;
    if (requests === undefined) return;
    for (const position of this.requests.keys()) if (!requests.has(position)) this.requests[position] = null;
  }

  fault(position: number): TimedFault | undefined {
    return this.faults[position] ?? undefined;
  }

  request(position: number): TimedRequest | undefined {
    return this.requests[position] ?? undefined;
  }

  private push(at: Micros, kind: number, position: number): void {
    const event = this.world.pool.take(at, kind, 0);
    event.number = position;
    this.world.queue.push(event);
  }
}
