import {
  HiddenState,
  MILLISECOND,
  UnseenState,
  microsOfText,
  microsOf,
  formatDuration,
} from '../../../sim/index.ts';
import type { Fault, Micros, Version, VersionState, Duration } from '../../../sim/index.ts';
import { isStepOf, program } from '../runtime/current.ts';
import type { ProgramProcess } from '../../../platform/programs/loadable-process.ts';
import { fetchAs, timeoutSignal } from '../node/http/fetch.ts';
import type { RunningProgram } from '../runtime/running-program.ts';
import type { Signal } from '../runtime/signals.ts';
import type { ScriptRun } from './script-run.ts';
import type { FetchOptions, Group, HttpAnswer, ScriptWorld, ScriptFault } from './script-world.ts';
import { warning } from '../../../sim/checks/property/claim.ts';

/** The interval at which a condition that a script waits for is polled. */
const POLL_MICROS = 10 * MILLISECOND;
const DEFAULT_TIMEOUT = '30s';
/** From this number on, the argument of `sleep` is probably a multiple of `MILLISECOND`. */
const IMPLAUSIBLE_SLEEP = 100 * MILLISECOND;

/** Implements {@link ScriptWorld} for a script that runs as a program on its own node. */
export class RunningScript implements ScriptWorld {
  private readonly run: ScriptRun;
  private readonly program: RunningProgram;

  /** Must be called in the script's first step, to capture its program. */
  constructor(run: ScriptRun) {
    this.run = run;
    this.program = program();
  }

  /**
   * Checks that the script is still running within the simulation.
   *
   * @param what the point that the script has reached, such as `world.sleep`
   * @throws {Error} if the script has awaited something real, whose timing does not follow from the seed
   */
  checkStep(what: string): void {
    if (isStepOf(this.program)) return;
    throw new Error(
      `${what} is reached after something outside the simulation, so the run could not be repeated. A script may await ` +
        'only simulated operations: world.sleep instead of a timer, world.fetch instead of fetch',
    );
  }

  get now(): Micros {
    return this.run.world.view.now;
  }

  async start(name: string, node: ProgramProcess): Promise<void> {
    this.checkStep('world.start');
    if (this.names().includes(name)) throw new Error(`a node named '${name}' already exists`);
    const failure = await new Promise<Error | null>((resolve) => {
      this.run.add(name, node, resolve);
    });
    if (failure !== null) throw failure;
    await this.waitUntilLoaded(name);
  }

  async fetch(url: string, options: FetchOptions = {}): Promise<HttpAnswer> {
    this.checkStep('world.fetch');
    const { timeout = DEFAULT_TIMEOUT, ...request } = options;
    const limit = microsOfText('world.fetch: timeout', timeout, 1);
    // Each request uses its own connection, so that one that a fault has broken cannot affect the next
    // request.
    const headers = { ...request.headers, connection: 'close' };
    const check = this.run.watchRequest({ ...request, url });
    const signal = timeoutSignal(limit / MILLISECOND);
    const response = await fetchAs({ jar: null, hasTimeouts: false }, url, { ...request, headers, signal });
    check(response.status);
    return response;
  }

  async call(node: string, name: string, ...values: readonly unknown[]): Promise<unknown> {
    this.checkStep('world.call');
    const index = this.run.indexOf(node);
    if (!this.run.world.view.isUp(index)) throw new Error(`${node} is down, and ${name} cannot be called`);
    const { result, error } = await new Promise<{ result?: unknown; error?: string }>((resolve) => {
      this.run.call(index, { call: name, with: values, from: 'script' }, resolve);
    });
    if (error !== undefined) throw new Error(`${node}: ${name}: ${error}`);
    return result;
  }

  async sleep(time: Duration | number): Promise<void> {
    this.checkStep('world.sleep');
    if (typeof time === 'number' && time >= IMPLAUSIBLE_SLEEP && time % MILLISECOND === 0) {
      const remedy = `A number counts milliseconds. Did you mean '${formatDuration(time)}'?`;
      this.run.claims.push(
        warning(`world.sleep(${time})`, `sleeps for ${formatDuration(time * MILLISECOND)}`, remedy),
      );
    }
    await this.wait(microsOf('the time of world.sleep', time, MILLISECOND));
  }

