import type { Micros } from '../../../../../sim/index.ts';
import { isSuccess } from '../../flow/step.ts';
import type { StepRequest } from '../../flow/step.ts';
import { MAX_DELAYED_WORK } from '../../probes/survey.ts';
import type { Operation } from '../../../../programs/calls/protocols/protocol.ts';
import type { Actor } from '../actor.ts';
import type { Claim } from '../../../../../sim/checks/property/claim.ts';
import { leftOut } from '../gap.ts';

/** Finds the requests that write after their experiment has compared the data, for example from a long timer. */
export class LateWrites {
  private readonly requests = new WeakMap<Actor, StepRequest>();
  /** A gap for each late write, by the shape of its operation. */
  private readonly found = new Map<string, Claim>();
  /** The shapes that also occur without a request. A polling loop inherits the cause of the request that wakes it. */
  private readonly periodic = new Set<string>();

  /** One gap for each late write so far. */
  get gaps(): readonly Claim[] {
    return [...this.found].flatMap(([shape, gap]) => (this.periodic.has(shape) ? [] : gap));
  }

  sent(actor: Actor, request: StepRequest): void {
    this.requests.set(actor, request);
  }

  /** Records an operation that belongs to no running experiment. `actor` is the request that has caused it, if any. */
  record(actor: Actor | undefined, { shape, writes }: Operation, now: Micros): void {
    if (writes.length === 0) return;
    if (actor === undefined) return void this.periodic.add(shape);
    const request = this.requests.get(actor);
    const isLate = now - actor.movedAt > MAX_DELAYED_WORK;
    if (request === undefined || !isLate || actor.fault !== null || !isSuccess(actor.status ?? 0)) return;
    const line = `${request.method} ${request.path.replace(/\?.*/s, '')}`;
    const tables = writes.join(', ');
    const text = `${line} writes ${tables} after its response, later than Lockstep waits`;
    this.found.getOrInsert(shape, leftOut(text, `late writes to ${tables}`));
  }
}
