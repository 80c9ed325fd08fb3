import { ENDED_CLIENT } from '../../../../sim/format/text/measure-name.ts';
import { durationOfMicros, formatCount } from '../../../../sim/format/text/number-format.ts';
import { MINUTE, SECOND, defineExcuse } from '../../../../sim/index.ts';
import type {
  Clue,
  Micros,
  Monitor,
  NodeIndex,
  ProcessTypes,
  Reporter,
  WorldView,
} from '../../../../sim/index.ts';
import { TIMEOUT_MAX_MS } from '../../node/timers/timers.ts';
import { isFetch } from '../../runtime/requests/requests.ts';
import { runsAfter } from '../../runtime/termination.ts';
import { isServiceFault } from '../../services/service-faults.ts';
import { PROGRESS_WINDOW, nodesWithBacklog } from '../backlog.ts';
import { unlessLacking } from '../caught-refusals.ts';
import { RecoveryWait } from '../recovery/recovery-wait.ts';
import type { Outstanding } from '../recovery/recovery-wait.ts';
import { StrandedRequests } from '../recovery/stranded-requests.ts';
import { ANSWERS_IN_THE_END, isServed, responseKind } from '../responses.ts';
import { halfOpenConnections, runningPrograms } from '../running-nodes.ts';
import {
  formatOperation,
  formatOperationRequest,
  hangs,
  hasResponse,
  hasSucceeded,
  kindOf,
  trackOperations,
} from './operations.ts';
import type { Operation } from './operations.ts';
import { declaredWaits, isMeantToWait } from '../declared-waits.ts';
import { earlyOutage, violationOf } from './request-failures.ts';
import { ListedRequests } from './listed-requests.ts';
import { isThrottled, throttledRequests } from './throttled-requests.ts';
import { DEFAULT_TIMEOUT, QuietTimer } from './timing.ts';
import type { QuietPeriod } from './timing.ts';
import {
  AFTER_SILENCE,
  awaitsSilence,
  callsSilence,
  isBehindSilence,
  silenceBehind,
  unexplainedFirst,
} from '../silent-connections.ts';

/** Later calls had overtaken a call before any fault, and then its program ended. It may have been merely slow. */
export const CUT_OFF = defineExcuse({
  effect: 'undecided',
  cause: 'for a call that hung without any fault, until its program ended',
  remedy: 'To decide it, run the system with `faults: []`.',
});

/** No server has responded to a request that timed out before any fault. Its handler is stuck, or has noticed the timeout. */
export const ABANDONED_EARLY = defineExcuse({
  effect: 'undecided',
  cause: 'for a request that timed out without any fault, and was never completed',
  remedy: 'To decide it, give the request a longer `timeout`.',
});

/** The option `mayWait` names a request that has got no response. */
export const DECLARED_WAIT = defineExcuse({ effect: 'exempt', cause: 'as a declared wait' });

/**
 * How often each kind of request is sent after recovery. A single attempt may fail legitimately, for example
 * on an idle connection that has broken.
 */
export const TRIES = 3;

/** How often a request that has timed out is repeated without a timeout. A handler may hang only now and then. */
const UNTIMED_TRIES = 10;

/** The longest delay of TCP keep-alive that explains why a system has not recovered yet. */
const MAX_KEEP_ALIVE_IDLE = 10 * MINUTE;

/** An HTTP request that has timed out while no fault was active, so that its handler is either slow or stuck. */
interface TimedOut {
  readonly operation: Operation;
  /** The request without its timeout. */
  readonly untimed: object;
  triesLeft: number;
}

/** Requests at one node that hang or fail. */
interface Failure extends Omit<Outstanding, 'isOverdue'> {
  readonly node: NodeIndex;
}

/** The options of the property, and what is known of the system. */
interface AnswersSettings {
  readonly quiet: QuietPeriod;
  readonly at: readonly string[] | undefined;
  readonly mayWait: readonly string[];
  /** The kinds of request that never wait for another one without faults. */
  readonly promptKinds: readonly string[];
  /** The kinds of request that succeed without faults. */
  readonly servedKinds: readonly string[];
}

