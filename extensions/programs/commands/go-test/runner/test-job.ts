import type { GoBuild } from '../../../go/compile/build.ts';
import { RunningTest, TestBinary } from '../../../go/tests/running-test.ts';
import type { ProcessResult, TestInvocation } from '../../../go/tests/running-test.ts';
import type { PackageFolders } from '../../../go/tests/test-packages.ts';
import { STOP_GRACE_MS } from '../../../../../runner/campaign/workers/campaign-threads.ts';
import type { Host } from '../../../../../runner/host/host.ts';
import { interruptedAt } from '../../../../../runner/host/interrupt.ts';
import type { Interrupt } from '../../../../../runner/host/interrupt.ts';
import type { YieldNow } from '../../../../../runner/host/slices.ts';
import { inSlices } from '../../../../../runner/run/run-world.ts';
import { startThreadPool } from '../../../../../runner/threads/thread-pool.ts';
import type { ThreadJob, ThreadPool } from '../../../../../runner/threads/thread-pool.ts';

/** One process of a test binary, as plain data. The build's module is in shared memory, so that a task does not copy it. */
export interface TestTask {
  readonly build: GoBuild;
  readonly folders: PackageFolders;
  readonly invocation: TestInvocation;
  /** Whether the output is needed even if the run passes. */
  readonly keepsOutput: boolean;
}

/** The result of a task. */
export interface TaskResult extends ProcessResult {
  readonly realMs: number;
}

/** What executes the runs of tests. A run comes out the same with any number of workers. */
export type TestPool = Pick<ThreadPool<TestTask, TaskResult>, 'size' | 'run' | 'close'>;

/** Runs tests in a worker thread. */
export const GO_TEST_JOB: ThreadJob<null, TestTask, TaskResult> = {
  name: 'go test',
  start: (_setup, { host, isStopped }) =>
    Promise.resolve(
      testRunner(host, (position) =>
        isStopped() ? Promise.reject(interruptedAt(position)) : Promise.resolve(),
      ),
    ),
};

/** Starts the workers: threads, or this thread for a single job. */
export async function startTestPool(jobs: number, host: Host, interrupt: Interrupt): Promise<TestPool> {
  if (jobs === 1 || host.startThreads === null)
    return { size: 1, run: testRunner(host, interrupt.yieldNow), close: () => Promise.resolve() };
  const pool = await startThreadPool(host.startThreads, GO_TEST_JOB, null, { size: jobs });
  interrupt.onPress(() => pool.stop(STOP_GRACE_MS));
  return pool;
}

/** Returns the function that executes tasks, one at a time. It keeps only the latest package compiled. */
function testRunner(host: Host, yieldNow: YieldNow): (task: TestTask) => Promise<TaskResult> {
  let binary: TestBinary | null = null;
  return async ({ build, folders, invocation, keepsOutput }) => {
    if (binary?.build.digest !== build.digest)
      binary = new TestBinary({ ...build, wasm: new Uint8Array(build.wasm) }, folders);
    const start = host.clock();
    const result = await new RunningTest(binary, invocation).run((test) => inSlices(test, yieldNow));
    const runs = keepsOutput
      ? result.runs
      : result.runs.map((each) => ({ ...each, run: { ...each.run, output: [] } }));
    return { ...result, runs, realMs: host.clock() - start };
  };
}
