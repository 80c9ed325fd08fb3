import { programGaps } from './program-gaps.ts';
import { START_OF_RUN } from '../../../../../sim/format/text/run-times.ts';
import { ImpureProcessError, MINUTE, isSettling } from '../../../../../sim/index.ts';
import type {
  DefinedSystem,
  HostOutbox,
  Micros,
  NodeSpec,
  ProcessTypes,
  PropertyFamily,
  PropertyInfo,
  RunSpec,
  SettlingProcess,
  SystemInput,
  WorldProfile,
} from '../../../../../sim/index.ts';
import { program as currentProgram, currentProgramOrNull } from '../../../../programs/runtime/current.ts';
import { createProgramProcess } from '../../../../programs/runtime/program-process.ts';
import type { RunningProgram } from '../../../../programs/runtime/running-program.ts';
import { taps } from '../../../../programs/runtime/tap.ts';
import { DeclaredProperties } from './declared-properties.ts';
import { SimulatedLab } from './simulated-lab.ts';
import { SECOND_INSTANCE } from './services.ts';

/** The node that sends the requests. */
export const CHECK_NODE = 'check';

/** A network with fixed latency and no loss, so that only the experiments decide the order of events. */
const FAULT_FREE_PROFILE: WorldProfile = {
  network: { latency: [200, 200], loss: 0, duplicate: 0, order: 'fifo' },
  disk: { latency: [100, 100] },
  clocks: { driftPpm: 0 },
};
/** The whole run is a recovery phase, in which mocks inject no random faults. */
const SPAN = { chaos: 0, recovery: 60 * MINUTE };

/** The options in which the simulations of one check differ. */
export interface LabOptions {
  /** The variables that the recorded tests have set for the service. Default: none. */
  readonly variables?: Readonly<Record<string, string>>;
  /** The time of day at the start, in milliseconds since 1970. The default is that of every other run. */
  readonly startsAt?: number;
  /** The number of instances of each of the user's programs: 1 or 2. Default: 1. */
  readonly instances?: number;
}

/** The script that runs on the `check` node, and the properties on which it reports. */
export interface LabScript {
  run(lab: SimulatedLab): Promise<void>;
  readonly properties: readonly PropertyInfo[];
}

/** Returns the nodes of a system that take part in a check, which are all but its clients. */
export function serverNodes(system: DefinedSystem): readonly NodeSpec<ProcessTypes>[] {
  return system
    .build(system.generate(1), true)
    .system.nodes.filter(
      ({ group, process }) => group !== 'client' && !(isSettling(process) && process.isClient === true),
    );
}

/** Whether a node runs the user's code. */
export function isService({ process }: Pick<NodeSpec<ProcessTypes>, 'process'>): boolean {
  return isSettling(process) && process.takesCalls === true;
}

/**
 * Derives a system with the servers of `base`. A script sends its requests, and nothing else injects faults.
 */
export function labSystem(base: DefinedSystem, options: LabOptions, script: LabScript): DefinedSystem {
  const { startsAt = START_OF_RUN, instances = 1 } = options;
  const offset = Math.max(0, Math.ceil(startsAt - START_OF_RUN)) * 1000;
  const idle = { digest: '', hasAssertions: false, start: () => ({}) };
  const sender = {
    ...createProgramProcess(
      () => Promise.resolve(idle),
      { file: '/check', args: [], env: {}, files: {} },
      null,
    ),
    isClient: true,
  };
  const servers = serverNodes(base);
  const seconds =
    instances === 1
      ? []
      : servers.filter(isService).map((node) => ({ ...node, name: node.name + SECOND_INSTANCE }));
  const own: NodeSpec<ProcessTypes> = {
    name: CHECK_NODE,
    group: 'member',
    process: sender,
    disk: { kind: 'blank' },
    autostart: true,
  };
  const nodes = [...servers, ...seconds, own];
  const { properties } = script;
  const { settings } = base.generate(1);
  const generate = (seed: number | string): SystemInput => ({
    seed,
    profile: FAULT_FREE_PROFILE,
    plan: { faults: [], requests: [] },
    span: SPAN,
    ...(settings !== undefined && { settings }),
  });
  const build = (input: SystemInput): RunSpec<ProcessTypes> => {
    const spec = base.build(generate(input.seed), true);
    const lab = new SimulatedLab(new DeclaredProperties(base, spec));
    lab.tap.variables = options.variables ?? {};
    const started = (program: RunningProgram): void => {
      lab.begin(program);
      script.run(lab).then(
        () => (lab.isOver = true),
        (error: Error) => program.termination.failRun(new ImpureProcessError('call', error.message, error)),
      );
    };
    const watched = nodes.map((node) =>
      isSettling(node.process)
        ? { ...node, process: inLab(node.process, lab, offset, node === own ? started : null) }
        : node,
    );
    const observer: PropertyFamily<ProcessTypes> = {
      name: 'check',
      properties,
      monitor(view, report) {
        // The search for a witness adds further monitors to the same world.
        const parts = lab.view === null ? [lab.declared.monitor(view), programGaps(view, lab.noted)] : [];
        lab.view = view;
        lab.report = report;
        return { parts, onNote: (node, note) => lab.onNote(node, note) };
      },
    };
    return { ...input, system: { ...spec.system, nodes: watched, deployment: [] }, families: [observer] };
  };
  return {
    nodes: nodes.map(({ name }) => name),
    properties,
    programs: [...(base.programs ?? []), sender],
    ...(base.words !== undefined && { words: base.words }),
    generate,
    simplify: () => [],
    build,
  };
}

/**
 * Wraps a program so that the lab observes its steps, its clock is ahead by `offset`, and its crashes do not
 * end the run.
 */
function inLab(
  process: SettlingProcess<ProcessTypes>,
  lab: SimulatedLab,
  offset: Micros,
  started: ((program: RunningProgram) => void) | null,
): SettlingProcess<ProcessTypes> {
  const isUsers = isService({ process });
  const enter = (out: HostOutbox<ProcessTypes>): void => {
    lab.tap.causes.current = null;
    taps.set(out.nodes, lab.tap);
  };
  return {
    ...process,
    start(self, disk, incarnation, now, out) {
      enter(out);
      const state = process.start(self, disk, incarnation, now + offset, out);
      started?.(currentProgram());
      return state;
    },
    step(state, input, now, out) {
      enter(out);
      return lab.isOver ? state : process.step(state, input, now + offset, out);
    },
    goesOn: (state) => currentProgramOrNull() !== null && process.goesOn(state),
    settled(state) {
      const kernel = currentProgramOrNull()?.kernel;
      const program = kernel?.host.programs.get(kernel.self);
      if (program === undefined) return state;
      lab.afterStep(program, isUsers);
      const error = isUsers ? program.termination.takeFailure()?.error : undefined;
      if (error instanceof ImpureProcessError) program.termination.failRun(error);
      return process.settled(state);
    },
  };
}
