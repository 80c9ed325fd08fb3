import { MILLISECOND, SECOND, createWorld } from '../../sim/index.ts';
import type { DefinedSystem, ProcessTypes, ProgramHabits, RunSpec, WorldView } from '../../sim/index.ts';
import { isProgram } from './load-programs.ts';
import { runToEnd } from './settle.ts';

/** So long the programs are observed, while nothing goes wrong. */
const OBSERVED_MICROS = 15 * SECOND;
/** Whatever the seed, the faults of a system are made to fit the same habits. */
const SEED = 'habits';

/** Shorter delays are no timeouts, and faults that outlast longer ones leave no time for anything else. */
const DELAYS_MS = { least: 50, most: 20_000 };

/** Runs the programs of a system once, without faults, to see how they work: what they wait for, and whether they change and sync files. */
export async function baselineProfileOf(system: DefinedSystem): Promise<ProgramHabits> {
  const { plan, ...input } = system.generate(SEED, OBSERVED_MICROS);
  const span = { chaos: OBSERVED_MICROS, recovery: 0 };
  const spec = system.build({ ...input, span, plan: { ...plan, faults: [] } }, true);
  const senders = new Set<number>();
  const watch = () => ({ onSend: (from: number) => void senders.add(from) });
  const world = createWorld({ ...spec, properties: [], watch });
  try {
    await runToEnd(world);
  } catch {
    // Whatever is wrong with a program shows in the runs that follow.
  }
  return habitsIn(spec, world.view, senders);
}

/** What the programs of a finished run have done. `senders`: the nodes that have sent anything. */
export function habitsIn(
  spec: RunSpec<ProcessTypes>,
  view: WorldView<ProcessTypes>,
  senders: ReadonlySet<number>,
): ProgramHabits {
  const delays = new Set<number>();
  const syncing: string[] = [];
  const changing: string[] = [];
  const functions = new Map<string, readonly string[]>();
  for (const [node, { name, process }] of spec.system.nodes.entries()) {
    const state = view.state(node);
    if (state === undefined || !isProgram(process)) continue;
    const habits = process.habits(state);
    for (const delay of habits.delays) delays.add(delay);
    if (habits.syncsFiles) syncing.push(name);
    if (habits.changesFiles === true) changing.push(name);
    if (habits.functions !== undefined) functions.set(name, habits.functions);
  }
  const silent = spec.system.nodes.filter((_, node) => !senders.has(node)).map(({ name }) => name);
  const usual = [...delays].filter((ms) => ms >= DELAYS_MS.least && ms <= DELAYS_MS.most);
  return {
    delays: usual.sort((a, b) => a - b).map((ms) => ms * MILLISECOND),
    syncing,
    changing,
    silent,
    functions,
  };
}
