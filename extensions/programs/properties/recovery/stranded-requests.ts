import { ENDED_CLIENT } from '../../../../sim/format/text/measure-name.ts';
import { durationOfMicros } from '../../../../sim/format/text/number-format.ts';
import { SECOND, defineExcuse } from '../../../../sim/index.ts';
import type { Micros, ProcessTypes, Reporter, ViolationDetail, WorldView } from '../../../../sim/index.ts';
import { isFetch } from '../../runtime/requests/requests.ts';
import {
  causeAt,
  eventsOf,
  formatOperation,
  formatOperationRequest,
  kindOf,
} from '../ready-made/operations.ts';
import type { Operation } from '../ready-made/operations.ts';
import { ANSWERS_IN_THE_END, responseKind } from '../responses.ts';
import { WAITS_FOR, placesOfWaiting } from '../waits.ts';
import { staysIdle } from './idle-programs.ts';

type View = WorldView<ProcessTypes>;

/** The time after which an open request is examined. Most requests take less, and so cost nothing. */
const MIN_WAIT = SECOND;

/** A request has waited for a later one, as a long poll does, and nothing shows that a fault is the cause. */
export const MAY_BE_INTENDED = defineExcuse({
  effect: 'undecided',
  cause: 'for a request that may wait for a later one even without faults',
  remedy:
    "A wake-up may have been lost. If the wait is meant, declare its function, or its method and URL: answersInTheEnd({ mayWait: ['acquire'] }).",
});

/**
 * Returns the open requests that are *stranded*: they wait, and nothing but a later request or a fault can end their wait.
 * Call it before the step of such a later request.
 */
export function strandedAmong(view: View, open: Iterable<Operation>): readonly Operation[] {
  const waiting = [...open].filter(({ requestedAt }) => view.now - requestedAt >= MIN_WAIT);
  const idle = [...new Set(waiting.map(({ node }) => node))].filter((node) => staysIdle(view, node));
  return waiting.filter(({ node }) => idle.includes(node));
}

/** The last moment at which a request was stranded. */
interface Stranding {
  /** The request that arrived then. */
  readonly later: Operation;
  readonly places: readonly string[];
}

/**
 * Finds the lost wake-ups that later requests repair before the end of a run. The verdict comes with the response, so that a
 * request which never gets one is left to the checks at the end.
 */
export class StrandedRequests {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly promptKinds: readonly string[];
  private readonly stranded = new Map<Operation, Stranding>();
  /** The kinds that were stranded before this run's first fault. */
  private readonly waitingKinds = new Set<string>();

  /** `promptKinds` has the kinds of request that never waited for another one in the system's run without faults. */
  constructor(view: View, report: Reporter, promptKinds: readonly string[]) {
    this.view = view;
    this.report = report;
    this.promptKinds = promptKinds;
  }

  /** Examines the open requests, before the step of a later one. `hasFault` says whether the run has had a fault. */
  beforeRequest(later: Operation, open: Iterable<Operation>, hasFault: boolean): void {
    const { view, stranded } = this;
    const places = new Map<number, readonly string[]>();
    for (const operation of strandedAmong(view, open)) {
      const { node, request } = operation;
      const found = places.getOrInsertComputed(node, () => placesOfWaiting(view, node));
      stranded.set(operation, { later, places: found });
      if (!hasFault) this.waitingKinds.add(kindOf(request));
    }
  }

  /** Gives the verdict on a request that has got its response. */
  afterResponse(operation: Operation): void {
    const { report } = this;
    const stranding = this.stranded.get(operation);
    this.stranded.delete(operation);
    if (stranding === undefined || !isFromProgram(operation)) return;
    const kind = kindOf(operation.request);
    const seen = formatWait(operation, stranding.later);
    if (this.promptKinds.includes(kind) && !this.waitingKinds.has(kind)) {
      report.violate(ANSWERS_IN_THE_END, violationOf(operation, stranding));
      return;
    }
    report.excuse?.(ANSWERS_IN_THE_END, MAY_BE_INTENDED, seen);
  }

  /** Warns of a declared wait that has never ended, if its kind does not wait without faults. The declaration may hide a bug. */
  doubtDeclaration(operation: Operation): void {
    const kind = kindOf(operation.request);
    if (!this.promptKinds.includes(kind)) return;
    this.report.claim?.({
      kind: 'stranded-request',
      key: kind,
      text: `a wake-up may have been lost: ${formatOperation(operation)}, although it never waits in a run without faults`,
      remedy: 'Unless it is meant to wait for other requests, remove it from mayWait.',
    });
  }
}

/** Whether a program has completed the request, which has neither timed out nor ended with its process. */
function isFromProgram({ request, response }: Operation): boolean {
  return isFetch(request) ? 'status' in Object(response) : responseKind(response) !== ENDED_CLIENT;
}

function formatWait(operation: Operation, later: Operation): string {
  const waited: Micros = Math.floor((later.requestedAt - operation.requestedAt) / SECOND) * SECOND;
  return `${formatOperationRequest(operation)} had waited for ${durationOfMicros(waited)}, and nothing was left that could end the wait, when a later ${formatOperationRequest(later)} arrived`;
}

function declarationHint(kind: string): string {
  return `If it is meant to wait for other requests, declare that with answersInTheEnd({ mayWait: ['${kind.replace(/\(\)$/, '')}'] }).`;
}

function violationOf(operation: Operation, { later, places }: Stranding): ViolationDetail {
  return {
    node: operation.node,
    message: 'A request is stuck until a later one arrives.',
    cause: causeAt(operation),
    expected: 'a response that needs no later request, as in a run without faults',
    seen: `${formatWait(operation, later)}; only then, ${formatOperation(operation)}`,
    evidence: [...eventsOf(operation), later.requestEvent].sort((a, b) => a - b),
    clues: places.length === 0 ? [] : [{ label: WAITS_FOR, lines: places }],
    remedy: `Look for an error path that does not start the next waiter. ${declarationHint(kindOf(operation.request))}`,
  };
}
