import { always, createWorld, defineSystem } from '../../sim/index.ts';
import type {
  DefinedSystem,
  Micros,
  NodeIndex,
  ProcessTypes,
  PropertyFamily,
  RunResult,
  TraceSink,
  World,
} from '../../sim/index.ts';
import { databaseInvariants } from '../databases/shared/invariants.ts';
import { loadCode } from '../runtime/load-programs.ts';
import type { ProgramProcess } from '../runtime/loadable-process.ts';
import { ProgramError } from '../runtime/program-error.ts';
import { createProgramProcess } from '../runtime/program-process.ts';
import type { UnsettledRun } from '../runtime/settle.ts';
import { Calls } from './calls.ts';
import type { Outcome } from './calls.ts';
import { Logs } from './logs.ts';

/** The node that the script runs on. */
export const SCRIPT = 'test';
const SCRIPT_INDEX: NodeIndex = 0;

/** What a {@link ScriptRun} is made from. */
export interface ScriptRunOptions {
  readonly seed: number | string;
  /** How long it may take on the virtual clock. */
  readonly limit: Micros;
  readonly properties: readonly PropertyFamily<ProcessTypes>[];
  readonly trace: TraceSink;
}

const scriptMachineIsUp = always(
  'the machine of the script runs on',
  (world) => world.state(SCRIPT) !== undefined,
);

/** A run in which a script is a program on a node of its own, so that all that it does happens on the virtual clock. */
export class ScriptRun implements UnsettledRun {
  readonly world: World<ProcessTypes>;
  readonly system: DefinedSystem;
  readonly logs = new Logs();
  /** Whether the script has ended. */
  isOver = false;
  private readonly calls = new Calls();
  private readonly programs = new Map<string, ProgramProcess>();
  /** Programs that are still to be loaded, and what the script does then. */
  private waiting: { readonly name: string; readonly done: (failure: Error | null) => void }[] = [];
  /** How the script goes on once something has happened elsewhere, by number. */
  private readonly continuations: (() => void)[] = [];
  private due: number[] = [];

  /** `script`: what runs on the node of its own. */
  constructor(script: () => void, { seed, limit, properties, trace }: ScriptRunOptions) {
    const start = (): unknown => {
      script();
      return { resume: (id: number) => this.continuations[id]?.() };
    };
    const process = createProgramProcess(
      () => Promise.resolve({ digest: '', hasAssertions: true, start }),
      { file: '/test.js', args: [], env: {}, files: {}, restart: false },
      () => ({}),
    );
    this.system = defineSystem({
      nodes: { [SCRIPT]: { process, group: 'service' } },
      properties: [scriptMachineIsUp, databaseInvariants, ...properties],
      faults: [],
      chaos: limit,
      recovery: 0,
    });
    const spec = this.system.build(this.system.generate(seed), true);
    this.world = createWorld({ ...spec, trace, watch: [() => this.calls, () => this.logs] });
  }

  get unsettled(): boolean {
    return this.world.unsettled;
  }

  settle(): void {
    if (this.world.unsettled) this.world.settle();
  }

  /** Stops when the script has ended, and for programs that are to be loaded: the world stands still meanwhile. */
  step(): boolean {
    if (this.isOver || this.waiting.length > 0) return false;
    const { due } = this;
    this.due = [];
    for (const id of due) this.world.additions.request(SCRIPT_INDEX, { call: 'resume', with: [id] });
    return this.world.step();
  }

  result(): RunResult {
    return this.world.result();
  }

  /** Loads what is to run next. Returns false if that is nothing: the run is over. */
  async load(): Promise<boolean> {
    await loadCode(this.system);
    const { waiting } = this;
    this.waiting = [];
    for (const { name, done } of waiting) {
      const process = this.programs.get(name);
      if (process === undefined) continue;
      const failure = await process.load().then(() => null, toLoadError);
      if (failure === null)
        this.world.additions.node({
          name,
          group: 'member',
          process,
          disk: { kind: 'blank' },
          autostart: true,
        });
      this.resume(() => done(failure));
    }
    return waiting.length > 0;
  }

  /** Adds a program as a node, once it is loaded. */
  add(name: string, process: ProgramProcess, done: (failure: Error | null) => void): void {
    this.programs.set(name, process);
    this.waiting.push({ name, done });
  }

  /** Asks a node for something. */
  call(node: NodeIndex, body: unknown, done: (outcome: Outcome) => void): void {
    this.calls.add(node, body, (outcome) => {
      this.resume(() => done(outcome));
    });
    this.world.additions.request(node, body);
  }

  /** Whether the program of a node has run its module to the end, or has ended. */
  hasLoaded(node: string): boolean {
    const state = this.world.view.state(this.indexOf(node));
    return state !== undefined && this.programs.get(node)?.hasLoaded(state) === true;
  }

  /** @throws {Error} if there is no node of that name */
  indexOf(node: string): NodeIndex {
    const { view } = this.world;
    const names = Array.from({ length: view.nodeCount }, (_, index) => view.name(index));
    const index = names.indexOf(node);
    if (index >= 0) return index;
    throw new Error(`there is no node '${node}'; available: ${names.join(', ')}`);
  }

  private resume(continuation: () => void): void {
    this.due.push(this.continuations.push(continuation) - 1);
  }
}

/** The mistake in a program that cannot be loaded, with its place. */
function toLoadError(error: unknown): Error {
  if (!(error instanceof ProgramError)) return error instanceof Error ? error : new Error(String(error));
  if (error.position === null) return error;
  const { file, line, column } = error.position;
  const location = [file, line, column].filter((part) => part !== undefined).join(':');
  return new Error(`${location}: ${error.message}`, { cause: error });
}