/**
 * The monitor of `answersInTheEnd`.
 *
 * Each request restarts the quiet period until that is over. Later ones are *final*, and the first check
 * comes `DEFAULT_TIMEOUT` after the last of them. `wait` then polls `outstanding`, and gives the verdict.
 * That method looks for a request that hangs, then for a kind whose final requests all fail, and only then
 * repeats those that have timed out, and last those that are throttled. The open requests are also examined before each
 * later one, which could wake them.
 */
export class AnswersMonitor implements Monitor<ProcessTypes> {
  readonly parts: readonly Monitor<ProcessTypes>[];
  private readonly view: WorldView<ProcessTypes>;
  private readonly report: Reporter;
  private readonly time: QuietTimer;
  private readonly wait: RecoveryWait;
  private readonly stranded: StrandedRequests;
  /** The operations that `mayWait` names, until they get a response other than a timeout. They are never `open`. */
  private readonly declared = new Set<Operation>();
  /** The pending operations whose program is still running, oldest first. */
  private readonly open = new Set<Operation>();
  /** The last successful operation of each kind. */
  private readonly served = new Map<string, Operation>();
  /** The kinds that succeed in the system's run without faults, apart from calls that this run has refused before any fault. */
  private readonly servable: Set<string>;
  /** The operations sent after the quiet period, keyed by node and kind. */
  private readonly final = new Map<string, Operation[]>();
  private readonly listed: ListedRequests;
  /** By kind: the last timed-out request that is to be repeated, until its repetitions are used up. */
  private readonly timedOut = new Map<string, TimedOut>();
  /**
   * The request without a timeout that has been sent, but has not reached its node yet. `track` recognizes it
   * by identity, and does not count it as final.
   */
  private sending: object | null = null;
  private readonly exited = new Set<NodeIndex>();
  private hasFault = false;
  /** The time of the first check, once it is known. */
  private checkAt = -Infinity;
  /** Whether a request was throttled before any fault, so that the workload alone exceeds a limit. */
  private exceedsLimit = false;
  /** The operations that had hung by the first fault, and have had no response since. */
  private readonly hung = new Set<Operation>();
  /** The requests that have timed out before any fault, although their kind had been served. */
  private abandoned: Operation[] = [];
  /** Whether the system was visibly catching up when the quiet period ended; undefined before that. */
  private wasCatchingUp: boolean | undefined;
  /** The time at which a request sent before the end of the quiet period last succeeded. */
  private progressAt = -Infinity;
  /**
   * Whether the first check found a failure for which the system had no such excuse. A later check without a
   * failure clears it.
   */
  private isOverdue = false;

  constructor(
    view: WorldView<ProcessTypes>,
    report: Reporter,
    { quiet, at, mayWait, promptKinds, servedKinds }: AnswersSettings,
  ) {
    this.view = view;
    this.report = report;
    this.servable = new Set(servedKinds);
    declaredWaits.set(view, { mayWait, hasDeadline: quiet.isStated });
    this.stranded = new StrandedRequests(view, report, promptKinds);
    this.listed = new ListedRequests(view, report);
    this.time = new QuietTimer(view, report, quiet);
    this.wait = new RecoveryWait(view, report, {
      id: ANSWERS_IN_THE_END,
      quiet,
      outstanding: () => this.outstanding(),
    });
    this.parts = [
      this.listed,
      trackOperations(view, (operation) => {
        this.stranded.beforeRequest(operation, this.open, this.hasFault);
        return at?.includes(view.name(operation.node)) === false ? null : this.track(operation);
      }),
    ];
  }

  onFault(): void {
    this.recordHanging();
    this.excuseAbandoned();
    this.hasFault = true;
  }

  onNote(node: NodeIndex, note: unknown): void {
    if (isServiceFault(note)) this.onFault();
    const runs = runsAfter(note);
    if (runs === true) this.onStart(node);
    if (runs !== false) return;
    this.exited.add(node);
    this.onStop(node);
  }

