import { durationOfMicros } from '../../../../sim/format/text/number-format.ts';
import { MILLISECOND, SECOND } from '../../../../sim/index.ts';
import type { Micros, NodeIndex, ProcessTypes, WorldView } from '../../../../sim/index.ts';
import { TIMEOUT_MAX_MS, Timeout } from '../../node/timers/timers.ts';
import { SYSTEM_KEEP_ALIVE } from '../../os/tcp/keep-alive.ts';
import { formatOrigin } from '../../runtime/origins.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { nodesWithBacklog } from '../backlog.ts';
import { halfOpenConnections, runningPrograms } from '../running-nodes.ts';

type View = WorldView<ProcessTypes>;

/** The time that a system gets to react after the last thing that it may have waited for. */
export const REACTION_TIME = 30 * SECOND;

/** Something that ends by itself at a known time, and that a stuck system may be waiting for. */
export interface Expiry {
  /** A `timeout` belongs to a server or a mock, and a `timer` or an `interval` to a program's code. */
  readonly kind: 'timer' | 'interval' | 'timeout' | 'key';
  readonly node: NodeIndex;
  /** What expires. It is the same value whenever the same thing is seen. */
  readonly subject: unknown;
  /** The true time at which it expires. */
  readonly due: Micros;
  readonly describe: () => string;
}

/** Returns the pending timers, timeouts and key expiries of all nodes. */
export function expiriesIn(view: View): readonly Expiry[] {
  return runningPrograms(view)
    .flatMap((program) => [program, ...[...program.childProcesses.all].map((child) => child.program)])
    .flatMap((program) => [...timersOf(view, program), ...serverExpiriesOf(view, program)]);
}

/** Describes an expiry with the time that it has left. */
export function formatExpiry({ describe, due }: Expiry, now: Micros): string {
  return due - now < SECOND
    ? describe()
    : `${describe()}, which expires in ${durationOfMicros(Math.round((due - now) / SECOND) * SECOND)}`;
}

function timersOf(view: View, program: RunningProgram): readonly Expiry[] {
  const { self: node, timers } = program.kernel;
  return timers.pending.flatMap((timer) => {
    const { owner } = timer;
    // Programs use the longest delay to stay alive, or to turn a timeout off.
    if (!(owner instanceof Timeout) || owner._idleTimeout >= TIMEOUT_MAX_MS) return [];
    const delay = Math.round(owner._idleTimeout) * MILLISECOND;
    return {
      kind: owner._repeat ? 'interval' : 'timer',
      node,
      subject: timer,
      due: view.trueTimeOf(node, timer.due),
      describe: () =>
        `a timer of ${durationOfMicros(delay)} in ${program.name}${formatOrigin(program, owner)}`,
    } as const;
  });
}

function serverExpiriesOf(view: View, { kernel, name, expiries }: RunningProgram): readonly Expiry[] {
  return (expiries?.() ?? []).map(({ kind, label, id = '', due }) => ({
    kind,
    node: kernel.self,
    subject: `${label}${id} in ${name}`,
    due: view.trueTimeOf(kernel.self, due),
    describe: () => `${label} in ${name}`,
  }));
}

/**
 * Describes work that is certain to end, but at an unknown time: a backlog of requests, a retransmission, or the
 * keep-alive probes of a half-open connection. Returns null if there is none.
 */
export function unfinishedWork(view: View): string | null {
  const [busy] = nodesWithBacklog(view);
  if (busy !== undefined) return `a backlog of requests in ${busy}`;
  // The default of Linux, two hours, counts only in a run that may wait that long.
  const maxIdle = Math.max(SYSTEM_KEEP_ALIVE.idle, (view.latestEnd ?? view.now) - view.recoveryFrom);
  for (const program of runningPrograms(view)) {
    if (program.kernel.ports.isBackingOff) return `a TCP retransmission of ${program.name}`;
    const halfOpen = [...halfOpenConnections(view, program), ...halfOpenConnections(view, program, 'server')];
    if (halfOpen.some(({ keepAliveIdle }) => keepAliveIdle < maxIdle))
      return `a TCP keep-alive probe of ${program.name}`;
  }
  return null;
}

/** The factor by which an expiry must be longer than all earlier ones to count as a backoff, not as a repetition. */
const MIN_BACKOFF = 1.25;

/**
 * Selects the expiries that are worth waiting for. Those that exist when the wait begins count once. A later one is
 * a repetition, such as a poll or a renewed lease, unless it is longer than all others of its kind and node.
 */
export class AwaitedExpiries {
  private awaited: readonly Expiry[] = [];
  private readonly longest = new Map<string, Micros>();

  /**
   * Takes all current expiries, and returns the awaited ones among them, the latest first. Those beyond `limit` are no
   * measure for later ones: a timer of a day must not hide a backoff.
   */
  update(current: readonly Expiry[], now: Micros, limit: Micros): readonly Expiry[] {
    const sourceOf = ({ kind, node }: Expiry): string => `${kind} ${node}`;
    const known = new Map(this.awaited.map(({ subject, due }) => [subject, due]));
    this.awaited = current.filter((expiry) => {
      const knownDue = known.get(expiry.subject);
      const longest = this.longest.get(sourceOf(expiry));
      // Servers state their times only roughly.
      const isUnchanged = knownDue !== undefined && expiry.due < knownDue + SECOND / 10;
      return (
        expiry.due > now && (isUnchanged || longest === undefined || expiry.due - now > MIN_BACKOFF * longest)
      );
    });
    for (const expiry of this.awaited.filter(({ due }) => due < limit))
      this.longest.set(sourceOf(expiry), Math.max(expiry.due - now, this.longest.get(sourceOf(expiry)) ?? 0));
    return this.awaited.toSorted((a, b) => b.due - a.due);
  }
}
