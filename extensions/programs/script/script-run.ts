import { always, createWorld, defineSystem } from '../../../sim/index.ts';
import type {
  DefinedSystem,
  DiskModel,
  Micros,
  NodeIndex,
  ProcessTypes,
  PropertyWithWorkload,
  RunResult,
  TraceSink,
  World,
  Claim,
  RunObserver,
  WorldView,
} from '../../../sim/index.ts';
import { failure, gap } from '../../../sim/checks/property/claim.ts';
import { databaseInvariants } from '../databases/shared/invariants.ts';
import { unlessLacking } from '../properties/caught-refusals.ts';
import { FIX_OR_TOLERATE, FaultyCode } from '../properties/faulty-code.ts';
import { loadCode } from '../runtime/load-programs.ts';
import type { ProgramProcess } from '../../../platform/programs/loadable-process.ts';
import { ProgramError } from '../../../platform/programs/program-error.ts';
import { createProgramProcess } from '../runtime/program-process.ts';
import { PendingCalls } from './pending-calls.ts';
import type { CallOutcome } from './pending-calls.ts';
import { LogCollector } from './logs.ts';
import type { UnsettledRun } from '../../../platform/programs/run-driver.ts';
import { BEHIND_PROXY } from '../os/tcp/addresses.ts';

/** The name of the node on which the script runs. */
export const SCRIPT = 'test';
const SCRIPT_INDEX: NodeIndex = 0;

/** The options for creating a {@link ScriptRun}. */
export interface ScriptRunOptions {
  readonly seed: number | string;
  /** The maximum virtual duration of the run. */
  readonly limit: Micros;
  readonly properties: readonly PropertyWithWorkload[];
  readonly diskModel: DiskModel;
  readonly trace: TraceSink;
}

const scriptMachineIsUp = always(
  'the machine of the script runs on',
  (world) => world.state(SCRIPT) !== undefined,
);

/**
 * A run in which a script is a program on its own node, so that everything it does happens on the virtual
 * clock.
 *
 * `simulate.ts` calls `load`, and then alternates between stepping until `step` returns false and `load`,
 * until that returns false too.
 */
export class ScriptRun implements UnsettledRun {
  readonly world: World<ProcessTypes>;
  readonly system: DefinedSystem;
  readonly audit: RunObserver<ProcessTypes> | undefined;
  /** The ids of the properties that the script must exercise. */
  readonly required: readonly string[];
  /** What counts against the script, although it has asserted nothing about that. */
  readonly claims: Claim[];
  readonly logs = new LogCollector();
  /** Whether the script has ended. `simulate.ts` sets it. */
  isOver = false;
  private readonly calls = new PendingCalls();
  private faultyCode: FaultyCode | undefined;
  private readonly programs = new Map<string, ProgramProcess>();
  /** The programs that are waiting to be loaded, each with the callback that resumes the script. */
  private waiting: { readonly name: string; readonly done: (failure: Error | null) => void }[] = [];
  /** The callbacks that resume the script after an event on another node. A callback's index is its id. */
  private readonly continuations: (() => void)[] = [];
  /** The ids of the continuations for which the next `step` sends the script's node a `resume` request. */
  private due: number[] = [];

  /** @param script the function to run on the script's node */
  constructor(script: () => void, { seed, limit, properties, diskModel, trace }: ScriptRunOptions) {
    const start = (): unknown => {
      script();
      return { resume: (id: number) => this.continuations[id]?.() };
    };
    const process = createProgramProcess(
      () => Promise.resolve({ digest: '', hasAssertions: true, start }),
      { file: '/test.js', args: [], env: {}, files: {}, restart: false },
      () => ({}),
    );
    // A script may end at any time, even during a fault, so the checks that follow a recovery are never made.
    const late = properties.filter(({ recovery = 0 }) => recovery > 0);
    const others = properties.filter((each) => !late.includes(each));
    const remedy =
      'Assert the recovery in the script, as with world.until, or check the property in a system.';
    this.claims = late.map(({ name }) =>
      gap(`the final checks of ${name}`, 'because a script has no quiet period', remedy),
    );
    this.required = others.flatMap((family) => family.properties.map(({ id }) => id));
    const checked = properties.map((each) => (late.includes(each) ? { ...each, recovery: 0 } : each));
    this.system = defineSystem({
      nodes: { [SCRIPT]: { process: { ...process, ...BEHIND_PROXY }, group: 'service' } },
      properties: [scriptMachineIsUp, databaseInvariants, ...checked],
      faults: [],
      diskModel,
      defaultProperties: false,
      duration: `${limit}us`,
      recovery: 0,
    });
    const input = this.system.generate(seed);
    this.audit = this.system.audit?.(input, { generatesFaults: false, requests: 'listed' });
    const watch = [
      () => this.calls,
      () => this.logs,
      (view: WorldView<ProcessTypes>) => (this.faultyCode = new FaultyCode(view)),
      ...(this.audit?.watches ?? []),
    ];
    this.world = createWorld({ ...this.system.build(input, true), trace, watch });
  }

