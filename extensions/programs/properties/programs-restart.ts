import { isDeepStrictEqual } from 'node:util';
import { durationOfMicros, formatCount } from '../../../sim/format/text/number-format.ts';
import { SECOND, defineExcuse } from '../../../sim/index.ts';
import type {
  Excuse,
  Fault,
  Micros,
  Monitor,
  NodeIndex,
  ProcessTypes,
  PropertyFamily,
  PropertyInfo,
  Reporter,
  ViolationDetail,
  WorldView,
} from '../../../sim/index.ts';
import { programOf } from '../runtime/program-states.ts';
import { restartDelay } from '../runtime/restart.ts';
import type { RunningProgram } from '../runtime/running-program.ts';
import type { EndNote, StartNote } from '../runtime/termination.ts';
import { isServiceFault } from '../services/service-faults.ts';
import { Contacts } from './contacts.ts';
import { ANSWERS_IN_THE_END, isServed } from './responses.ts';
import { RecoveryWait } from './recovery/recovery-wait.ts';
import { runsUserCode } from './running-nodes.ts';
import { ExitJudge } from './exit-judge.ts';

/** The id of the built-in property that programs can restart. Every system with a `program()` has it. */
export const PROGRAMS_RESTART = 'programs-restart';

/** A program may rightly refuse to start if its own disk, or that of a node that it needs, was wiped or corrupted. */
export const DISK_LOST = defineExcuse({ effect: 'exempt', cause: 'after the loss of a disk' });

/** The others have served the requests without it, so the run was not given up. */
export const NEVER_STARTED = defineExcuse({
  effect: 'undecided',
  cause: 'for a program that never started',
  remedy: 'To decide it, give the program what its start needs, or remove its node.',
});

/**
 * The minimum uptime of a successful start. A program that exits sooner without having received a request has
 * failed to start.
 */
const MIN_UPTIME = SECOND;

/**
 * The number of consecutive failed starts of a program from which `programs-restart` can be violated. After
 * `GIVE_UP_AFTER_FAILURES` failed starts of a program that has never run and uses no other node, the run is
 * ended early.
 */
const SUSPECT_AFTER_FAILURES = 3;
const GIVE_UP_AFTER_FAILURES = 5;

/**
 * How long a program's first start may keep failing, for example while another node migrates the database.
 */
const MAX_FIRST_START = 30 * SECOND;

/**
 * How long restarts may keep failing after the last fault, for example until a stale lock expires. The run is
 * extended by up to this time.
 */
const MAX_RESTART = 60 * SECOND;

/**
 * The history of the starts of one node's program. Only `recordEnd` updates the flags and `failing`, so they
 * do not cover `current`, which `hasStartedUp` evaluates.
 */
interface StartHistory {
  /** The running instance of the program, or null if it has exited. */
  current: RunningProgram | null;
  /**
   * Whether any start of the program has listened on a port. Likewise, `hasLoaded` records that a start has
   * evaluated its entry module, and `hasRun` that one has succeeded.
   */
  hasListened: boolean;
  hasLoaded: boolean;
  hasRun: boolean;
  /** Whether the program has exited with code 0 without listening or being called, which marks it as a job rather than a service. */
  isJob: boolean;
  /** The failed starts since the last successful one, or null if there are none. */
  failing: FailedStarts | null;
}

interface FailedStarts {
  readonly since: Micros;
  /** Whether the run had had any fault before the first failed exit, at `since`. */
  readonly followsFault: boolean;
  /** Whether the program is configured to restart after an exit. */
  readonly restarts: boolean;
  /** Whether any of the failed starts has used a connection or a shared disk. */
  dependsOnOthers: boolean;
  sharesFiles: boolean;
  count: number;
  /** How many of the latest failed starts have had the same error, without using a connection or writing a file. */
  identical: number;
  /** The program's restart delay. */
  readonly delay: Micros;
  last: EndNote;
  /** The event number of the first failed exit. */
  readonly event: number;
}

/**
 * The property that a program that has run can start again. A program that never starts ends the run early,
 * because such a run tests nothing.
 */
