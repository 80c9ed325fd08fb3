import { durationOfMicros } from '../../sim/format/text/number-format.ts';
import { SECOND } from '../../sim/index.ts';
import type {
  Fault,
  Micros,
  Monitor,
  NodeIndex,
  ProcessTypes,
  PropertyFamily,
  Reporter,
  WorldView,
} from '../../sim/index.ts';
import { programOf } from '../runtime/program-states.ts';
import type { RunningProgram } from '../runtime/running-program.ts';
import type { EndNote, StartNote } from '../runtime/termination.ts';
import { isServiceFault } from '../services/service-faults.ts';
import { isServed } from './responses.ts';

/** Id of the property that every system with a `program()` has. */
export const PROGRAMS_RESTART = 'programs-restart';

/** A program that exits sooner, and was asked for nothing, has not started. */
const MIN_UPTIME = SECOND;

/** Consecutive failed starts after which a program is suspected; and one that depends on nothing is given up. */
const SUSPECT_AFTER_FAILURES = 3;
const GIVE_UP_AFTER_FAILURES = 5;

/** How long a first start may keep failing, as while another node migrates the database. */
const MAX_FIRST_START = 30 * SECOND;

/** How long restarts may keep failing after the last fault, as until a stale lock expires. The run is prolonged for that. */
const MAX_RESTART = 60 * SECOND;

/** The starts of one node's program. */
interface StartHistory {
  /** The latest one; null if it has ended. */
  current: RunningProgram | null;
  /** Milestones that any start has reached. */
  hasListened: boolean;
  hasLoaded: boolean;
  hasRun: boolean;
  /** Whether it has exited cleanly: then it is a job, and no service. */
  isJob: boolean;
  /** The failed starts since the last one that has run; null if there is none. */
  failing: FailedStarts | null;
}

interface FailedStarts {
  readonly since: Micros;
  readonly followsFault: boolean;
  readonly restarts: boolean;
  /** Whether any of them has used a connection or a shared disk. */
  dependsOnOthers: boolean;
  count: number;
  last: EndNote;
  /** The event of the first exit. */
  readonly event: number;
}

/** A program that has run can start again. One that never starts ends the run, which has tested nothing. */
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
  monitor: (view, report) => new RestartMonitor(view, report),
};

class RestartMonitor implements Monitor<ProcessTypes> {
  private readonly view: WorldView<ProcessTypes>;
  private readonly report: Reporter;
  private readonly nodes = new Map<NodeIndex, StartHistory>();
  private hasFault = false;
  /** Whether a disk was destroyed: then a program is right to refuse to start. */
  private needsOperator = false;
  private hasRequests = false;
  private hasServed = false;

  constructor(view: WorldView<ProcessTypes>, report: Reporter) {
    this.view = view;
    this.report = report;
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
    else if (note?.kind === 'end') this.recordEnd(node, note.signal === null ? note : null);
    else this.hasFault ||= isServiceFault(observed);
  }

  onFault({ kind }: Fault): void {
    this.hasFault = true;
    this.needsOperator ||= kind === 'diskWipe' || kind === 'diskCorrupt';
  }

  onRequest(): void {
    this.hasRequests = true;
  }

  onRespond(_node: NodeIndex, _id: number, response: unknown): void {
    this.hasServed ||= isServed(response) === true;
  }

  onWake(): void {
    if (!this.hasFault) this.giveUp(({ since }) => this.view.now >= since + MAX_FIRST_START);
  }

  overtime(end: Micros): Micros {
    const deadlines = this.stuckNodes().map(([, failing]) =>
      failing.count > 1 ? this.deadlineOf(failing) : end,
    );
    return Math.min(end + 5 * SECOND, Math.max(end, ...deadlines));
  }

  onEnd(): void {
    this.giveUp(({ count, restarts }) => !restarts || count >= SUSPECT_AFTER_FAILURES);
    for (const [node, failing] of this.stuckNodes()) {
      const { count, since, last, event } = failing;
      if (count < SUSPECT_AFTER_FAILURES || this.view.now < this.deadlineOf(failing)) continue;
      this.report.violate(PROGRAMS_RESTART, {
        node,
        message: 'A program can never start again.',
        expected: `${this.view.name(node)} runs again within ${durationOfMicros(MAX_RESTART)} after the last fault`,
        seen: `${count} starts in ${durationOfMicros(this.view.now - since)} have failed, the last with ${last.error?.message ?? `exit code ${last.exitCode}`}`,
        evidence: [event],
      });
    }
  }

