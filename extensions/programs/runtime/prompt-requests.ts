import { MINUTE, SECOND } from '../../../sim/index.ts';
import type { Micros, Monitor, ProcessTypes, TimedRequest, WorldView } from '../../../sim/index.ts';
import { hangs, hasSucceeded, kindOf, trackOperations } from '../properties/ready-made/operations.ts';
import type { Operation } from '../properties/ready-made/operations.ts';
import { strandedAmong } from '../properties/recovery/stranded-requests.ts';
import { isServiceFault } from '../services/service-faults.ts';
import { formatTarget, isFetch } from './requests/requests.ts';
import { BURST } from './windows/bursts.ts';

/**
 * The size of a probe's burst, and the time that its requests get before the next ones are sent. A service has many routes,
 * whose requests time out, so they get less of both.
 */
const PROBES = { call: { burst: BURST, pause: MINUTE }, http: { burst: 2, pause: 10 * SECOND } };

/** The number of events after which probing stops. The kinds that it has not finished do not count as prompt. */
const MAX_EVENTS = 3000;

/**
 * Finds out, in a run without injected faults, which kinds of request are *prompt*: they succeed, and never wait for another
 * request.
 *
 * After the run's own requests, it sends each kind of the system's workload alone, which shows a long poll, and then in a
 * burst, which shows the wait for a lock. That happens in the recovery, where mocks draw no faults of their own.
 */
export class PromptnessProbe {
  readonly requests: readonly TimedRequest[];
  /** The length of the recovery that these requests need, and the last of the run's own. */
  readonly recovery: Micros;
  /** The kinds that have succeeded. */
  readonly served = new Set<string>();
  private readonly open = new Set<Operation>();
  private readonly waiting = new Set<string>();
  private maxEvents = Infinity;

  /** `workload` has requests of the kinds to probe, and `from` is the beginning of the recovery. */
  constructor(workload: readonly Omit<TimedRequest, 'at'>[], from: Micros) {
    const all = workload.flatMap(({ node, body }) =>
      formatTarget(body) === undefined ? [] : { node, body },
    );
    let at = from + SECOND;
    this.requests = [...new Map(all.map((each) => [kindOf(each.body), each])).values()].flatMap((request) => {
      const { burst, pause } = isFetch(request.body) ? PROBES.http : PROBES.call;
      const [alone, together] = [at, at + pause];
      at += 2 * pause;
      return [
        { ...request, at: alone },
        ...Array.from({ length: burst }, () => ({ ...request, at: together })),
      ];
    });
    this.recovery = Math.max(PROBES.call.pause, at - from);
  }

  monitor(view: WorldView<ProcessTypes>): Monitor<ProcessTypes> {
    let hasMockFault = false;
    /** A request that a mock's fault may have affected is no evidence. */
    const counts = ({ requestedAt }: Operation): boolean => !hasMockFault || requestedAt > view.recoveryFrom;
    return {
      onNote: (_node, note) => void (hasMockFault ||= isServiceFault(note)),
      ...trackOperations(view, (operation) => {
        const { request, requestedAt } = operation;
        const isProbe = requestedAt > view.recoveryFrom;
        const overtaken = [...this.open].filter(
          (each) => each.requestedAt > view.recoveryFrom && each.requestedAt < requestedAt,
        );
        for (const each of [...strandedAmong(view, this.open).filter(counts), ...overtaken])
          this.waiting.add(kindOf(each.request));
        this.open.add(operation);
        return () => {
          this.open.delete(operation);
          if (hasSucceeded(operation) && counts(operation)) this.served.add(kindOf(request));
          else if (isProbe && hangs(view, operation)) this.waiting.add(kindOf(request));
        };
      }),
    };
  }

  /** Whether the run should continue. Call it before each step. */
  continues({ now, events, recoveryFrom }: WorldView<ProcessTypes>): boolean {
    if (now <= recoveryFrom) this.maxEvents = events + MAX_EVENTS;
    return events < this.maxEvents;
  }

  /** Returns the prompt kinds, after the run. */
  promptKinds({ now }: WorldView<ProcessTypes>): readonly string[] {
    const unproven = new Set([...this.waiting, ...[...this.open].map(({ request }) => kindOf(request))]);
    const isProbed = (kind: string): boolean =>
      this.requests.every(({ at, body }) => at <= now || kindOf(body) !== kind);
    return [...this.served].filter((kind) => !unproven.has(kind) && isProbed(kind));
  }
}
