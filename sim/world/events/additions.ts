import type { Micros } from '../../primitives/clock/micros.ts';
import type { Fault } from '../../primitives/plan/fault-plan.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { Agenda } from './agenda.ts';
import type { LinkFaults } from '../faults/link-faults.ts';
import type { SimulatedNode } from '../state/simulated-node.ts';
import { machineOf } from '../nodes/machines.ts';
import type { Network } from '../network/network.ts';
import type { NodePower } from '../nodes/node-power.ts';
import { checkFault } from '../spec/spec-check.ts';
import type { NodeSpec } from '../spec/system.ts';
import { CLIENT_REQUEST } from '../state/world-event.ts';
import type { WorldState } from '../state/world-state.ts';

/** The dependencies of {@link Additions}. */
export interface AdditionsParts<T extends ProcessTypes> {
  readonly world: WorldState<T>;
  /** The nodes of the world. `names` is the list of their names that processes see. */
  readonly machines: SimulatedNode<T>[];
  readonly names: string[];
  readonly network: Network<T>;
  readonly links: LinkFaults<T>;
  readonly power: NodePower<T>;
  readonly agenda: Agenda<T>;
}

/**
 * Adds nodes, faults and requests to a run in progress, for scripted tests and the acceptance phase. Each takes
 * effect at the current time, after the events that are already due, and is an ordinary event like those of the plan.
 */
export class Additions<T extends ProcessTypes> {
  private readonly parts: AdditionsParts<T>;

  constructor(parts: AdditionsParts<T>) {
    this.parts = parts;
  }

  /**
   * Adds a new node and powers it on. Active faults that affect all links of another node also affect its
   * links to the new one.
   */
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

  /** Powers on a node that is down. */
  start(node: NodeIndex): void {
    const { world, power } = this.parts;
    power.scheduleStart(world.machine(node), world.now);
  }

  /**
   * Injects a fault now.
   *
   * @throws {SpecError} if the fault is invalid
   */
  fault(fault: Fault, delay: Micros = 0): void {
    const { world, names, agenda } = this.parts;
    checkFault('fault', fault, { names: new Set(names), messageKinds: world.system.messageKinds });
    agenda.add(fault, delay);
  }

  /** Sends a request to a node, as the plan would. */
  request(node: NodeIndex, body: T['Request']): void {
    const { pool, queue, now } = this.parts.world;
    const event = pool.take(now, CLIENT_REQUEST, node);
    event.from = -1;
    event.sentAt = now;
    event.payload = body;
    queue.push(event);
  }
}
