import type { ProgramInput } from '../../runtime/kernel.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { isFaultTimer } from '../../runtime/signals.ts';
import type { Segment } from '../tcp/segment.ts';

/** A worker thread or child process. */
export interface Child {
  readonly program: RunningProgram;
  /** Called when the node's main program has exited. */
  readonly onMainExit: () => void;
}

/** The threads and child processes of a node's main program. */
export class ChildProcesses {
  readonly all: Child[] = [];
  /** The number of threads started so far. `processes` counts the child processes. */
  threads = 0;
  processes = 0;
  /** The data that the threads share through `setEnvironmentData`. */
  readonly shared = new Map<unknown, unknown>();

  /**
   * Returns the program, main or child, that must handle an input. Each has its own timers, ports and
   * connections.
   */
  programFor(main: RunningProgram, input: ProgramInput): RunningProgram {
    if (this.all.length === 0) return main;
    const programs = [main, ...this.all.map(({ program }) => program)];
    if (input.kind === 'receive') {
      const ports = main.kernel.ports.receiverOf(input.message as Segment);
      return programs.find(({ kernel }) => kernel.ports === ports) ?? main;
    }
    if (input.kind !== 'timer' || isFaultTimer(input.name)) return main;
    let [next, due] = [main, main.kernel.ownWake ?? Infinity];
    for (const each of programs) {
      const own = each.kernel.ownWake ?? Infinity;
      if (own < due) [next, due] = [each, own];
    }
    return next;
  }

  /** Ends the step for all children. `hasEnded` is true if the main program has exited. */
  settle(hasEnded: boolean): void {
    if (this.all.length === 0) return;
    if (hasEnded) for (const { onMainExit } of [...this.all]) onMainExit();
    for (const { program } of [...this.all]) program.settle();
    // A child that has exited is kept while its last data may need retransmission.
    const kept = this.all.filter(
      ({ program: { kernel, termination } }) => termination.exitCode === null || kernel.ownWake !== null,
    );
    this.all.splice(0, this.all.length, ...kept);
  }

  /** The earliest time at which a child has work to do, or null if none has. */
  get nextWake(): number | null {
    if (this.all.length === 0) return null;
    const due = this.all.flatMap(({ program }) => program.kernel.ownWake ?? []);
    return due.length === 0 ? null : Math.min(...due);
  }
}