  onStart(node: NodeIndex): void {
    this.exited.delete(node);
  }

  onStop(node: NodeIndex): void {
    this.recordHanging();
    for (const operation of this.open) if (operation.node === node) this.open.delete(operation);
  }

  onWake(): void {
    if (this.time.isOver && this.wasCatchingUp === undefined) this.scheduleCheck();
    this.wait.onWake();
  }

  overtime(end: Micros): Micros {
    // A short recovery ends before the first check, which need not wait if all requests have been served.
    if (end < this.checkAt && this.view.latestEnd !== undefined && !this.wait.isWaiting) {
      if (this.open.size + this.declared.size + this.timedOut.size + this.unserved().length > 0)
        return Math.min(this.checkAt, end + SECOND);
      this.checkAt = -Infinity;
      this.wait.begin();
    }
    return this.wait.overtime(end);
  }

  onEnd(): void {
    const { view, report } = this;
    this.excuseAbandoned();
    for (const operation of this.hung)
      report.excuse?.(ANSWERS_IN_THE_END, CUT_OFF, formatOperation(operation));
    for (const operation of this.declared)
      report.excuse?.(ANSWERS_IN_THE_END, DECLARED_WAIT, formatOperation(operation));
    for (const operation of this.declared)
      if (this.isHanging(operation) && hangs(view, operation)) this.stranded.doubtDeclaration(operation);
    // A silent connection has excused these, although nothing shows that they depend on it.
    const unexplained = [
      ...[...this.open].filter((each) => this.isHanging(each) && !awaitsSilence(view, each.node)),
      ...this.unserved().flatMap(({ last }) =>
        hasResponse(last) && !callsSilence(view, last.node) ? last : [],
      ),
    ];
    for (const operation of unexplained.filter(({ node }) => isBehindSilence(view, node)))
      report.excuse?.(ANSWERS_IN_THE_END, AFTER_SILENCE, formatOperation(operation));
  }

  /** Whether a connection that can affect a node is silent at the moment. */
  private isSilenced(node: NodeIndex): boolean {
    return silenceBehind(this.view, () => ({ node })) !== null;
  }

  private isHanging({ requestedAt }: Operation): boolean {
    return this.view.now - requestedAt >= DEFAULT_TIMEOUT;
  }

  /** A repetition that succeeds does not show that the original was merely slow, but a late response of a server does. */
  private excuseAbandoned(): void {
    const { view, report } = this;
    for (const operation of this.abandoned.splice(0)) {
      const age = view.now - operation.requestedAt;
      const isCompleted = runningPrograms(view).some(
        ({ kernel, lateResponseAt }) => view.localClock(kernel.self) - lateResponseAt <= age,
      );
      if (this.isHanging(operation) && !isCompleted)
        report.excuse?.(ANSWERS_IN_THE_END, ABANDONED_EARLY, formatOperation(operation));
    }
  }

  private recordHanging(): void {
    if (this.hasFault) return;
    // A system that works off a backlog serves its oldest requests first.
    for (const operation of this.open) {
      const later = this.served.get(kindOf(operation.request));
      if (this.isHanging(operation) && (later?.requestEvent ?? -1) > operation.requestEvent)
        this.hung.add(operation);
    }
  }

