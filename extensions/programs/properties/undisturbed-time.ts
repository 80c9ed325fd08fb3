import type { Fault, Micros, Monitor, NodeIndex, ProcessTypes, WorldView } from '../../../sim/index.ts';
import { isServiceFault } from '../services/service-faults.ts';
import { runningPrograms } from './running-nodes.ts';
import { endOfSilence } from './silent-connections.ts';

/**
 * Records when a run of programs is undisturbed, for the warnings that say so. That time begins when the programs listen, is
 * interrupted from the first fault until the recovery, and excludes a silent connection for as long as that lasts.
 */
export class UndisturbedTime implements Monitor<ProcessTypes> {
  /** Whether the plan or a mock has injected a fault so far. */
  hasFault = false;
  private readonly view: WorldView<ProcessTypes>;
  private readonly listening = new Set<NodeIndex>();
  /** The time of the first request after the last program had begun to listen. */
  private startedAt: Micros = 0;
  /** An acceptance phase can inject faults after the start of the recovery. */
  private hasLateFault = false;

  constructor(view: WorldView<ProcessTypes>) {
    this.view = view;
  }

  /** Whether no fault can have affected a node between a time and now. */
  holdsSince(time: Micros, node: NodeIndex): boolean {
    const { view, hasFault, hasLateFault } = this;
    return (!hasFault || (time >= view.recoveryFrom && !hasLateFault)) && time >= endOfSilence(view, node);
  }

  /** Whether a request was sent while a program had yet to listen. That is only certain once the run has ended. */
  precedesStart(sentAt: Micros): boolean {
    return sentAt < this.startedAt;
  }

  onFault(_fault: Fault, ended: boolean): void {
    if (ended) return;
    this.hasFault = true;
    this.hasLateFault ||= this.view.now >= this.view.recoveryFrom;
  }

  onNote(_node: NodeIndex, note: unknown): void {
    this.hasFault ||= isServiceFault(note);
  }

  onRequest(): void {
    this.findListeners();
  }

  onEnd(): void {
    this.findListeners();
  }

  private findListeners(): void {
    for (const { kernel } of runningPrograms(this.view)) {
      if (this.listening.has(kernel.self) || !kernel.ports.activity.hasListened) continue;
      this.listening.add(kernel.self);
      this.startedAt = this.view.now;
    }
  }
}
