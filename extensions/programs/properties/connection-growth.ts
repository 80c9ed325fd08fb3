import { missed } from '../../../sim/checks/property/claim.ts';
import { SECOND } from '../../../sim/index.ts';
import type { Claim, Micros, ProcessTypes, WorldView } from '../../../sim/index.ts';
import { groupBy } from '../../../sim/primitives/values/group-by.ts';
import type { Connection } from '../os/tcp/connection.ts';
import type { RunningProgram } from '../runtime/running-program.ts';
import { halfOpenConnections, runningPrograms, socketOrigin } from './running-nodes.ts';

/** A connection that has carried nothing for this long is not needed by the request that opens another. */
const MIN_QUIET = SECOND;

/** Clients and servers close their idle connections within this time, if they close them soon at all. */
const MIN_IDLE = 30 * SECOND;

/** The number of times that the count must have grown. A program may open a few connections when it first needs them. */
const MIN_GROWTHS = 3;

/**
 * Returns a gap for each line of a program whose open connections have grown from one quiet period to the next. A pool
 * also grows, but only while all its connections are in use. So a connection counts only if it was opened while the earlier
 * ones had been idle for some time, and were never used again.
 */
export function growingConnections(view: WorldView<ProcessTypes>): readonly Claim[] {
  return runningPrograms(view).flatMap((program) => {
    const { self } = program.kernel;
    const idle = idleConnections(view, program);
    if (idle.length <= MIN_GROWTHS) return [];
    const originOf = ({ sender }: Connection): string => socketOrigin(view, self, sender);
    return groupBy(idle, (each) => `${each.peer} ${each.port} ${originOf(each)}`)
      .filter((alike) => growthsOf(alike) >= MIN_GROWTHS)
      .map(({ 0: first, length }) =>
        missed(
          `the open connections from ${view.name(self)}${originOf(first)} to ${view.name(first.peer)}:${first.port}`,
          `which grow from one quiet period to the next, like a leak: ${length} were left idle`,
          'Close each connection on every path, or reuse it.',
        ),
      );
  });
}

/** Returns the connections that a program has opened and has long left alone, and that their servers still have. */
function idleConnections(view: WorldView<ProcessTypes>, program: RunningProgram): readonly Connection[] {
  const lost = new Set(halfOpenConnections(view, program));
  const now = view.localClock(program.kernel.self);
  return program.kernel.ports.established.filter(
    (each) =>
      each.side === 'client' && !each.awaitsResponse && now - each.usedAt >= MIN_IDLE && !lost.has(each),
  );
}

function growthsOf(connections: readonly Connection[]): number {
  let [growths, quietFrom] = [-1, -Infinity];
  for (const each of connections.toSorted((a, b) => idleFrom(a) - idleFrom(b))) {
    if (each.openedAt < quietFrom + MIN_QUIET) continue;
    growths += 1;
    quietFrom = idleFrom(each);
  }
  return growths;
}

/** A connection is in use until its last response has arrived. */
function idleFrom({ usedAt, receivedAt }: Connection): Micros {
  return Math.max(usedAt, receivedAt);
}