  /** Records a request. Returns the function that records its response. */
  private track(operation: Operation): () => void {
    const { node, request } = operation;
    const kind = kindOf(request);
    const mayWait = isMeantToWait(this.view, request);
    if (mayWait) this.declared.add(operation);
    else if (!this.exited.has(node)) this.open.add(operation);
    if (request === this.sending) {
      this.sending = null;
      return () => void this.open.delete(operation);
    }
    const key = `${node} ${kind}`;
    if (!this.time.isOver) this.time.restart();
    else {
      this.final.set(key, [...(this.final.get(key) ?? []), operation]);
      this.scheduleCheck();
    }
    const isFinal = this.time.isOver;
    return () => {
      if (mayWait && hangs(this.view, operation)) return;
      this.declared.delete(operation);
      this.stranded.afterResponse(operation);
      // A call that ends with its program gets an error in place of a response.
      if (this.open.delete(operation) && responseKind(operation.response) !== ENDED_CLIENT)
        this.hung.delete(operation);
      const hasTimedOut = isFetch(request) && responseKind(operation.response) === 'no answer';
      if (hasTimedOut && !this.hasFault && this.served.has(kind)) this.abandoned.push(operation);
      if (hasTimedOut && (isFinal || !this.hasFault))
        this.timedOut.set(kind, {
          operation,
          untimed: { ...request, timeout: TIMEOUT_MAX_MS },
          triesLeft: UNTIMED_TRIES,
        });
      this.exceedsLimit ||= !this.hasFault && isThrottled(operation);
      if (!isFinal) this.listed.record(key, operation);
      if (!this.hasFault && !isFetch(request) && !hasSucceeded(operation)) this.servable.delete(kind);
      if (!hasSucceeded(operation)) return;
      this.served.set(kind, operation);
      if (!isFinal) this.progressAt = this.view.now;
    };
  }

  private scheduleCheck(): void {
    const { view } = this;
    this.wasCatchingUp ??=
      nodesWithBacklog(view).length > 0 ||
      runningPrograms(view).some(
        (program) =>
          program.kernel.ports.isBackingOff ||
          halfOpenConnections(view, program).some(
            ({ keepAliveIdle }) => keepAliveIdle <= MAX_KEEP_ALIVE_IDLE,
          ),
      );
    if (this.wait.isWaiting) return;
    this.checkAt = view.now + DEFAULT_TIMEOUT;
    this.wait.beginAt(this.checkAt);
  }

  /** Nothing is sent while a request hangs, because a later request could wake it, and hide the bug. */
  private outstanding(): Outstanding | null {
    const { view } = this;
    const [oldest] = unexplainedFirst(view, this.open, ({ node }) => node);
    const isHanging = oldest !== undefined && this.isHanging(oldest);
    const failures = [isHanging ? this.hanging(oldest) : null, this.failing()].filter(
      (each) => each !== null,
    );
    // A silent connection excuses a call that hangs, but not the failure of all later ones.
    if (failures.every(({ node }) => this.isSilenced(node))) failures.reverse();
    let [failure = null] = unexplainedFirst(view, failures, ({ node }) => node);
    if (!this.wait.isWaiting) {
      this.isOverdue =
        failure !== null && this.wasCatchingUp === false && view.now - this.progressAt >= PROGRESS_WINDOW;
      const adopted = this.listed.conclude(this.final, this.served, (kind) => this.shouldSucceed(kind));
      const checks = this.open.size + this.comparable().length;
      this.report.exercise(ANSWERS_IN_THE_END, Math.max(checks, adopted.checks));
      failure ??= adopted.hasFailures ? this.failing() : null;
    }
    if (failure !== null) return { ...failure, isOverdue: this.isOverdue };
    this.isOverdue = false;
    const throttled = this.exceedsLimit ? null : throttledRequests(view, this.report, this.final.values());
    // A retry that is still on its way belongs to the same wait.
    const tries = oldest && this.final.get(`${oldest.node} ${kindOf(oldest.request)}`);
    if (throttled !== null && tries?.some(isThrottled) === true) return throttled;
    const unconfirmed = oldest ?? this.repeatWithoutTimeout();
    return unconfirmed === null ? throttled : { ...this.hanging(unconfirmed), isOverdue: false };
  }

  private hanging(operation: Operation): Failure {
    const age = Math.floor((this.view.now - operation.requestedAt) / SECOND) * SECOND;
    return {
      subject: operation,
      node: operation.node,
      forbidsJump: true,
      setAside: () => this.setAside(operation),
      violation: () => ({
        ...violationOf(
          this.view,
          'A request never gets a response.',
          `a response within ${durationOfMicros(age)}`,
          operation,
        ),
        since: operation.requestedAt,
        clues: this.laterSuccess(operation),
      }),
    };
  }