  get unsettled(): boolean {
    return this.world.unsettled;
  }

  settle(): void {
    if (this.world.unsettled) this.world.settle();
  }

  /**
   * Handles one event. Returns false when the script has ended, and also when programs have to be loaded, for
   * which the world is paused.
   */
  step(): boolean {
    if (this.isOver || this.waiting.length > 0) return false;
    const { due } = this;
    this.due = [];
    for (const id of due) this.world.additions.request(SCRIPT_INDEX, { call: 'resume', with: [id] });
    return this.world.step();
  }

  /** Returns the result. If the script has succeeded, the properties first make their final checks. */
  result(hasSucceeded: boolean): RunResult {
    if (hasSucceeded) this.world.endNow();
    return this.world.result();
  }

  /**
   * Loads the programs that the script has added, and starts them as nodes. Returns false if there were none,
   * which means that the run is over.
   */
  async load(): Promise<boolean> {
    await loadCode(this.system);
    const { waiting } = this;
    this.waiting = [];
    for (const { name, done } of waiting) {
      const process = this.programs.get(name);
      if (process === undefined) continue;
      const error = await process.load().then(() => null, toLoadError);
      if (error === null)
        this.world.additions.node({
          name,
          group: 'member',
          process,
          disk: { kind: 'blank' },
          autostart: true,
        });
      this.resume(() => done(error));
    }
    return waiting.length > 0;
  }

  /** Queues a program to be loaded and then added as a node. */
  add(name: string, process: ProgramProcess, done: (failure: Error | null) => void): void {
    this.programs.set(name, process);
    this.waiting.push({ name, done });
  }

  /** Sends a request to a node, and resumes the script with its outcome. */
  call(node: NodeIndex, body: unknown, done: (outcome: CallOutcome) => void): void {
    this.calls.add(node, body, (outcome) => {
      this.resume(() => done(outcome));
    });
    this.world.additions.request(node, body);
  }

  /**
   * Returns the function that checks the status of an HTTP request which the script is about to send. The script judges the
   * status itself, but does not see the error behind it.
   */
  watchRequest(request: { readonly url: string; readonly method?: string }): (status: number) => void {
    const { view } = this.world;
    const [sent, requestEvent] = [{ request, requestedAt: view.now }, view.events];
    return (status) => {
      const error = this.faultyCode?.behind(sent, status);
      if (error === undefined) return;
      const claim = failure(
        `the server errors from ${error}`,
        'because faulty code has logged this',
        FIX_OR_TOLERATE,
      );
      this.claims.push(unlessLacking(view, { requestEvent, responseEvent: view.events }, claim));
    };
  }

  /** Returns whether a node's program has finished evaluating its module, or has exited. */
  hasLoaded(node: string): boolean {
    const state = this.world.view.state(this.indexOf(node));
    return state !== undefined && this.programs.get(node)?.hasLoaded(state) === true;
  }

  /** Returns the index of the node with this name. @throws {Error} if there is none */
  indexOf(node: string): NodeIndex {
    const { view } = this.world;
    const names = Array.from({ length: view.nodeCount }, (_, index) => view.name(index));
    const index = names.indexOf(node);
    if (index >= 0) return index;
    throw new Error(`there is no node '${node}'; available: ${names.join(', ')}`);
  }

  /** Schedules a callback. The script's code must run in a step of its own node, so it is not called here. */
  private resume(continuation: () => void): void {
    this.due.push(this.continuations.push(continuation) - 1);
  }
}

/** Converts an error from loading a program into one whose message starts with the source location. */
function toLoadError(error: unknown): Error {
  if (!(error instanceof ProgramError)) return error instanceof Error ? error : new Error(String(error));
  if (error.position === null) return error;
  const { file, line, column } = error.position;
  const location = [file, line, column].filter((part) => part !== undefined).join(':');
  return new Error(`${location}: ${error.message}`, { cause: error });
}