export const programsRestart: PropertyFamily<ProcessTypes> = {
  name: PROGRAMS_RESTART,
  properties: [
    {
      id: PROGRAMS_RESTART,
      sentence: 'A program that has run can start again.',
      requirements: [],
      kind: 'eventually',
    },
  ],
  // The monitor also judges exits for `no-crash`, which every run checks.
  isAlwaysOn: true,
  monitor(view, report, selected) {
    if (selected.has(PROGRAMS_RESTART)) return new RestartMonitor(view, report);
    const passive = { ...report, neverStarts: () => {}, wakeAt: () => {} };
    return Object.assign(new RestartMonitor(view, passive), { overtime: (end: Micros) => end });
  },
};

class RestartMonitor implements Monitor<ProcessTypes> {
  readonly parts: readonly Monitor<ProcessTypes>[];
  private readonly exits: ExitJudge;
  private readonly view: WorldView<ProcessTypes>;
  private readonly report: Reporter;
  private readonly nodes = new Map<NodeIndex, StartHistory>();
  private hasFault = false;
  /** The names of the nodes whose disks were wiped or corrupted. */
  private readonly lostDisks = new Set<string>();
  private readonly contacts = new Contacts();
  private hasRequests = false;
  private hasServed = false;
  private readonly wait: RecoveryWait;
  /** Whether `overtime` has scheduled `wait`, which it does at most once. */
  private hasWaited = false;

  constructor(view: WorldView<ProcessTypes>, report: Reporter) {
    this.exits = new ExitJudge(view, report, this.contacts);
    this.parts = [this.exits];
    this.view = view;
    this.report = report;
    this.wait = new RecoveryWait(view, report, {
      id: PROGRAMS_RESTART,
      outstanding: () => {
        const violation = this.violationAt(view.now);
        if (violation === null) return null;
        const { identical = 0, delay = 0 } = this.nodes.get(violation.node ?? -1)?.failing ?? {};
        return {
          subject: violation.node,
          isOverdue: true,
          violation: () => violation,
          ...(identical >= SUSPECT_AFTER_FAILURES && { repeatsEvery: 2 * delay + MIN_UPTIME }),
        };
      },
    });
  }

  onStep(node: NodeIndex, before: unknown): void {
    if (before === undefined) this.recordStart(node);
  }

  onStop(node: NodeIndex): void {
    this.recordEnd(node, null);
  }

  onNote(node: NodeIndex, observed: unknown): void {
    const note = observed as EndNote | StartNote | null;
    if (note?.kind === 'start') this.recordStart(node);
    else if (note?.kind === 'end') this.recordEnd(node, note);
    else this.hasFault ||= isServiceFault(observed);
  }

  onFault(fault: Fault): void {
    this.hasFault = true;
    if (fault.kind === 'diskWipe' || fault.kind === 'diskCorrupt') this.lostDisks.add(fault.node);
  }

  onSend(from: NodeIndex, to: NodeIndex): void {
    this.contacts.add(from, to);
  }

  onRequest(): void {
    this.hasRequests = true;
  }

  onRespond(_node: NodeIndex, _id: number, response: unknown): void {
    this.hasServed ||= isServed(response) === true;
  }

  onWake(): void {
    this.wait.onWake();
    if (!this.hasFault) this.giveUp(({ since }) => this.view.now >= since + MAX_FIRST_START);
  }

  /**
   * Extends the run in steps, up to the deadlines of the nodes that keep failing. If a violation remains, and
   * the run allows a longer recovery, `wait` takes over. `onEnd` reports what is left after that.
   */
  overtime(end: Micros): Micros {
    if (this.wait.isWaiting) return this.wait.overtime(end);
    if (!this.hasWaited && this.view.latestEnd !== undefined && this.violationAt(end) !== null) {
      this.hasWaited = true;
      this.wait.beginAt(end + 1);
      return end + 1;
    }
    const deadlines = this.stuckNodes().map(([, failing]) =>
      failing.count > 1 ? this.deadlineOf(failing) : end,
    );
    return Math.min(end + 5 * SECOND, Math.max(end, ...deadlines));
  }