  /** Forgets the requests of an accepted failure's kind, so that they hide no other kind. */
  private setAside({ request }: Operation): void {
    const kind = kindOf(request);
    const isAlike = (each: Operation): boolean => kindOf(each.request) === kind;
    for (const operations of [this.open, this.hung])
      for (const each of operations) if (isAlike(each)) operations.delete(each);
    for (const [key, tries] of this.final) if (tries.some(isAlike)) this.final.delete(key);
    this.abandoned = this.abandoned.filter((each) => !isAlike(each));
    this.timedOut.delete(kind);
  }

  /** Tells a request that a working system has dropped from an outage. */
  private laterSuccess(stuck: Operation): readonly Clue[] {
    const later = this.served.get(kindOf(stuck.request));
    const open = [...this.open];
    if (
      later === undefined ||
      !this.open.has(stuck) ||
      open.some(({ requestEvent }) => requestEvent > later.requestEvent)
    )
      return [];
    const subject = formatCount(open.length, 'request is', 'requests are');
    return [
      {
        label: 'others',
        lines: [`${subject} stuck, although a later ${formatOperationRequest(later)} has succeeded`],
      },
    ];
  }

  /** Whether a kind has ever succeeded, or might have without the faults. */
  private shouldSucceed(kind: string): boolean {
    return this.served.has(kind) || (this.hasFault && this.servable.has(kind));
  }

  /** Returns the final requests of each node and kind, if that kind should succeed. */
  private comparable() {
    return [...this.final.values()].flatMap((tries) => {
      const last = tries.findLast(hasResponse) ?? tries.at(-1);
      if (last === undefined || !this.shouldSucceed(kindOf(last.request))) return [];
      return { tries, last, earlier: this.served.get(kindOf(last.request)) };
    });
  }

  /** Returns those of which no request has succeeded. */
  private unserved() {
    return this.comparable().filter(
      ({ tries }) =>
        !tries.some(
          (each) => hasSucceeded(each) || isServed(each.response) === null || this.declared.has(each),
        ),
    );
  }

  private failing(): Failure | null {
    const failing = unexplainedFirst(this.view, this.unserved(), ({ last }) => last.node);
    if (failing[0] === undefined) return null;
    const { tries, last, earlier } = failing[0];
    return {
      subject: tries[0],
      isOutage: true,
      node: last.node,
      forbidsJump: hangs(this.view, last),
      setAside: () => this.setAside(last),
      ...(earlier === undefined && {
        suspect: () =>
          this.report.claim?.(unlessLacking(this.view, last, earlyOutage(tries[0] ?? last, last))),
      }),
      violation: (waited) =>
        violationOf(
          this.view,
          earlier
            ? 'A request that succeeded before no longer succeeds.'
            : 'A request has not succeeded since a fault.',
          `${formatOperationRequest(last)} is served${earlier ? ' as before' : ''}, after ${waited} without faults`,
          last,
          ...(earlier ? [earlier] : []),
        ),
      retry: () => {
        // Only a request that hangs behind silence, and so cannot be woken by these, does not hold them back.
        const isApart = (node: NodeIndex): boolean =>
          this.isSilenced(node) ||
          (isBehindSilence(this.view, node) && !isBehindSilence(this.view, last.node));
        if (![...this.open].every(({ node }) => isApart(node))) return;
        for (const each of failing) this.report.probe?.(each.last.node, each.last.request);
      },
    };
  }

  /** Repeats a request that has timed out, one at a time. Returns its operation, or null if none is left. */
  private repeatWithoutTimeout(): Operation | null {
    for (const [kind, timedOut] of this.timedOut) {
      if (this.sending !== null) return timedOut.operation;
      if (timedOut.triesLeft === 0) {
        this.timedOut.delete(kind);
        continue;
      }
      timedOut.triesLeft -= 1;
      this.sending = timedOut.untimed;
      this.report.probe?.(timedOut.operation.node, timedOut.untimed);
      return timedOut.operation;
    }
    return null;
  }
}
