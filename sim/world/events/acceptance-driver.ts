import { MILLISECOND } from '../../clock/micros.ts';
import type { Micros } from '../../clock/micros.ts';
import type { NodeIndex, ProcessTypes } from '../../process/process.ts';
import type { WorldView } from '../../property/world-view.ts';
import type { AcceptanceControls, AcceptancePhase, Routine } from '../spec/acceptance.ts';
import { ACCEPTANCE } from '../state/world-event.ts';
import type { WorldEvent } from '../state/world-event.ts';
import type { WorldState } from '../state/world-state.ts';
import type { Additions } from './additions.ts';

/** The virtual time that passes at each `yield` of a routine. */
const POLL_INTERVAL: Micros = 25 * MILLISECOND;

/** A request of the routine. It gets its id when it reaches its node. */
interface SentRequest<T extends ProcessTypes> {
  readonly body: T['Request'];
  id?: number;
  response?: T['Response'];
}

/** Runs a system's acceptance phase. It is no monitor, so the selected properties do not change the run. */
export class AcceptanceDriver<T extends ProcessTypes> {
  private readonly world: WorldState<T>;
  private readonly additions: Additions<T>;
  private readonly routine: Routine;
  private readonly unanswered: SentRequest<T>[] = [];

  constructor(
    phaseOf: (controls: AcceptanceControls<T>) => AcceptancePhase<T>,
    world: WorldState<T>,
    view: WorldView<T>,
    additions: Additions<T>,
  ) {
    this.world = world;
    this.additions = additions;
    const { routine, observer = {} } = phaseOf({
      view,
      request: (node, body) => this.request(node, body),
      fault: (fault) => additions.fault(fault),
      start: (node) => additions.start(node),
      report: (result) => world.hooks.acceptance(result),
    });
    this.routine = routine;
    world.hooks.attach({
      parts: [observer],
      onRequest: (_node, id, body) => {
        const sent = this.unanswered.find((each) => each.body === body && each.id === undefined);
        if (sent !== undefined) sent.id = id;
      },
      onRespond: (_node, id, body) => {
        const position = this.unanswered.findIndex((each) => each.id === id);
        if (position >= 0) for (const sent of this.unanswered.splice(position, 1)) sent.response = body;
      },
    });
  }

  startAt(at: Micros): void {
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

  private request(node: NodeIndex, body: T['Request']): () => T['Response'] | undefined {
    const sent: SentRequest<T> = { body };
    this.unanswered.push(sent);
    this.additions.request(node, body);
    return () => sent.response;
  }
}
