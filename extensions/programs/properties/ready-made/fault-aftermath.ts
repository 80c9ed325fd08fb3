import { SECOND, effectOf } from '../../../../sim/index.ts';
import type { Fault, Micros, Monitor, NodeIndex, ProcessTypes, WorldView } from '../../../../sim/index.ts';
import { isSegment } from '../../os/tcp/segment.ts';
import { runsAfter } from '../../runtime/termination.ts';
import { isServiceFault } from '../../services/service-faults.ts';
import { ProgramFaultPeriods } from '../program-fault-periods.ts';
import { endOfSilence } from '../silent-connections.ts';
import type { Operation } from './operations.ts';

/** The time after a fault in which reconnects, retries and backlogs explain errors. It is the default quiet period. */
export const SETTLING_TIME = 30 * SECOND;

/** Follows the faults of a run and their consequences, to tell which errors they can explain. */
export class FaultAftermath implements Monitor<ProcessTypes> {
  readonly parts: readonly Monitor<ProcessTypes>[];
  hasBegun = false;
  private readonly view: WorldView<ProcessTypes>;
  private readonly periods: ProgramFaultPeriods;
  /** The end of the consequences that have no period: a program's own restarts, and the loss of a disk, which is final. */
  private disturbedUntil = -Infinity;
  /** The last time at which a client has found that the other end of its connection was gone. */
  private resetAt = -Infinity;

  constructor(view: WorldView<ProcessTypes>) {
    this.view = view;
    this.periods = new ProgramFaultPeriods(view);
    this.parts = [this.periods];
  }

  /** The time at which the last fault that can affect a node has ended. It is in the future while one lasts. */
  endFor(node: NodeIndex): Micros {
    const { view } = this;
    return Math.max(this.periods.endOfFaultsBefore(view.now), this.disturbedUntil, endOfSilence(view, node));
  }

  /** Whether a fault explains that a request has just failed. A pool may hand out a dead connection at any later time. */
  explains({ node, requestedAt }: Pick<Operation, 'node' | 'requestedAt'>): boolean {
    return requestedAt < this.endFor(node) + SETTLING_TIME || requestedAt <= this.resetAt;
  }

  onFault(fault: Fault): void {
    this.hasBegun = true;
    if (effectOf(fault).kind === 'loseDisk') this.disturbedUntil = Infinity;
  }

  onNote(_node: NodeIndex, note: unknown): void {
    this.hasBegun ||= isServiceFault(note);
    if (this.hasBegun && runsAfter(note) !== undefined)
      this.disturbedUntil = Math.max(this.disturbedUntil, this.view.now);
  }

  onDeliver(_from: NodeIndex, _to: NodeIndex, payload: unknown): void {
    if (isSegment(payload) && payload.kind === 'rst' && payload.to === 'client') this.resetAt = this.view.now;
  }
}
