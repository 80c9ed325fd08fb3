import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { START_OF_RUN } from '../../../../../sim/format/text/run-times.ts';
import type { RunningProgram } from '../../../runtime/running-program.ts';
import type { Deadline } from '../deadline.ts';
import { MachineFile } from '../machine-file.ts';
import type { ServerSupervisor } from '../server-supervisor.ts';
import { ServerRounds } from './server-rounds.ts';

/** The clock of a machine, in microseconds since 1970, and the seed of its next random numbers. */
export interface RoundInput {
  readonly now: number;
  readonly random: number;
}

/** Returns the clock of a program's machine, in microseconds since the Unix epoch. */
export function clockOf({ kernel }: RunningProgram): number {
  return Math.round(START_OF_RUN * 1000 + kernel.now);
}

/**
 * Returns the values that a program's real server is given before it next runs: the machine's current time
 * and a fresh random seed.
 */
export function nextRoundInput(program: RunningProgram): RoundInput {
  return { now: clockOf(program), random: program.kernel.random.int(0, 2 ** 48) };
}

/**
 * The longest interval, in microseconds, for which the simulator can leave a server asleep while its timers
 * are due. When woken, the server still fires each of them at its own time. See
 * `clock/server-runtime/clock.c`.
 */
export const MAX_TICK = 20_000;

/**
 * A real server process that runs under `clock/server-runtime`, with the data that it keeps through crashes.
 */
export class ServerProcess {
  readonly rounds: ServerRounds;
  /** The path of the server's data directory. */
  readonly folder: string;
  private readonly supervisor: ServerSupervisor;
  private readonly name: string;
  private readonly machine: MachineFile;
  /** The last argument of `set`. Its time can be behind `latest`, as after `advanceClock`. */
  private input: RoundInput = { now: 0, random: 0 };
  /** The latest time that the server has been given since its start. Its clock never goes back. */
  private latest = 0;
  /** How much of the log file `newOutput` has returned. */
  private outputBytes = 0;
  private hasStarted = false;
  /** Whether `end` has run, which is final. `rounds.hasEnded` is also set if the server exits by itself. */
  private isClosed = false;

  private constructor(supervisor: ServerSupervisor, name: string, rounds: ServerRounds) {
    this.supervisor = supervisor;
    this.name = name;
    this.rounds = rounds;
    this.folder = join(supervisor.folder, name);
    this.machine = new MachineFile(`${this.folder}.machine`);
  }

  /**
   * Creates a server without starting it. If its name begins with `template`, its data is kept after it
   * exits.
   */
  static async create(supervisor: ServerSupervisor, name: string): Promise<ServerProcess> {
    const rounds = await ServerRounds.listen(join(supervisor.folder, `${name}.machine.rounds`), () =>
      supervisor.deadline(name, 'has not become idle'),
    );
    return new ServerProcess(supervisor, name, rounds);
  }

  /**
   * Starts the server on a copy of `source`. If it has been started before, kills it and restarts it on its
   * own data.
   */
  async start(input: RoundInput, source?: string): Promise<void> {
    const { supervisor, name, rounds } = this;
    this.latest = this.outputBytes = 0;
    this.set(input);
    if (this.hasStarted) supervisor.restart(name);
    else supervisor.start(name, () => rounds.end(), source);
    this.hasStarted = true;
    await supervisor.expectPreloaded(name, this.machine, rounds.begin());
  }

  /** Gives the server the time and the seed for its next rounds. It does not run one. */
  set(input: RoundInput): void {
    this.input = input;
    this.latest = Math.max(this.latest, input.now);
    this.machine.set(input.now, input.random);
  }

  get now(): number {
    return this.latest;
  }

  /** How far {@link advanceClock} would advance the clock. */
  get microsUntilDue(): number {
    return Math.max(0, (this.rounds.due ?? 0) - this.latest);
  }

  /**
   * Advances the server's clock to its next timer, or by `tick` if that is more. The run's clock does not
   * advance.
   */
  async advanceClock(tick = 0): Promise<void> {
    const { due } = this.rounds;
    if (due === null) throw new Error(`the server hangs. Its log ends with:\n${this.log.join('\n')}`);
    this.set({ ...this.input, now: Math.max(due, this.latest + tick) });
    await this.rounds.run();
  }

  /** The last lines of the server's output. */
  get log(): readonly string[] {
    return this.supervisor.outputOf(this.name);
  }

  /** Starts the time limit of a wait that takes many rounds. `failure` completes its message: `has not started`. */
  deadline(failure: string, factor?: number): Deadline {
    return this.supervisor.deadline(this.name, failure, factor);
  }

  /** Returns the server's output since the last call, or since its start. */
  newOutput(): string {
    const file = `${this.folder}.log`;
    if (statSync(file).size <= this.outputBytes) return '';
    const bytes = readFileSync(file);
    const text = bytes.toString('utf8', this.outputBytes);
    this.outputBytes = bytes.length;
    return text;
  }

  /**
   * Returns an error with the server's last output if the server has exited, and otherwise the given error.
   */
  explainError(error: unknown): unknown {
    if (!this.rounds.hasEnded) return error;
    return new Error(`the server ${this.supervisor.kind.programs} has exited: ${this.log.join('\n')}`);
  }

  /** Shuts the server down cleanly: calls `request`, then advances the clock until the server has exited. */
  async shutDown(request: () => Promise<unknown>): Promise<void> {
    try {
      await request();
      for (const deadline = this.deadline('has not shut down'); ; deadline.check()) await this.advanceClock();
    } catch (error) {
      if (!this.rounds.hasEnded) throw error;
    }
    this.end();
  }

  /** Kills the server and releases its resources. */
  end(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    if (!this.rounds.hasEnded && this.hasStarted) this.supervisor.end(this.name);
    this.rounds.end();
    this.machine.close();
  }
}
