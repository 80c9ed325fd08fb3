import { SECOND } from '../../../../sim/index.ts';
import type {
  Fault,
  OmittedFaults,
  Micros,
  Monitor,
  ProcessTypes,
  RunObserver,
  WorldView,
} from '../../../../sim/index.ts';
import { isFetch } from '../../runtime/requests/requests.ts';
import { ProgramFaultPeriods } from '../program-fault-periods.ts';
import { PROGRAMS_RESTART } from '../programs-restart.ts';
import { hasSucceeded, isPending, kindOf, trackOperations } from '../ready-made/operations.ts';
import type { Operation } from '../ready-made/operations.ts';
import { isServed, responseKind } from '../responses.ts';

/** A program looks stuck if, this long after the faults, a request is still open, or no success has followed its error. */
const GRACE_PERIOD = 5 * SECOND;

/** The requests of one kind that have failed in one way since that kind last succeeded. */
interface Series {
  readonly firstFailedAt: Micros;
  /** Whether a program has returned the error, and not the network. */
  readonly isFromProgram: boolean;
  lastSentAt: Micros;
}

/**
 * Finds the first injected restart that ends failures which had outlasted their cause. A program that was stuck then passes
 * the final checks, so the runner repeats the run without that restart. A wrong suspicion costs only that run.
 */
export function repairingRestarts(): RunObserver<ProcessTypes> {
  let watch: RestartWatch | undefined;
  return {
    watches: [(view) => (watch = new RestartWatch(view))],
    findings({ violation, properties }) {
      const checksLiveness = properties.some(
        ({ id, kind }) => kind === 'eventually' && id !== PROGRAMS_RESTART,
      );
      return violation === null && checksLiveness && watch?.found ? { suspectedFaults: watch.found } : {};
    },
  };
}

class RestartWatch implements Monitor<ProcessTypes> {
  readonly parts: readonly Monitor<ProcessTypes>[];
  found: OmittedFaults | null = null;
  private readonly view: WorldView<ProcessTypes>;
  private readonly periods: ProgramFaultPeriods;
  /** By the node and kind of the requests, and then by the kind of their responses. */
  private readonly series = new Map<string, Map<string, Series>>();
  private readonly open = new Set<Operation>();
  /** The crashes that wait for their trigger, with their planned times. */
  private readonly armed = new Map<Fault, Micros>();

  constructor(view: WorldView<ProcessTypes>) {
    this.view = view;
    this.periods = new ProgramFaultPeriods(view);
    this.parts = [
      this.periods,
      trackOperations(view, (operation) => {
        this.open.add(operation);
        return () => this.record(operation);
      }),
    ];
  }

  onArmed(fault: Fault): void {
    if (fault.kind === 'crash') this.armed.set(fault, this.view.now);
  }

  onFault(fault: Fault, hasEnded: boolean): void {
    if (hasEnded || fault.kind !== 'crash' || this.found !== null) return;
    if (this.looksStuck())
      this.found = { kind: 'restarts', from: this.view.now, armedAt: [...this.armed.values()] };
    this.armed.delete(fault);
    // A call ends with its program.
    for (const each of this.open)
      if (this.view.name(each.node) === fault.node || !isPending(this.view, each)) this.open.delete(each);
  }

  private record(operation: Operation): void {
    const { node, request, response, requestedAt } = operation;
    const key = `${node} ${kindOf(request)}`;
    this.open.delete(operation);
    if (hasSucceeded(operation)) this.series.delete(key);
    else if (isServed(response) !== null) {
      const ofKind = this.series.get(key) ?? new Map<string, Series>();
      const series = ofKind.get(responseKind(response)) ?? {
        firstFailedAt: this.view.now,
        isFromProgram: !isFetch(request) || 'status' in Object(response),
        lastSentAt: requestedAt,
      };
      series.lastSentAt = Math.max(series.lastSentAt, requestedAt);
      this.series.set(key, ofKind.set(responseKind(response), series));
    }
  }

  private looksStuck(): boolean {
    const endOfCause = (time: Micros): Micros => Math.max(time, this.periods.endOfFaultsBefore(time));
    const isLongAgo = (time: Micros): boolean => this.view.now > endOfCause(time) + GRACE_PERIOD;
    const all = [...this.series.values()].flatMap((ofKind) => [...ofKind.values()]);
    return (
      all.some(({ firstFailedAt, lastSentAt }) => lastSentAt > endOfCause(firstFailedAt)) ||
      all.some(({ firstFailedAt, isFromProgram }) => isFromProgram && isLongAgo(firstFailedAt)) ||
      [...this.open].some(({ requestedAt }) => isLongAgo(requestedAt))
    );
  }
}
