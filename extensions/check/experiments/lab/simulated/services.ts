import { MILLISECOND, SECOND } from '../../../../../sim/index.ts';
import type { NodeIndex } from '../../../../../sim/index.ts';
import type { LogNote } from '../../../../programs/runtime/labels/log-lines.ts';
import { nodeOf } from '../../../../programs/os/tcp/addresses.ts';
import { readableLine } from '../../../../programs/runtime/labels/log-lines.ts';
import { shorten } from '../../../../programs/runtime/labels/short-text.ts';
import type { RunningProgram } from '../../../../programs/runtime/running-program.ts';
import type { EndNote } from '../../../../programs/runtime/termination.ts';
import type { Endpoint } from './http-client.ts';
import { CRASH_MECHANISMS, mechanismOf } from '../crash-mechanisms.ts';
import { LabError } from '../lab-error.ts';
import type { Crash } from '../lab.ts';
import type { Scheduler } from './scheduler.ts';
import { kill } from './simulated-traffic.ts';

const START_TIMEOUT = 120 * SECOND;
const POLL = 50 * MILLISECOND;
/** The number of exits during a start after which the service counts as unable to start. */
const MAX_FAILED_STARTS = 4;
const KEPT_LINES = 8;

/** The suffix of the node name of a service's second instance. */
export const SECOND_INSTANCE = '-2';

/**
 * Tracks the user's programs in a simulation: it finds the port of the service, notices its crashes, and
 * restarts it.
 */
export class Services {
  /** The latest process of each of the user's nodes. `SimulatedLab.afterStep` enters it. */
  readonly programs = new Map<NodeIndex, RunningProgram>();
  /**
   * The errors with which programs have exited since the last {@link takeCrash}. Kills are not included. A
   * successful `start` discards them, so they must be taken before a restart.
   */
  private crashes: Crash[] = [];
  /** The nodes that `start` has ever seen listening. The first one gets the requests without a host. */
  private readonly listening = new Set<NodeIndex>();
  /** The last log lines of all programs together, each after the name of its node. */
  private readonly lines: string[] = [];

  /** Follows the programs' notes. Returns the crash that a note records, if any. */
  onNote(node: NodeIndex, note: unknown): Crash | null {
    const program = this.programs.get(node);
    const typedNote = note as LogNote | EndNote | null;
    if (program === undefined) return null;
    if (typedNote?.kind === 'log') {
      this.lines.push(`${program.name}: ${readableLine(typedNote.text)}`);
      if (this.lines.length > KEPT_LINES) this.lines.shift();
    }
    if (typedNote?.kind !== 'end' || typedNote.signal !== null || typedNote.exitCode === 0) return null;
    const { error, exitCode } = typedNote;
    const location = (error?.place ?? null) === null ? '' : ` at ${error?.place}`;
    const logged = this.lines.at(-1)?.slice(program.name.length + 2);
    const lastLogSuffix = logged === undefined ? '' : `, after logging "${shorten(logged)}"`;
    const { fatal } = program.termination;
    const otherwise = CRASH_MECHANISMS[error === null ? 'exit' : 'uncaughtException'];
    const crash: Crash = {
      error:
        error === null ? `exit code ${exitCode}${lastLogSuffix}` : `${shorten(error.message)}${location}`,
      mechanism: fatal === null ? otherwise : mechanismOf(fatal.error, fatal.origin),
    };
    this.crashes.push(crash);
    return crash;
  }

  /** The first crash since the last call; null if there was none. */
  takeCrash(): Crash | null {
    return this.crashes.splice(0)[0] ?? null;
  }

  /** Whether a program has exited, or has been restarted and does not listen yet. */
  get isDown(): boolean {
    return [...this.programs].some(
      ([node, program]) => hasExited(program) || (this.listening.has(node) && portOf(program) === null),
    );
  }

  /**
   * Returns the node and port for a request's host. `instance` is 1, or 2 for the second instance of that
   * node.
   */
  endpoint(scheduler: Scheduler, host: string | undefined, instance = 1): Endpoint {
    const { kernel } = scheduler.program;
    const [, name, port = '80'] = /^(.+?)(?::(\d+))?$/.exec(host ?? '') ?? [];
    const node = name === undefined ? [...this.listening][0] : nodeOf(kernel, name);
    const program = this.programs.get(node ?? -1);
    if (node === undefined || node === null) throw new LabError(`the system has no node for ${host}`);
    const second = instance === 1 ? -1 : kernel.nodes.indexOf(`${kernel.nodes[node]}${SECOND_INSTANCE}`);
    const own = name === undefined && program !== undefined ? portOf(program) : null;
    return { node: second < 0 ? node : second, port: own ?? Number(port) };
  }

  async killAll(scheduler: Scheduler): Promise<void> {
    for (const program of [...this.programs.values()])
      if (!program.hasTerminated) await scheduler.runOn(program, () => kill(program));
  }

  /**
   * Starts the programs that have exited, and waits until the services listen.
   *
   * @throws {LabError} if they do not
   */
  async start(scheduler: Scheduler): Promise<void> {
    const end = scheduler.now + START_TIMEOUT;
    let restarts = 0;
    for (;;) {
      for (const [node, program] of this.programs) if (portOf(program) !== null) this.listening.add(node);
      if (this.listening.size > 0 && !this.isDown) break;
      const exited = [...this.programs.values()].filter(hasExited);
      if (scheduler.now > end || restarts > MAX_FAILED_STARTS) {
        const crash = this.takeCrash();
        const why = crash === null ? 'no program listens on a port' : `it exits with ${crash.error}`;
        throw new LabError(`the service does not start: ${why}`, this.lines);
      }
      if (exited.length > 0) restarts += 1;
      for (const program of exited)
        await scheduler.runOn(program, () => {
          program.termination.isRestartDue = true;
        });
      await scheduler.sleep(restarts > 1 ? SECOND : POLL);
    }
    this.crashes = [];
  }
}

function hasExited({ termination }: RunningProgram): boolean {
  return termination.exitCode !== null && !termination.hasFinished;
}

/**
 * Returns the port that the variable `PORT` names, or else the program's first. Returns null if neither the
 * program nor a worker of its cluster listens.
 */
function portOf(program: RunningProgram): number | null {
  const { ports } = program.kernel;
  const named = Number(program.process.env['PORT']);
  if (ports.listensOn(named, 'tcp')) return named;
  const all = [program, ...program.childProcesses.all.map((child) => child.program)];
  return all.map(({ kernel }) => kernel.ports.first).find((port) => port !== null) ?? null;
}
