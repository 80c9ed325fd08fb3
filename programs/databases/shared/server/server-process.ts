import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { START_OF_RUN } from '../../../../sim/format/text/run-times.ts';
import type { RunningProgram } from '../../../runtime/running-program.ts';
import { MachineFile } from '../machine-file.ts';
import type { ServerSupervisor } from '../server-supervisor.ts';
import { ServerRounds } from './server-rounds.ts';

/** The clock of a machine, in microseconds since 1970, and the seed of its next random numbers. */
export interface RoundInput {
  readonly now: number;
  readonly random: number;
}

/** The clock of a program's machine, in microseconds since 1970. */
export function clockOf({ kernel }: RunningProgram): number {
  return Math.round(START_OF_RUN * 1000 + kernel.now);
}

/** What the server of a program's machine is told before each round. */
export function nextRoundInput(program: RunningProgram): RoundInput {
  return { now: clockOf(program), random: program.kernel.random.int(0, 2 ** 48) };
}

/** Max interval, in microseconds, whose timers the server fires on time within one round; see `clock/server-runtime/clock.c`. */
export const MAX_TICK = 20_000;

/** A real server under `clock/server-runtime`, and the data that it keeps through crashes. */
export class ServerProcess {
  readonly rounds: ServerRounds;
  /** Where its data are. */
  readonly folder: string;
  private readonly supervisor: ServerSupervisor;
  private readonly name: string;
  private readonly machine: MachineFile;
  private moment: RoundInput = { now: 0, random: 0 };
  /** The latest time that it was given since its start. Its clock never goes back. */
  private latest = 0;
  private outputBytes = 0;
  private hasStarted = false;
  private isClosed = false;

  private constructor(supervisor: ServerSupervisor, name: string, rounds: ServerRounds) {
    this.supervisor = supervisor;
    this.name = name;
    this.rounds = rounds;
    this.folder = join(supervisor.folder, name);
    this.machine = new MachineFile(`${this.folder}.machine`);
  }

  /** One that is not started yet. The data of one whose name begins with `template` outlast it. */
  static async create(supervisor: ServerSupervisor, name: string): Promise<ServerProcess> {
    const rounds = await ServerRounds.listen(join(supervisor.folder, `${name}.machine.rounds`));
    return new ServerProcess(supervisor, name, rounds);
  }

  /** Starts it on a copy of `source`; or kills it, and starts it again on what it has written. */
  async start(moment: RoundInput, source?: string): Promise<void> {
    const { supervisor, name, rounds } = this;
    this.latest = this.outputBytes = 0;
    this.set(moment);
    if (this.hasStarted) supervisor.restart(name);
    else supervisor.start(name, () => rounds.end(), source);
    this.hasStarted = true;
    await rounds.begin();
  }

  set(moment: RoundInput): void {
    this.moment = moment;
    this.latest = Math.max(this.latest, moment.now);
    this.machine.set(moment.now, moment.random);
  }

  get now(): number {
    return this.latest;
  }

  /** How far {@link advanceClock} would advance the clock. */
  get microsUntilDue(): number {
    return Math.max(0, (this.rounds.due ?? 0) - this.latest);
  }

  /** Advances its clock to its next timer, or by `tick` if that is more, while the run's clock stands still. */
  async advanceClock(tick = 0): Promise<void> {
    const { due } = this.rounds;
    if (due === null) throw new Error('the server hangs');
    this.set({ ...this.moment, now: Math.max(due, this.latest + tick) });
    await this.rounds.run();
  }

  /** The last lines of its output. */
  get log(): readonly string[] {
    return readFileSync(`${this.folder}.log`, 'utf8').trim().split('\n').slice(-20);
  }

  /** What it has printed since the last call, or since its start. */
  newOutput(): string {
    const file = `${this.folder}.log`;
    if (statSync(file).size <= this.outputBytes) return '';
    const bytes = readFileSync(file);
    const text = bytes.toString('utf8', this.outputBytes);
    this.outputBytes = bytes.length;
    return text;
  }

  /** The error with the last output of the server, if that has exited. */
  explainError(error: unknown): unknown {
    if (!this.rounds.hasEnded) return error;
    return new Error(`the server ${this.supervisor.kind.programs} has exited: ${this.log.join('\n')}`);
  }

  /** Lets time pass until it has exited. `request`: asks it to shut down. */
  async shutDown(request: () => Promise<unknown>): Promise<void> {
    try {
      await request();
      for (;;) await this.advanceClock();
    } catch (error) {
      if (!this.rounds.hasEnded) throw error;
    }
    this.end();
  }

  /** Kills it. */
  end(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    if (!this.rounds.hasEnded && this.hasStarted) this.supervisor.end(this.name);
    this.rounds.end();
    this.machine.close();
  }
}
