import { createHook } from 'node:async_hooks';
import timers from 'node:timers';
import type { ProcessStatus } from './messages/messages.ts';
import { callerNames } from './stacks.ts';
import { isNodeTestMain } from './test-files.ts';

/** The functions are saved at startup, because tests and their runners replace them. */
const { setTimeout: realSetTimeout } = timers;
const realExit = process.exit.bind(process);

/** When their tests, reports and teardown are over, jest and mocha add a listener for `exit` from these places. */
const LAST_STEP = /\/jest-cli\/build\/\S+ readResultsAndExit$|\/mocha\/lib\/cli\/run-helpers\./;
const LISTENER_FRAMES = 12;
const RUNNER_SCRIPT = /[\\/](?:jest|_?mocha)(?:\.js)?$/;
/** A runner that has finished gets this long to exit on its own. */
const EXIT_MS = 3000;
/** The time that `node:test` gets to write its report. */
const FLUSH_MS = 500;

/** A test, a suite or a hook of `node:test`. Hooks and the root have no parent. */
interface NodeTest {
  readonly parent?: object | null;
  readonly endTime?: bigint | null;
}

/** Follows the test runner of this process, if it has one, and ends the process if it outlives its tests. */
export class TestRunner {
  private readonly nodeTests: NodeTest[] = [];

  install(): void {
    process.on('newListener' as 'message', (event) => {
      if (event !== 'exit') return;
      const caller = callerNames(LISTENER_FRAMES).find((name) => !name.startsWith('node:'));
      if (LAST_STEP.test(caller ?? '')) realSetTimeout(() => this.exit(), EXIT_MS).unref();
    });
    if (isNodeTestMain()) return;
    createHook({
      init: (_id, type, _trigger, resource: NodeTest) => {
        if (type === 'Test') this.nodeTests.push(resource);
      },
    }).enable();
  }

  get tests(): ProcessStatus['tests'] {
    if (RUNNER_SCRIPT.test(process.argv[1] ?? '')) return 'running';
    if (this.nodeTests.some(isUnfinished)) return 'running';
    return this.nodeTests.length > 0 || 'NODE_TEST_CONTEXT' in process.env ? 'over' : 'unknown';
  }

  /** Ends the process as if its event loop had become empty, so that the rest of the test command runs. */
  exit(): void {
    process.emit('beforeExit', Number(process.exitCode ?? 0));
    realSetTimeout(() => realExit(), FLUSH_MS).unref();
  }
}

function isUnfinished({ parent = null, endTime = null }: NodeTest): boolean {
  return parent !== null && endTime === null;
}
