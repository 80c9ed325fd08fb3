import type { Micros } from '../../clock/micros.ts';
import type { Fault, FaultPlan, TimedFault, TimedRequest } from '../../plan/fault-plan.ts';
import type { ProcessTypes } from '../../process/process.ts';
import { TURN_MICROS } from '../faults/deployment.ts';
import type { WorldState } from '../state/world-state.ts';
import { FAULT, PLAN_REQUEST, RECOVERY } from '../state/world-event.ts';

/** Positions in a plan of what is to go on. */
export interface KeptPlan {
  readonly faults: ReadonlySet<number>;
  /** Absent: all. */
  readonly requests?: ReadonlySet<number>;
}

/** The faults and requests of a run: those of its plan, and faults that are added while it goes on. */
export class Agenda<T extends ProcessTypes> {
  private readonly world: WorldState<T>;
  private readonly faults: (TimedFault | null)[];
  private readonly requests: (TimedRequest | null)[];

  constructor(world: WorldState<T>, { faults, requests }: FaultPlan) {
    this.world = world;
    this.faults = [...faults];
    this.requests = [...requests];
  }

  /** Puts the recovery and the plan into the queue, as far as it can happen: no fault strikes once the chaos is over. */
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

  /** Has a fault strike now, after what is due already. */
  add(fault: Fault): void {
    const at = this.world.now;
    this.push(at, FAULT, this.faults.push({ at, fault }) - 1);
  }

  /** Puts a fault off a little. False: the chaos is over by then. */
  putOff(position: number, chaos: Micros): boolean {
    const at = this.world.now + TURN_MICROS;
    if (at < chaos) this.push(at, FAULT, position);
    return at < chaos;
  }

  /** From now on, nothing happens that was planned so far, but for what is kept. */
  keepOnly({ faults, requests }: KeptPlan): void {
    for (const position of this.faults.keys()) if (!faults.has(position)) this.faults[position] = null;
    if (requests === undefined) return;
    for (const position of this.requests.keys()) if (!requests.has(position)) this.requests[position] = null;
  }

  fault(position: number): Fault | undefined {
    return this.faults[position]?.fault;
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
