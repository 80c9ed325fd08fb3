import { MILLISECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { AcceptanceResult } from '../../checks/property/acceptance-result.ts';
import type { WorldView } from '../../checks/property/world-view.ts';
import type { Network } from '../network/network.ts';
import type { AcceptanceControls, AcceptancePhase, Routine } from '../spec/acceptance.ts';
import type { RunSpan } from '../spec/system.ts';
import { ACCEPTANCE } from '../state/world-event.ts';
import type { WorldEvent } from '../state/world-event.ts';
import type { WorldState } from '../state/world-state.ts';
import type { Additions } from './additions.ts';

/** The virtual time that passes at each `yield` of a routine. */
const POLL_INTERVAL: Micros = 25 * MILLISECOND;

/** A request of the routine. It gets its id when it reaches its node. */
interface SentRequest<T extends ProcessTypes> {
  readonly node: NodeIndex;
  readonly body: T['Request'];
  readonly at: Micros;
  /** The numbers of the events of its arrival and its response. */
  readonly events: number[];
  id?: number;
  response?: T['Response'];
}

/** Runs a system's acceptance phase. It is no monitor, so the selected properties do not change the run. */
export class AcceptanceDriver<T extends ProcessTypes> {
  private readonly world: WorldState<T>;
  private readonly additions: Additions<T>;
  private readonly routine: Routine;
  private readonly skipsRecovery: boolean;
  private readonly sent: SentRequest<T>[] = [];

  constructor(
    phaseOf: (controls: AcceptanceControls<T>) => AcceptancePhase<T>,
    world: WorldState<T>,
    view: WorldView<T>,
    { additions, network }: { readonly additions: Additions<T>; readonly network: Network<T> },
  ) {
    this.world = world;
    this.additions = additions;
    const {
      routine,
      observer = {},
      skipsRecovery = false,
    } = phaseOf({
      view,
      request: (node, body) => this.request(node, body),
      arrivedBy: (kind) => network.arrivedBy(kind),
      fault: (fault) => additions.fault(fault),
      start: (node) => additions.start(node),
      report: (result) => this.report(result),
    });
    this.routine = routine;
    this.skipsRecovery = skipsRecovery;
    world.hooks.attach({
      parts: [observer],
      onRequest: (_node, id, body) => {
        const sent = this.sent.find((each) => each.body === body && each.id === undefined);
        if (sent === undefined) return;
        sent.id = id;
        sent.events.push(world.events);
      },
      onRespond: (_node, id, body) => {
        const sent = this.sent.findLast((each) => each.id === id);
        if (sent === undefined) return;
        sent.response = body;
        sent.events.push(world.events);
      },
    });
  }

  schedule({ chaos, recovery }: RunSpan): void {
    const at = this.skipsRecovery ? chaos : chaos + recovery;
    this.world.queue.push(this.world.pool.take(at, ACCEPTANCE, 0));
  }

  /** Handles the recurring event. Returns the true time until which the run must last. */
  resume(event: WorldEvent<T>): Micros {
    const { done, value } = this.routine.next();
    if (done === true || value === 'stop') {
      this.world.pool.release(event);
      return this.world.now;
    }
    event.time += POLL_INTERVAL;
    this.world.queue.push(event);
    return event.time;
  }

  private report(result: AcceptanceResult): void {
    if (result.kind !== 'missed') return this.world.hooks.acceptance(result);
    const latest = this.sent.findLast(
      ({ at, node }) => at >= result.since && result.obstacle.nodes.includes(node),
    );
    this.world.hooks.acceptance({ ...result, evidence: latest?.events ?? [] });
  }

  private request(node: NodeIndex, body: T['Request']): () => T['Response'] | undefined {
    const sent: SentRequest<T> = { node, body, at: this.world.now, events: [] };
    this.sent.push(sent);
    this.additions.request(node, body);
    return () => sent.response;
  }
}
