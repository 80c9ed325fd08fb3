import { formatCount, durationOfMicros } from '../../../sim/format/text/number-format.ts';
import { SECOND } from '../../../sim/index.ts';
import type { Micros, NodeIndex, ProcessTypes, WorldView } from '../../../sim/index.ts';
import { sessionsOf } from '../databases/shared/client-sessions.ts';
import type { UnreachedNote } from '../os/tcp/failures.ts';
import { isSegment } from '../os/tcp/segment.ts';
import { programOf } from '../runtime/program-states.ts';
import type { RunningProgram } from '../runtime/running-program.ts';
import type { StartNote } from '../runtime/termination.ts';
import { poolsOf } from '../node/net/database-pools.ts';
import { runningPrograms } from './running-nodes.ts';

/**
 * A program counts as silent if it has sent nothing to a database for this long, although it has received a
 * request since.
 */
const SILENCE = 30 * SECOND;

interface Traffic {
  /** The time at which the program last received a call, or data for one of its servers. */
  requestedAt: Micros;
  /**
   * The time at which the program's data or connection request last reached each server. Recorded from the
   * program's first incoming request on.
   */
  readonly contactedAt: Map<NodeIndex, Micros>;
}

/**
 * Finds programs that still receive requests but no longer contact a database that they used before. The
 * requests are then waiting inside the program, for example in a pool that {@link poolsOf} does not support.
 */
export class SilenceDetector {
  private readonly view: WorldView<ProcessTypes>;
  private readonly traffic = new Map<NodeIndex, Traffic>();
  /**
   * For each node, the number of failed connection attempts since its program started, and the last error
   * code.
   */
  private readonly failures = new Map<NodeIndex, { readonly times: number; readonly reason: string }>();

  constructor(view: WorldView<ProcessTypes>) {
    this.view = view;
  }

  onStart(node: NodeIndex): void {
    this.failures.delete(node);
  }

  onNote(node: NodeIndex, observed: unknown): void {
    const note = observed as StartNote | UnreachedNote | null;
    if (note?.kind === 'start') this.onStart(node);
    if (note?.kind === 'unreached')
      this.failures.set(node, { times: (this.failures.get(node)?.times ?? 0) + 1, reason: note.reason });
  }

  onDeliver(from: NodeIndex, to: NodeIndex, payload: unknown): void {
    if (!isSegment(payload)) return;
    const isRequest = payload.kind === 'data' && payload.to === 'server';
    if (!isRequest && payload.kind !== 'syn') return;
    this.traffic.get(from)?.contactedAt.set(to, this.view.now);
    if (isRequest) this.onRequest(to);
  }

  onRequest(node: NodeIndex): void {
    const { now } = this.view;
    const traffic = this.traffic.get(node);
    if (traffic === undefined) this.traffic.set(node, { requestedAt: now, contactedAt: new Map() });
    else traffic.requestedAt = now;
  }

  /**
   * Describes each silent program. Omits programs whose callers wait for a known pool, because the pool is
   * the better explanation.
   */
  lines(): readonly string[] {
    const { view } = this;
    return runningPrograms(view).flatMap((program) => {
      const traffic = this.traffic.get(program.kernel.self);
      if (traffic === undefined) return [];
      if (poolsOf(program).some(({ waiting }) => waiting > 0)) return [];
      return [...traffic.contactedAt]
        .filter(
          ([peer, at]) =>
            at < traffic.requestedAt &&
            view.now - at >= SILENCE &&
            sessionsOf(programOf(view.state(peer))) !== undefined,
        )
        .flatMap(([peer, at]) => this.format(program, peer, view.now - at));
    });
  }

  private format({ name, kernel }: RunningProgram, database: NodeIndex, silence: Micros): readonly string[] {
    const server = this.view.name(database);
    const open = kernel.ports.established.filter(({ side, peer }) => side === 'client' && peer === database);
    const failures = this.failures.get(kernel.self);
    const failed =
      failures === undefined
        ? ''
        : `; before that, ${formatCount(failures.times, 'attempt')} to connect failed, the last with ${failures.reason}`;
    return [
      `${name} receives requests, but has sent nothing to ${server} for ${durationOfMicros(silence)}`,
      `it has ${formatCount(open.length, 'connection')} to ${server}${failed}`,
    ];
  }
}
