import type { Micros, Monitor, NodeIndex, ProcessTypes, WorldView } from '../../../sim/index.ts';
import type { UnreachedNote } from '../os/tcp/failures.ts';
import { programOf } from '../runtime/program-states.ts';
import type { RunningProgram } from '../runtime/running-program.ts';
import { isServiceFault } from '../services/service-faults.ts';
import type { Contacts } from './contacts.ts';
import { ProgramFaultPeriods } from './program-fault-periods.ts';
import { halfOpenConnections, runningPrograms } from './running-nodes.ts';
import { awaitsSilence, endOfSilence } from './silent-connections.ts';

/** The keys of the faults that send a program its signal. */
const STOPPING_KEYS = ['crash', 'kill', 'upgrade', 'downgrade'];

/** Finds out whether another fault is in effect on a program between its signal and its exit. */
export class DisturbedShutdowns implements Monitor<ProcessTypes> {
  readonly parts: readonly Monitor<ProcessTypes>[];
  private readonly view: WorldView<ProcessTypes>;
  private readonly periods: ProgramFaultPeriods;
  private readonly contacts: Contacts;
  /** When each node's program was last seen to fail to reach a server, or to be held up by a damaged connection. */
  private readonly heldUpAt = new Map<NodeIndex, Micros>();
  /** When each mock has last injected a fault. */
  private readonly mockFaults = new Map<NodeIndex, Micros>();

  constructor(view: WorldView<ProcessTypes>, contacts: Contacts) {
    this.view = view;
    this.periods = new ProgramFaultPeriods(view);
    this.parts = [this.periods];
    this.contacts = contacts;
  }

  onNote(node: NodeIndex, note: unknown): void {
    if (isServiceFault(note)) this.mockFaults.set(node, this.view.now);
    else if ((note as UnreachedNote | null)?.kind === 'unreached') this.heldUpAt.set(node, this.view.now);
  }

  /** An exit closes the connections, so they are inspected after each step of the shutdown. */
  onStep(node: NodeIndex): void {
    const program = this.periods.all.length === 0 ? undefined : programOf(this.view.state(node));
    if (program === undefined || program.termination.signalledAt === null || program.hasTerminated) return;
    if (this.hasDamagedConnection(node, program)) this.heldUpAt.set(node, this.view.now);
  }

  isDisturbed(node: NodeIndex, signalledAt: Micros): boolean {
    const { view, contacts } = this;
    const ownSignals = STOPPING_KEYS.map((key) => `${key} ${view.name(node)}`);
    return (
      (this.heldUpAt.get(node) ?? -Infinity) >= signalledAt ||
      this.periods
        .touching((other) => contacts.mayNeed(node, other))
        .some(({ name, until }) => until >= signalledAt && !ownSignals.includes(name))
    );
  }

  /** Whether a fault that has ended still affects one of a program's connections. */
  private hasDamagedConnection(node: NodeIndex, program: RunningProgram): boolean {
    const { view, contacts } = this;
    const { ports, host } = program.kernel;
    const isNeeded = (other: NodeIndex): boolean => contacts.mayNeed(node, other);
    const mockFaultBehind = (peer: NodeIndex): Micros =>
      Math.max(...[...contacts.calledBy(peer)].map((each) => this.mockFaults.get(each) ?? -Infinity));
    return (
      runningPrograms(view).some(
        ({ kernel }) => isNeeded(kernel.self) && kernel.ports.peersInBackoff.some(isNeeded),
      ) ||
      (endOfSilence(view, node) > view.now && awaitsSilence(view, node)) ||
      // The other end of these has vanished in a power loss.
      halfOpenConnections(view, program, 'server').some(({ peer }) => view.starts(peer) > 1) ||
      halfOpenConnections(view, program).some(
        ({ peer, awaitsResponse }) => awaitsResponse && view.starts(peer) > 1,
      ) ||
      ports.established.some(
        ({ id, side, peer, awaitsResponse, usedAt }) =>
          host.silentConnections.has(id) ||
          (side === 'client' &&
            awaitsResponse &&
            view.now - mockFaultBehind(peer) <= view.localClock(node) - usedAt),
      )
    );
  }
}
