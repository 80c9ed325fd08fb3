import { MILLISECOND, SECOND, createWorld } from '../../../sim/index.ts';
import type {
  DefinedSystem,
  ProcessTypes,
  ProgramProfile,
  RunSpec,
  SystemInput,
  Watch,
  WorldView,
} from '../../../sim/index.ts';
import { ANSWERS_IN_THE_END } from '../properties/responses.ts';
import { isProgram } from '../../../platform/programs/loadable-process.ts';
import { PromptnessProbe } from './prompt-requests.ts';
import { runWhile } from './settle.ts';
import { withStoppableSteps } from '../../../platform/watchdog/stoppable-steps.ts';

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
 * Profiles a system's programs in one run without faults: their timer delays, and whether they change and sync files. For
 * `answersInTheEnd`, the run then continues with requests that show which of them wait for others.
 */
export async function baselineProfileOf(system: DefinedSystem): Promise<ProgramProfile> {
  const { plan, ...input } = system.generate(SEED, OBSERVED_MICROS);
  const probe = probeFor(system, { ...input, plan });
  const span = { chaos: OBSERVED_MICROS, recovery: probe?.recovery ?? 0 };
  const requests = [...plan.requests.filter(({ at }) => at <= OBSERVED_MICROS), ...(probe?.requests ?? [])];
  const spec = system.build({ ...input, span, plan: { ...plan, faults: [], requests } }, true);
  const senders = new Set<number>();
  let profile: ProgramProfile | undefined;
  const observe: Watch<ProcessTypes> = (view, report) => {
    // The probe's requests must not change the profile, on which the plans of stored scenarios depend.
    report.wakeAt(OBSERVED_MICROS + 1);
    return {
      parts: probe === null ? [] : [probe.monitor(view)],
      onSend: (from) => void senders.add(from),
      onWake: () => void (profile = profileOfRun(spec, view, senders)),
    };
  };
  const world = createWorld({ ...withStoppableSteps(spec), properties: [], watch: observe });
  const { view } = world;
  try {
    await runWhile(world, () => probe?.continues(view) ?? true);
  } catch {
    // A program's failure is reported by the runs that follow.
  }
  return {
    ...(profile ?? profileOfRun(spec, view, senders)),
    ...(probe !== null && { promptKinds: probe.promptKinds(view), servedKinds: [...probe.served] }),
  };
}

/** Returns null if the system needs no probe. A declared cluster gets none, because its acceptance phase would follow. */
function probeFor(system: DefinedSystem, input: SystemInput): PromptnessProbe | null {
  const { symbols, properties, requests = {} } = system;
  if (symbols !== undefined || !properties.some(({ id }) => id === ANSWERS_IN_THE_END)) return null;
  const nodes = system.nodesOf?.(input) ?? system.nodes;
  const declared = nodes.flatMap((node) => (requests[node] ?? []).map((body) => ({ node, body })));
  return new PromptnessProbe([...declared, ...input.plan.requests], OBSERVED_MICROS);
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
    if (profile.functions !== undefined) functions.set(name, profile.functions);
    const { clockRereads: rereads = 0 } = profile;
    if (process.pausesInStep === true && rereads > 0) clockRereads.set(name, rereads);
  }
  const silent = spec.system.nodes.filter((_, node) => !senders.has(node)).map(({ name }) => name);
  const timeouts = [...delays].filter((ms) => ms >= DELAYS_MS.min && ms <= DELAYS_MS.max);
  return {
    nodes: spec.system.nodes.map(({ name }) => name),
    delays: timeouts.sort((a, b) => a - b).map((ms) => ms * MILLISECOND),
    syncing,
    changing,
    connecting,
    dependencies: spec.system.nodes.filter((_, node) => called.has(node)).map(({ name }) => name),
    silent,
    functions,
    clockRereads,
  };
}
