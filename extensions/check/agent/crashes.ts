import { types } from 'node:util';
import { EventEmitter } from 'node:events';
import { relative } from 'node:path';
import { CRASH_MECHANISMS, missingListener } from '../experiments/lab/crash-mechanisms.ts';
import type { Agent } from './agent.ts';
import { contexts } from './context.ts';
import { patch } from './patch.ts';
import { PooledClients } from './pooled-clients.ts';
import { userLinesIn } from './stacks.ts';

/**
 * Keeps the process alive and usable during experiments. An error that would end it is reported as a crash, and never
 * reaches the test runner. One that a test's own request causes is reported too, but takes its course.
 */
export class CrashGuard {
  readonly pooledClients = new PooledClients();
  private readonly agent: Agent;
  private readonly runsTests: () => boolean;
  /** The last `error` event without a listener. Node throws its error. */
  private unhandled: { readonly error: unknown; readonly mechanism: string } | null = null;
  private isInDriver = false;

  /** `runsTests` tells whether the listeners for uncaught errors may be those of a test runner. */
  constructor(agent: Agent, runsTests: () => boolean) {
    this.agent = agent;
    this.runsTests = runsTests;
  }

  install(): void {
    const { isolation } = this.agent;
    patch(process, 'emit', (_self, args, emit) => {
      const [event, error, origin] = args;
      // Bluebird emits this event itself, and only logs the error if nobody listens.
      if (event === 'unhandledRejection' && !types.isPromise(origin) && isolation.applies) return true;
      if (event !== 'uncaughtException' && event !== 'unhandledRejection') return emit(...args);
      // With `--unhandled-rejections=strict`, a rejection arrives as an exception.
      const mechanism = CRASH_MECHANISMS[origin === 'unhandledRejection' ? origin : event];
      const isUncaught = this.runsTests() || process.listenerCount(event) === 0;
      if (isolation.applies) {
        // The service's own listener is not called, since it may shut the service down.
        if (isUncaught) this.report(error, mechanism);
        return true;
      }
      const request = contexts.getStore()?.line;
      const isOfNode = event === 'uncaughtException' || types.isPromise(origin);
      if (
        request !== undefined &&
        isUncaught &&
        isOfNode &&
        !(this.runsTests() && isFailedExpectation(error))
      )
        this.report(error, mechanism, request);
      return emit(...args);
    });
    patch(process, 'exit', (_self, args, exit) => {
      const context = contexts.getStore();
      const code = Number(args[0] ?? 0);
      if (context?.isCopy === true) return this.report(`exit code ${code}`, CRASH_MECHANISMS.exit);
      if (context?.isOver === false && code !== 0)
        this.report(`exit code ${code}`, CRASH_MECHANISMS.exit, context.line);
      return exit(...args);
    });
    const { emit } = EventEmitter.prototype as { emit: (this: EventEmitter, ...args: unknown[]) => boolean };
    const handles = (emitter: EventEmitter, args: readonly unknown[]): boolean => this.handles(emitter, args);
    EventEmitter.prototype.emit = function (this: EventEmitter, ...args: unknown[]): boolean {
      return (isolation.isActive && handles(this, args)) || emit.apply(this, args);
    };
  }

  /** Runs a driver's handler for an event of its socket. */
  inDriver<T>(handler: () => T): T {
    const wasInDriver = this.isInDriver;
    this.isInDriver = true;
    try {
      return handler();
    } finally {
      this.isInDriver = wasInDriver;
    }
  }

  /**
   * Tracks pooled connections, and returns true for a driver's `error` event without a listener, which it reports as a
   * crash. Emitting that event would throw inside the driver, and leave it unable to reconnect.
   */
  private handles(emitter: EventEmitter, [event, first]: readonly unknown[]): boolean {
    if (event === 'acquire') this.pooledClients.acquired(emitter, first as EventEmitter);
    if (event !== 'error' || emitter.listenerCount('error') > 0) return false;
    this.unhandled = { error: first, mechanism: missingListener(emitter.constructor.name) };
    if (this.isInDriver) this.report(first, this.unhandled.mechanism);
    return this.isInDriver;
  }

  private report(error: unknown, usualMechanism: string, request = ''): void {
    const { unhandled } = this;
    const mechanism = unhandled !== null && unhandled.error === error ? unhandled.mechanism : usualMechanism;
    const { message = String(error), stack = '' } = Object(error) as Partial<Error>;
    const [line] = userLinesIn(stack);
    const text = `${message.trim().split('\n')[0]}${line === undefined ? '' : ` at ${relative(process.cwd(), line)}`}`;
    void this.agent.hub.call('crashed', { error: text, mechanism, ...(request !== '' && { request }) });
  }
}

const TEST_PATH = /(?:^|[/._-])(?:tests?|specs?|mocks?|e2e)[/._-]/i;

/** A stub or a callback of a test can run in the context of a request, and experiments can make its expectations fail. */
function isFailedExpectation(error: unknown): boolean {
  const {
    name,
    code,
    stack = '',
    matcherResult,
  } = Object(error) as NodeJS.ErrnoException & { matcherResult?: unknown };
  // A service can use `node:assert` too.
  const [line] = code === 'ERR_ASSERTION' ? userLinesIn(stack) : [];
  if (line !== undefined) return TEST_PATH.test(relative(process.cwd(), line));
  return name === 'AssertionError' || matcherResult !== undefined;
}
