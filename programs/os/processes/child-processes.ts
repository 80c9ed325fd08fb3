import type { ProgramInput } from '../../runtime/kernel.ts';
import type { BroadcastChannel } from '../../node/children/broadcast-channel.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { isFaultTimer } from '../../runtime/signals.ts';
import type { Segment } from '../tcp/segment.ts';

/** How a thread or a child process has ended. */
export interface Ending {
  readonly exitCode: number;
  readonly signal: string | null;
  /** The error that nothing has caught; null: there was none. */
  readonly thrown: { readonly error: unknown } | null;
}

/** A program that another one has started on the same machine: a thread, or a process of its own. */
export interface Child {
  readonly program: RunningProgram;
  /** The program that the machine itself has started has ended. */
  readonly left: () => void;
}

/** The programs of a machine besides the one that it has started itself. */
export class ChildProcesses {
  readonly all: Child[] = [];
  /** So many threads and processes have been started. */
  threads = 0;
  processes = 0;
  /** What the threads share: `setEnvironmentData`, and the channels by their names. */
  readonly shared = new Map<unknown, unknown>();
  readonly broadcasts = new Map<string, Set<BroadcastChannel>>();

  /** Whose step it is that handles this. Each of them has timers, ports and connections of its own. */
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

  /** The step is over: for these, too. `hasEnded`: whether the machine's own program has. */
  settle(hasEnded: boolean): void {
    if (this.all.length === 0) return;
    if (hasEnded) for (const { left } of [...this.all]) left();
    for (const { program } of [...this.all]) program.settle();
    // What an ended program has sent last may have to be sent again.
    const kept = this.all.filter(
      ({ program: { kernel, termination } }) => termination.exitCode === null || kernel.ownWake !== null,
    );
    this.all.splice(0, this.all.length, ...kept);
  }

  /** When the next of them has something to do; null: none has. */
  get nextWake(): number | null {
    if (this.all.length === 0) return null;
    const due = this.all.flatMap(({ program }) => program.kernel.ownWake ?? []);
    return due.length === 0 ? null : Math.min(...due);
  }
}
