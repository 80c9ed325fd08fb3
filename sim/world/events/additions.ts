import type { Fault } from '../../plan/fault-plan.ts';
import type { NodeIndex, ProcessTypes } from '../../process/process.ts';
import type { Agenda } from './agenda.ts';
import type { LinkFaults } from '../faults/link-faults.ts';
import type { Machine } from '../state/machine.ts';
import { machineOf } from '../nodes/machines.ts';
import type { Network } from '../network/network.ts';
import type { NodePower } from '../nodes/node-power.ts';
import { checkFault } from '../spec/spec-check.ts';
import type { NodeSpec } from '../spec/system.ts';
import { CLIENT_REQUEST } from '../state/world-event.ts';
import type { WorldState } from '../state/world-state.ts';

/** What {@link Additions} work with. */
export interface AdditionsParts<T extends ProcessTypes> {
  readonly world: WorldState<T>;
  /** The nodes of the world, and their names as processes know them. */
  readonly machines: Machine<T>[];
  readonly names: string[];
  readonly network: Network<T>;
  readonly links: LinkFaults<T>;
  readonly power: NodePower<T>;
  readonly agenda: Agenda<T>;
}

/**
 * What is added to a run while it goes on, for tests that decide as they go. Everything happens now, after what is due already, and
 * is an event like those of the plan.
 */
export class Additions<T extends ProcessTypes> {
  private readonly parts: AdditionsParts<T>;

  constructor(parts: AdditionsParts<T>) {
    this.parts = parts;
  }

  /** Powers on a node that has not been there. Faults that act on all links of another node act on those to this one, too. */
  node(spec: NodeSpec<T>): NodeIndex {
    const { world, machines, names, network, links, power } = this.parts;
    const machine = machineOf(spec, machines, world.profile, world.streams);
    machines.push(machine);
    names.push(spec.name);
    network.grow();
    links.include(machine.index);
    power.scheduleStart(machine, world.now);
    return machine.index;
  }

  /** @throws {SpecError} if the fault cannot be meant */
  fault(fault: Fault): void {
    const { world, names, agenda } = this.parts;
    checkFault('fault', fault, { names: new Set(names), messageKinds: world.system.messageKinds });
    agenda.add(fault);
  }

  /** Asks a node for something, as the plan would. */
  request(node: NodeIndex, body: T['Request']): void {
    const { pool, queue, now } = this.parts.world;
    const event = pool.take(now, CLIENT_REQUEST, node);
    event.from = -1;
    event.sentAt = now;
    event.payload = body;
    queue.push(event);
  }
}
