import { createHook } from 'node:async_hooks';
import { resolve } from 'node:path';
import { isMainThread } from 'node:worker_threads';
import type { TestFileEvent } from './messages/messages.ts';

/** The name of the symbol under which the patched sources of jest and mocha find the {@link TestFiles}. */
export const TEST_FILES_KEY = 'lockstep.test-files';

/** Whether this is the main process of `node --test`. To it, each file is a test that lasts until its process exits. */
export const isNodeTestMain = (): boolean =>
  process.execArgv.includes('--test') && process.env['NODE_TEST_CONTEXT'] === undefined;

/** Reports the test files that the runner of this process plans and starts, so that a report can name them. */
export class TestFiles {
  private readonly report: (event: TestFileEvent) => void;
  private readonly planned = new Set<string>();
  private current: string | undefined;

  constructor(report: (event: TestFileEvent) => void) {
    this.report = report;
  }

  install(): void {
    Reflect.set(URL, Symbol.for(TEST_FILES_KEY), this);
    if (isMainThread && 'NODE_TEST_CONTEXT' in process.env) this.start(process.argv[1]);
    if (!isNodeTestMain()) return;
    createHook({
      init: (_id, type, _trigger, test: { readonly name?: string }) => {
        // The test gets its name after this hook.
        if (type === 'Test' && test.constructor.name === 'FileTest')
          queueMicrotask(() => this.plan(test.name));
      },
    }).enable();
  }

  plan(file: unknown): void {
    if (typeof file !== 'string' || this.planned.has(file)) return;
    this.planned.add(file);
    this.report({ kind: 'planned', file: resolve(file) });
  }

  start(file: unknown): void {
    if (typeof file !== 'string' || file === this.current) return;
    this.current = file;
    this.report({ kind: 'started', file: resolve(file) });
  }

  /** Vitest announces no file, but shows its current one. Without a known runner, the main script stands for it. */
  beforeRequest(): void {
    const vitest = Reflect.get(globalThis, '__vitest_worker__') as { readonly filepath?: string } | undefined;
    this.start(vitest?.filepath ?? this.current ?? process.argv[1]);
  }
}