  async until(condition: () => unknown, timeout: Duration = DEFAULT_TIMEOUT): Promise<void> {
    this.checkStep('world.until');
    const end = this.now + microsOfText('the timeout of world.until', timeout);
    for (;;) {
      let cause: unknown;
      try {
        if (Boolean(await condition())) return;
      } catch (error) {
        cause = error;
      }
      if (this.now >= end) throw new Error(`the condition did not become true within ${timeout}`, { cause });
      await this.wait(POLL_MICROS);
    }
  }

  partition(...groups: readonly Group[]): Promise<void> {
    const lists = groups.map((group) => (typeof group === 'string' ? [group] : group));
    return this.inject({ kind: 'partition', groups: lists });
  }

  isolate(node: string): Promise<void> {
    return this.inject({ kind: 'isolate', node });
  }

  async heal(): Promise<void> {
    // The target `all` would also start nodes that are down.
    for (const target of this.names()) await this.inject({ kind: 'heal', target });
  }

  crash(node: string): Promise<void> {
    return this.inject({ kind: 'crash', node });
  }

  async restart(node: string): Promise<void> {
    if (this.run.world.view.isUp(this.run.indexOf(node))) await this.crash(node);
    await this.inject({ kind: 'restart', node });
    await this.waitUntilLoaded(node);
  }

  kill(node: string, signal: Signal = 'SIGKILL'): Promise<void> {
    return this.inject({ kind: 'crash', node, signal });
  }

  upgrade(node: string): Promise<void> {
    return this.switchVersion(node, 'next');
  }

  downgrade(node: string): Promise<void> {
    return this.switchVersion(node, 'old');
  }

  pause(node: string, time: Duration): Promise<void> {
    return this.inject({ kind: 'pause', node, for: microsOfText('the time of world.pause', time, 1) });
  }

  async inject(fault: ScriptFault): Promise<void> {
    this.checkStep('world.inject');
    this.run.world.additions.fault(withMicros(fault));
    await this.wait(1);
  }

  state(node: string): unknown {
    const state = this.run.world.view.state(this.run.indexOf(node));
    if (state instanceof HiddenState) return {};
    return state instanceof UnseenState ? undefined : state;
  }

  logs(node: string): readonly string[] {
    return this.run.logs.of(this.run.indexOf(node));
  }

  private names(): string[] {
    const { view } = this.run.world;
    return Array.from({ length: view.nodeCount }, (_, index) => view.name(index));
  }

  private async switchVersion(node: string, version: Version): Promise<void> {
    const now = (): VersionState | undefined => this.run.world.view.version?.(this.run.indexOf(node));
    const before = now();
    if (before === undefined)
      throw new Error(`${node} has one version: name the other with program(file, { next })`);
    const isMigration = before !== 'old' && before !== 'next';
    if (isMigration && version === 'old')
      throw new Error(`${node} is a migration, which cannot be rolled back`);
    await this.inject({ kind: 'restart', node, version });
    while (now() !== (isMigration ? 'migrated' : version)) await this.wait(POLL_MICROS);
    await this.waitUntilLoaded(node);
  }

  private async waitUntilLoaded(node: string): Promise<void> {
    do await this.wait(MILLISECOND);
    while (!this.run.hasLoaded(node));
  }

  private wait(micros: Micros): Promise<void> {
    return new Promise((resolve) => {
      this.program.kernel.after(micros, resolve);
    });
  }
}

/** The fields of faults that are durations or ranges of them. */
const DURATION_FIELDS = ['for', 'up', 'down', 'latency'];

function withMicros(fault: ScriptFault): Fault {
  const fields = Object.entries(fault).map(([name, value]: [string, unknown]) => {
    if (!DURATION_FIELDS.includes(name) || value === undefined) return [name, value];
    const read = (time: unknown): Micros => microsOf(`world.inject: ${name}`, time);
    return [name, Array.isArray(value) ? value.map(read) : read(value)];
  });
  return Object.fromEntries(fields) as Fault;
}
