import type { NodeIndex, ProcessTypes, WorldView } from '../../../../sim/index.ts';
import { isKeepAliveTimeout } from '../../node/net/idle-timeout.ts';
import { TIMEOUT_MAX_MS, Timeout } from '../../node/timers/timers.ts';
import { programOf } from '../../runtime/program-states.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import type { Timer } from '../../runtime/timer-queue.ts';
import { halfOpenConnections, openSessions } from '../running-nodes.ts';

type View = WorldView<ProcessTypes>;

/**
 * Whether nothing but a request of the workload or a fault can make a node's program continue. If it has a connection or
 * a listening port, every other node must be idle as well, because any of them could send it something. Whatever cannot be
 * inspected, such as a state machine or a machine without power, counts as active.
 */
export function staysIdle(view: View, node: NodeIndex): boolean {
  const program = programOf(view.state(node));
  if (program === undefined || program.hasTerminated || !isIdle(view, node)) return false;
  const { established, activity } = program.kernel.ports;
  if (established.length === 0 && !activity.hasListened) return true;
  return (
    Array.from({ length: view.nodeCount }, (_, other) => other).every((other) => isIdle(view, other)) &&
    openSessions(view).every(({ session }) => session.activity === 'idle')
  );
}

function isIdle(view: View, node: NodeIndex): boolean {
  const program = programOf(view.state(node));
  if (program === undefined || program.goroutines !== null) return false;
  // A database or a mock that restarts contacts nobody, but a user's program may.
  if (program.hasTerminated) return program.loader === null || program.termination.hasFinished;
  if (view.isPaused(node) || view.savingSince(node) >= 0) return false;
  const family = [program, ...[...program.childProcesses.all].map((child) => child.program)];
  return family.every((each) => !hasWork(each)) && !awaitsNetwork(view, program);
}

/** Whether a program has a timer, a system call or an input to handle. */
function hasWork({ kernel, loader, expiries }: RunningProgram): boolean {
  const { ports, timers } = kernel;
  if (kernel.hasQueuedInput || (expiries?.().length ?? 0) > 0) return true;
  // The timers of an `httpClient()` only give up on requests, and close unused connections.
  if (loader === null && !ports.activity.hasListened) return ports.isSending;
  return timers.pending.some(
    (timer) => !isHousekeeping(timer) && !ports.established.some(({ probeTimer }) => probeTimer === timer),
  );
}

/** Whether a timer only keeps its program alive, or closes a connection that an HTTP server no longer uses. */
function isHousekeeping({ owner }: Timer): boolean {
  return owner instanceof Timeout && (owner._idleTimeout >= TIMEOUT_MAX_MS || isKeepAliveTimeout(owner));
}

/** Whether a program awaits the response of a database or a mock, or has a connection that may be about to fail. */
function awaitsNetwork(view: View, program: RunningProgram): boolean {
  const { self, ports, host } = program.kernel;
  const isServer = program.loader === null && ports.activity.hasListened;
  // A connection that only a database or a mock has kept is of no concern to its client.
  if (!isServer && halfOpenConnections(view, program, 'server').length > 0) return true;
  return (
    halfOpenConnections(view, program).length > 0 ||
    ports.established.some(
      ({ id, side, peer, awaitsResponse }) =>
        host.silentConnections.has(id) ||
        view.link(self, peer).cut ||
        view.link(peer, self).cut ||
        (side === 'client' && awaitsResponse && programOf(view.state(peer))?.loader === null),
    )
  );
}
