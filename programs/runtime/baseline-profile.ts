import { MILLISECOND, SECOND, createWorld } from '../../sim/index.ts';
import type { DefinedSystem, ProcessTypes, ProgramProfile, RunSpec, WorldView } from '../../sim/index.ts';
import { isProgram } from './loadable-process.ts';
import { runToEnd } from './settle.ts';
import { withStoppableSteps } from './watchdog/stoppable-steps.ts';

/** Duration of the fault-free observation run. */
const OBSERVED_MICROS = 15 * SECOND;
/**
 * The seed of the fault-free run in which a system's programs are profiled. It is fixed, so that the faults
 * of every run are tuned to the same profile.
 */
const SEED = 'habits';

/**
 * The range of timer delays, in milliseconds, that count as timeouts. Shorter delays are not timeouts, and
 * faults that outlast longer ones would fill the run.
 */
const DELAYS_MS = { min: 50, max: 20_000 };

/**
 * Profiles a system's programs in one run without faults: their timer delays, and whether they change and sync files.
 */
export async function baselineProfileOf(system: DefinedSystem): Promise<ProgramProfile> {
  const { plan, ...input } = system.generate(SEED, OBSERVED_MICROS);
  const span = { chaos: OBSERVED_MICROS, recovery: 0 };
  const spec = system.build({ ...input, span, plan: { ...plan, faults: [] } }, true);
  const senders = new Set<number>();
  const watch = () => ({ onSend: (from: number) => void senders.add(from) });
  const world = createWorld({ ...withStoppableSteps(spec), properties: [], watch });
  try {
    await runToEnd(world);
  } catch {
    // A program's failure is reported by the runs that follow.
  }
  return profileOfRun(spec, world.view, senders);
}

/** Returns the profile of the programs in a finished run. `senders` holds the nodes that sent any message. */
export function profileOfRun(
  spec: RunSpec<ProcessTypes>,
  view: WorldView<ProcessTypes>,
  senders: ReadonlySet<number>,
): ProgramProfile {
  const delays = new Set<number>();
  const syncing: string[] = [];
  const changing: string[] = [];
  const connecting: string[] = [];
  const called = new Set<number>();
  const listening: string[] = [];
  const functions = new Map<string, readonly string[]>();
  const clockRereads = new Map<string, number>();
  for (const [node, { name, process }] of spec.system.nodes.entries()) {
    const state = view.state(node);
    if (state === undefined || !isProgram(process)) continue;
    const profile = process.habits(state);
    for (const delay of profile.delays) delays.add(delay);
    if (profile.syncsFiles) syncing.push(name);
    if (profile.changesFiles === true) changing.push(name);
    if (profile.connects === true) connecting.push(name);
    for (const peer of profile.dependencies ?? []) called.add(peer);
    if (typeof profile.port === 'number') listening.push(name);
    if (profile.functions !== undefined) functions.set(name, profile.functions);
    const { clockRereads: rereads = 0 } = profile;
    if (process.pausesInStep === true && rereads > 0) clockRereads.set(name, rereads);
  }
  const silent = spec.system.nodes.filter((_, node) => !senders.has(node)).map(({ name }) => name);
  const timeouts = [...delays].filter((ms) => ms >= DELAYS_MS.min && ms <= DELAYS_MS.max);
  return {
    delays: timeouts.sort((a, b) => a - b).map((ms) => ms * MILLISECOND),
    syncing,
    changing,
    connecting,
    dependencies: spec.system.nodes.filter((_, node) => called.has(node)).map(({ name }) => name),
    listening,
    silent,
    functions,
    clockRereads,
  };
}
