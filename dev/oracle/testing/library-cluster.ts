import { join } from 'node:path';
import { goProgram } from '../../../extensions/programs/go/go-program.ts';
import { loadPrograms } from '../../../extensions/programs/runtime/load-programs.ts';
import { runToEnd } from '../../../extensions/programs/runtime/settle.ts';
import { MILLISECOND, createWorld, defineSystem } from '../../../sim/index.ts';
import type { Micros, Monitor, ProcessTypes, TimedFault, WorldView } from '../../../sim/index.ts';
import { FailoverWatch, SCHEDULE } from './leadership.ts';
import type { Belief, Failover } from './leadership.ts';

/** What a member has printed; see `member/main.go`. */
export interface Report extends Partial<Belief> {
  /** Why the library does not start with the given settings. */
  readonly refused?: string;
  /** Set once the member waits for a write that never finishes. */
  readonly hung?: true;
}

/** A run of members on hashicorp/raft. */
export interface LibraryRun {
  readonly nodes: number;
  readonly seed: number;
  readonly duration: Micros;
  readonly latency: readonly [Micros, Micros];
  /** The flags of `member/main.go`, without their dash. */
  readonly flags?: Readonly<Record<string, string>>;
  readonly faults?: readonly TimedFault[];
}

/** Runs the real library, and returns the monitor that has watched it. Faults can name `@leader`. */
export async function runLibrary<M extends Monitor<ProcessTypes>>(
  { nodes, seed, duration, latency, flags = {}, faults = [] }: LibraryRun,
  watch: (view: WorldView<ProcessTypes>) => M,
): Promise<M> {
  const names = Array.from({ length: nodes }, (_, index) => `ctrl${index + 1}`);
  const member = (name: string): ReturnType<typeof goProgram> =>
    goProgram(join(import.meta.dirname, 'member'), {
      args: [...Object.entries(flags).map(([flag, value]) => `-${flag}=${value}`), name, ...names],
      env: { GOGC: '800' },
      state: (reported: Report) => reported,
    });
  const system = defineSystem({
    nodes: Object.fromEntries(names.map((name) => [name, member(name)])),
    duration: duration,
    recovery: 0,
    faults: [],
    generate: () => ({ network: { latency, loss: 0, duplicate: 0, order: 'fifo' } }),
  });
  await loadPrograms(system);
  const input = system.generate(seed);
  const spec = system.build({ ...input, plan: { ...input.plan, faults } }, true);
  let monitor: M | undefined;
  const world = createWorld({
    ...spec,
    system: { ...spec.system, resolve: (_symbol, view) => leadersIn(view) },
    watch: (view) => (monitor = watch(view)),
  });
  await runToEnd(world);
  const { violation } = world.result();
  if (violation !== null) throw new Error(`seed ${seed} of the library violates ${violation.property}`);
  if (monitor === undefined) throw new Error('the run did not start');
  return monitor;
}

/** Returns what a member has printed so far. */
export function reportOf(state: unknown): Report {
  return state ?? {};
}

function leadersIn(view: WorldView<ProcessTypes>): readonly number[] {
  const nodes = Array.from({ length: view.nodeCount }, (_, node) => node);
  return nodes.filter((node) => reportOf(view.state(node)).leads === true);
}

/** Isolates the library's leader `rounds` times, with OpenZiti's timeouts and 50 to 200 ms of latency. */
export async function libraryFailovers(
  nodes: number,
  seed: number,
  rounds: number,
): Promise<readonly Failover[]> {
  const { first, isolation, period } = SCHEDULE;
  const faults = Array.from({ length: rounds }, (_, round): TimedFault => {
    return { at: first + round * period, fault: { kind: 'isolate', node: '@leader', for: isolation } };
  });
  const run = { nodes, seed, faults, duration: first + rounds * period };
  const { failovers } = await runLibrary(
    { ...run, latency: [50 * MILLISECOND, 200 * MILLISECOND] },
    (view) => new FailoverWatch(view, (state) => ({ leads: false, knowsLeader: false, ...reportOf(state) })),
  );
  return failovers;
}