  private recordStart(node: NodeIndex): void {
    const current = programOf(this.view.state(node));
    // Lockstep's own servers and clients load no modules.
    if (current === undefined || current.loader === null) return;
    const before = this.nodes.get(node) ?? {
      hasListened: false,
      hasLoaded: false,
      hasRun: false,
      isJob: false,
      failing: null,
    };
    this.nodes.set(node, { ...before, current });
    this.report.exercise(PROGRAMS_RESTART);
  }

  /** `exit`: null if a signal or a power loss has ended it. */
  private recordEnd(node: NodeIndex, exit: EndNote | null): void {
    const starts = this.nodes.get(node);
    const program = starts?.current ?? null;
    if (starts === undefined || program === null) return;
    const { hasListened, hasConnected } = program.kernel.ports.activity;
    const hasRun = this.hasStartedUp(starts, this.view.localClock(node)) || exit?.exitCode === 0;
    starts.current = null;
    starts.hasListened ||= hasListened;
    starts.hasLoaded ||= program.hasLoaded;
    starts.hasRun ||= hasRun;
    starts.isJob ||= exit?.exitCode === 0;
    if (hasRun) starts.failing = null;
    if (hasRun || exit === null) return;
    const { now, events } = this.view;
    const failing = (starts.failing ??= {
      ...{ since: now, followsFault: this.hasFault, restarts: program.invocation.restart !== false },
      ...{ dependsOnOthers: false, count: 0, last: exit, event: events },
    });
    failing.count += 1;
    failing.last = exit;
    failing.dependsOnOthers ||= hasConnected || program.kernel.sharesFiles;
    if (failing.count === 1) this.report.wakeAt(now + MAX_FIRST_START);
    if (!this.hasFault)
      this.giveUp(({ count, dependsOnOthers }) => count >= GIVE_UP_AFTER_FAILURES && !dependsOnOthers);
  }

  /** Whether the latest start has come as far as earlier ones, and has lasted or got work. `now`: by the node's clock. */
  private hasStartedUp(starts: StartHistory, now: Micros): boolean {
    const { current } = starts;
    if (current === null) return false;
    const { hasListened, hasAccepted } = current.kernel.ports.activity;
    if (!hasListened) {
      if (starts.hasListened || (starts.hasLoaded && !current.hasLoaded)) return false;
      // It may be the server that the requests wait for.
      if (this.hasRequests && !this.hasServed && !current.wasCalled) return false;
    }
    return hasAccepted || current.wasCalled || now - current.kernel.startedAt >= MIN_UPTIME;
  }

  /** The nodes whose starts have failed, and whose latest start does not run yet. */
  private failingNodes(): readonly (readonly [NodeIndex, FailedStarts, StartHistory])[] {
    return [...this.nodes].flatMap(([node, starts]) =>
      starts.failing === null || starts.isJob || this.hasStartedUp(starts, this.view.localClock(node))
        ? []
        : [[node, starts.failing, starts] as const],
    );
  }

  /** Those of them that have run, or would have without a fault. */
  private stuckNodes(): readonly (readonly [NodeIndex, FailedStarts, StartHistory])[] {
    if (this.needsOperator) return [];
    return this.failingNodes().filter(
      ([, { restarts, followsFault }, { hasRun }]) => restarts && (hasRun || followsFault),
    );
  }

  private deadlineOf({ since }: FailedStarts): Micros {
    return Math.max(this.view.recoveryFrom, since) + MAX_RESTART;
  }

  /** Ends the run if nothing was served, and a program has never started. */
  private giveUp(isHopeless: (failing: FailedStarts) => boolean): void {
    if (this.hasServed) return;
    for (const [node, failing, { hasRun }] of this.failingNodes()) {
      const isWanted = failing.restarts || this.hasRequests;
      if (isWanted && !hasRun && !failing.followsFault && isHopeless(failing))
        this.report.neverStarts?.(node);
    }
  }
}