  /** A program that rightly waits for an operator serves none of its own requests. Those of other nodes must succeed. */
  excuseFor({ id }: PropertyInfo, violation: ViolationDetail): Excuse | null {
    if (id !== ANSWERS_IN_THE_END) return null;
    const [, host] = /:\/\/([^/:?#]+)/.exec(violation.cause ?? '') ?? [];
    const isTarget = (node: NodeIndex): boolean =>
      host === undefined ? node === violation.node : this.view.name(node) === host;
    return this.failingNodes().some(([node, failing]) => isTarget(node) && this.needsOperator(node, failing))
      ? DISK_LOST
      : null;
  }

  onEnd(): void {
    this.giveUp(({ count, restarts }) => !restarts || count >= SUSPECT_AFTER_FAILURES);
    for (const [node, failing] of this.failingNodes())
      if (this.needsOperator(node, failing)) this.report.excuse?.(PROGRAMS_RESTART, DISK_LOST);
    for (const [node, starts] of this.nodes)
      if (starts.hasRun || this.hasStartedUp(starts, this.view.localClock(node))) this.exits.doubtStart(node);
    const violation = this.violationAt(this.view.now);
    if (violation !== null) this.report.violate(PROGRAMS_RESTART, violation);
    for (const [node, { followsFault, count, last }, { hasRun }] of this.failingNodes())
      if (this.hasServed && !hasRun && !followsFault)
        this.report.excuse?.(
          PROGRAMS_RESTART,
          NEVER_STARTED,
          `${formatCount(count, 'start')} of ${this.view.name(node)} ${count === 1 ? 'has' : 'have'} failed, the last with exit code ${last.exitCode}`,
        );
  }

  private violationAt(now: Micros): ViolationDetail | null {
    for (const [node, failing] of this.stuckNodes()) {
      const { count, since, last, event } = failing;
      if (count < SUSPECT_AFTER_FAILURES || now < this.deadlineOf(failing)) continue;
      return {
        node,
        message: 'A program can never start again.',
        expected: `${this.view.name(node)} runs again within ${durationOfMicros(MAX_RESTART)} after the last fault`,
        seen: `${count} starts in ${durationOfMicros(now - since)} have failed, the last with ${last.error?.message ?? `exit code ${last.exitCode}`}`,
        evidence: [event],
        since: Math.max(this.view.recoveryFrom, since),
      };
    }
    return null;
  }

  private recordStart(node: NodeIndex): void {
    const current = programOf(this.view.state(node));
    if (current === undefined || !runsUserCode(current)) return;
    if (this.nodes.has(node)) this.report.exercise(PROGRAMS_RESTART);
    else this.report.nothingToCheck?.(PROGRAMS_RESTART);
    const before = this.nodes.get(node) ?? {
      hasListened: false,
      hasLoaded: false,
      hasRun: false,
      isJob: false,
      failing: null,
    };
    this.nodes.set(node, { ...before, current });
  }

  /** Records that a node's program has ended. `end` is null if a power loss ended it. */
  private recordEnd(node: NodeIndex, end: EndNote | null): void {
    const exit = end !== null && isOwnExit(end) ? end : null;
    const starts = this.nodes.get(node);
    const program = starts?.current ?? null;
    if (starts === undefined || program === null) return;
    const { hasListened, hasConnected } = program.kernel.ports.activity;
    const hasRun = this.hasStartedUp(starts, this.view.localClock(node)) || exit?.exitCode === 0;
    // The codes from 128 on name the signal.
    if (end !== null && (exit !== null || end.exitCode < 128)) this.exits.judge(node, program, end, hasRun);
    starts.current = null;
    starts.hasListened ||= hasListened;
    starts.hasLoaded ||= program.hasLoaded;
    starts.hasRun ||= hasRun;
    starts.isJob ||= exit?.exitCode === 0 && !hasListened && !program.wasCalled;
    if (hasRun) starts.failing = null;
    if (hasRun || exit === null) return;
    const { now, events } = this.view;
    const failing = (starts.failing ??= {
      since: now,
      followsFault: this.hasFault,
      restarts: program.invocation.restart !== false,
      dependsOnOthers: false,
      sharesFiles: program.kernel.sharesFiles,
      count: 0,
      identical: 0,
      delay: restartDelay(program.invocation) ?? 0,
      last: exit,
      event: events,
    });
    failing.count += 1;
    const isIsolated = !hasConnected && !program.kernel.sharesFiles && program.files.written.size === 0;
    failing.identical = isIsolated && isDeepStrictEqual(exit, failing.last) ? failing.identical + 1 : 0;
    failing.last = exit;
    failing.dependsOnOthers ||= hasConnected || program.kernel.sharesFiles;
    if (failing.count === 1) this.report.wakeAt(now + MAX_FIRST_START);
    if (!this.hasFault)
      this.giveUp(({ count, dependsOnOthers }) => count >= GIVE_UP_AFTER_FAILURES && !dependsOnOthers);
  }

  /**
   * Returns whether the program's latest start has succeeded. It must have listened on a port and loaded its
   * module if earlier starts did, and must have either received work or stayed up for `MIN_UPTIME`. `now` is
   * the node's local time.
   */
  private hasStartedUp(starts: StartHistory, now: Micros): boolean {
    const { current } = starts;
    if (current === null) return false;
    const { hasListened, hasAccepted } = current.kernel.ports.activity;
    if (!hasListened) {
      if (starts.hasListened || (starts.hasLoaded && !current.hasLoaded)) return false;
      // The program may be the server that the requests are waiting for.
      if (this.hasRequests && !this.hasServed && !current.wasCalled) return false;
    }
    return hasAccepted || current.wasCalled || now - current.kernel.startedAt >= MIN_UPTIME;
  }

  /** Returns the nodes that have had failed starts, and whose latest start has not succeeded yet. */
  private failingNodes(): readonly (readonly [NodeIndex, FailedStarts, StartHistory])[] {
    return [...this.nodes].flatMap(([node, starts]) =>
      starts.failing === null || starts.isJob || this.hasStartedUp(starts, this.view.localClock(node))
        ? []
        : [[node, starts.failing, starts] as const],
    );
  }

  /**
   * Returns the failing nodes that should be able to restart: they have run before, or only began to fail
   * after a fault.
   */
  private stuckNodes(): readonly (readonly [NodeIndex, FailedStarts, StartHistory])[] {
    return this.failingNodes().filter(
      ([node, failing, { hasRun }]) =>
        failing.restarts && (hasRun || failing.followsFault) && !this.needsOperator(node, failing),
    );
  }

  private needsOperator(node: NodeIndex, { dependsOnOthers, sharesFiles }: FailedStarts): boolean {
    const { view, lostDisks, contacts } = this;
    if (lostDisks.size === 0) return false;
    const needs = (other: NodeIndex): boolean =>
      other === node || sharesFiles || (dependsOnOthers && contacts.mayNeed(node, other));
    return Array.from({ length: view.nodeCount }, (_, other) => other).some(
      (other) => lostDisks.has(view.name(other)) && needs(other),
    );
  }

  private deadlineOf({ since }: FailedStarts): Micros {
    return Math.max(this.view.recoveryFrom, since) + MAX_RESTART;
  }

  /** Ends the run if no request has been served and a program has never started. */
  private giveUp(isHopeless: (failing: FailedStarts) => boolean): void {
    if (this.hasServed) return;
    for (const [node, failing, { hasRun }] of this.failingNodes()) {
      const isWanted = failing.restarts || this.hasRequests;
      if (isWanted && !hasRun && !failing.followsFault && isHopeless(failing))
        this.report.neverStarts?.(node);
    }
  }
}

/** Whether a program has ended by itself. No fault sends SIGABRT. */
function isOwnExit({ signal }: EndNote): boolean {
  return signal === null || signal === 'SIGABRT';
}
