import { failure, suspected } from '../../../../sim/checks/property/claim.ts';
import type { Fault, Monitor, NodeIndex, ProcessTypes, Reporter, WorldView } from '../../../../sim/index.ts';
import { isServiceFault } from '../../services/service-faults.ts';
import { unlessLacking } from '../caught-refusals.ts';
import { ANSWERS_IN_THE_END, isServed } from '../responses.ts';
import { isBehindSilence } from '../silent-connections.ts';
import { causeAt, formatOperation, hasSucceeded, kindOf } from './operations.ts';
import type { Operation } from './operations.ts';

/** A scenario that lists its requests may have none after the quiet period. Its last ones then stand in for those. */
export class ListedRequests implements Monitor<ProcessTypes> {
  private readonly view: WorldView<ProcessTypes>;
  private readonly report: Reporter;
  /** The last operation that has completed before the final ones, by its node and kind. */
  private readonly latest = new Map<string, Operation>();
  /** The number of the event at which the last fault began. */
  private faultEvent = -1;

  constructor(view: WorldView<ProcessTypes>, report: Reporter) {
    this.view = view;
    this.report = report;
  }

  onFault(_fault: Fault, hasEnded: boolean): void {
    if (!hasEnded) this.faultEvent = this.view.events;
  }

  onNote(_node: NodeIndex, note: unknown): void {
    if (isServiceFault(note)) this.faultEvent = this.view.events;
  }

  record(key: string, operation: Operation): void {
    if (isServed(operation.response) !== null) this.latest.set(key, operation);
  }

  /**
   * Adds to `final` each last request that has failed, so that it is repeated. A run that cannot repeat it only suspects an
   * outage. `served` has the last success of each kind, which is a check only if it came after the last fault.
   * `shouldSucceed` says of a kind whether its failure is suspect.
   */
  conclude(
    final: Map<string, Operation[]>,
    served: ReadonlyMap<string, Operation>,
    shouldSucceed: (kind: string) => boolean,
  ): { readonly checks: number; readonly hasFailures: boolean } {
    const { view, report } = this;
    const successes = final.size > 0 ? [] : [...served.values()];
    const failed = [...this.latest].filter(
      ([key, last]) =>
        !final.has(key) &&
        !hasSucceeded(last) &&
        shouldSucceed(kindOf(last.request)) &&
        !isBehindSilence(view, last.node),
    );
    this.latest.clear();
    for (const [key, last] of failed)
      if (view.latestEnd === undefined) this.suspectOutage(last);
      else final.set(key, [last]);
    if (successes.length > 0) report.nothingToCheck?.(ANSWERS_IN_THE_END);
    const recent = successes.filter(({ responseEvent }) => responseEvent > this.faultEvent);
    return { checks: Math.max(recent.length, failed.length), hasFailures: failed.length > 0 };
  }

  private suspectOutage(last: Operation): void {
    const reason = `whose last request has failed (${formatOperation(last)})`;
    const remedy = 'To have that request repeated until it is served, give the scenario maxRecovery: 1h.';
    const outage = failure(`the outage of ${kindOf(last.request)}`, reason, remedy);
    const claim = suspected(outage, ANSWERS_IN_THE_END, { kind: 'prolonged', cause: causeAt(last) });
    this.report.claim?.(unlessLacking(this.view, last, claim));
  }
}
