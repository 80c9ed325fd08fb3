import { registerStarted, program } from '../../runtime/current.ts';
import { Timeline } from '../../os/disk/timeline.ts';
import type { Invocation } from '../../runtime/simulated-process.ts';
import { RunningProgram } from '../../runtime/running-program.ts';
import type { ExitStatus } from '../../os/processes/exit-status.ts';
import { notify } from '../../os/processes/notify.ts';
import { processOf } from '../process/process.ts';

/** The entry module of a thread or child process. */
export interface ChildSource {
  /** The module's path on the simulated machine. */
  readonly path: string;
  /** The module's source code, if it is given inline rather than as a file. */
  readonly text?: string;
}

/** The parameters for starting a thread or child process. */
export interface ChildStart {
  readonly source: ChildSource;
  readonly invocation: Invocation;
  /** The startup delay before the child's code runs, in microseconds. */
  readonly startMicros: number;
  /** Called with the new program just before its code runs. */
  readonly prepare: (started: RunningProgram) => void;
  readonly onExit: (ending: ExitStatus) => void;
  /** Called when the node's main program has exited. */
  readonly onMainExit: (started: RunningProgram) => void;
}

/** Starts a worker thread or child process as another program on the current machine. */
export function startChild(start: ChildStart): RunningProgram {
  const parent = program();
  const { kernel, files, childProcesses } = parent;
  const own = files.fork();
  files.disk.timeline ??= new Timeline();
  const ended = (ending: ExitStatus): void => notify(parent, () => start.onExit(ending));
  const started = new RunningProgram(
    kernel.createChildKernel(kernel.random.int(1, 2 ** 52)),
    own,
    start.invocation,
    processOf,
    {
      childProcesses,
      ended,
    },
  );
  registerStarted(started);
  childProcesses.all.push({ program: started, onMainExit: () => start.onMainExit(started) });
  const { runChildEntry } = parent;
  const { path, text } = start.source;
  started.kernel.after(start.startMicros, () => {
    start.prepare(started);
    if (runChildEntry === null) throw new Error('only a program can start another');
    const entry = text === undefined ? { path } : { path: own.absolutePath(`.${path}`), text };
    runChildEntry(entry);
  });
  return started;
}
