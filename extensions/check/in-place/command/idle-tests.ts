import type { ProcessStatus } from '../../agent/messages/messages.ts';
import type { ListedProcess } from './process-group.ts';

/** How long the tests must have had no work. A test may be waiting for an interval, so those get more time. */
const IDLE_MS = { nothing: 5000, intervals: 30_000 } as const;
/** Work counts if this many samples in a row show it. A single one may have met the callback of an interval. */
const WORKING_SAMPLES = 3;
/** These programs only serve the other processes of a command. */
const PASSIVE_PROGRAM = /^(?:esbuild|tee|cat|grep|sed|tail|mongod.*|redis-server|postgres|mysqld|mariadbd)$/;

/** The state of a test command at one moment. */
export interface CommandSample {
  readonly atMs: number;
  /** The status of each process that has an agent. It is null for one that is too busy to respond. */
  readonly statuses: readonly (ProcessStatus | null)[];
  /** All processes of the command, or null if the system does not list them. */
  readonly processes: readonly ListedProcess[] | null;
  /** Whether a fault may have stalled the tests. An unfinished test alone is then no sign of work. */
  readonly isDamaged: boolean;
}

/** Recognises a test command that has finished without exiting, because none of its processes has work left. */
export class IdleTests {
  private workedAtMs: number;
  private workingSamples = 0;

  /** `sinceMs` is a time at which the tests were working. */
  constructor(sinceMs: number) {
    this.workedAtMs = sinceMs;
  }

  /** Takes the next sample, and returns whether the tests have finished. */
  haveFinished(sample: CommandSample): boolean {
    this.workingSamples = isWorking(sample) ? this.workingSamples + 1 : 0;
    if (this.workingSamples >= WORKING_SAMPLES) this.workedAtMs = sample.atMs;
    const hasIntervals = sample.statuses.some((status) => status?.pending === 'intervals');
    const idleMs = sample.atMs - this.workedAtMs;
    return this.workingSamples === 0 && idleMs >= IDLE_MS[hasIntervals ? 'intervals' : 'nothing'];
  }
}

/** A program without an agent cannot be inspected, so it counts as working unless it waits for another process. */
function isWorking({ statuses, processes, isDamaged }: CommandSample): boolean {
  if (processes === null) return true;
  const isUnknown = ({ pid, name }: ListedProcess): boolean =>
    !statuses.some((status) => status?.pid === pid) &&
    !processes.some(({ parent }) => parent === pid) &&
    !PASSIVE_PROGRAM.test(name);
  return (
    statuses.some(
      (status) => status === null || status.pending === 'work' || (status.tests === 'running' && !isDamaged),
    ) || processes.some(isUnknown)
  );
}
