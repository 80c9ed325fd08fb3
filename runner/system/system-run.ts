import { substituteOf } from '../../reports/index.ts';
import { missing } from '../../sim/primitives/values/missing.ts';
import {
  ANY_CLIENT,
  BUILT_IN,
  clientObserver,
  createWorld,
  withMeasuresCheckedAtEnd,
} from '../../sim/index.ts';
import { UNUSED_CONFIGURATION } from '../../sim/runs/results/finding.ts';
import type {
  AcceptedFailure,
  AnyForm,
  ChosenInput,
  FailureRate,
  Obligations,
  ProcessTypes,
  PropertyInfo,
  RunObserver,
  RunSpec,
  SystemInput,
  SystemRun,
} from '../../sim/index.ts';
import type { LoadedSystem } from '../backend/loaded-system.ts';
import type { Experiments, PreparedRun, ProcessSystem, RepeatedRun } from '../backend/simulation-backend.ts';
import { sourceMapper } from '../code/source-lines.ts';
import { withMeasuredSteps } from '../coverage/measured-run.ts';
import { invisibly } from '../debug/visible-run.ts';
import { TrialRunner } from '../explain/trial-runner.ts';
import type { Host } from '../host/host.ts';
import { preparedRun } from '../run/prepared-run.ts';
import { inSlices, watchedRun } from '../run/run-world.ts';
import { withErrorLocations } from './error-locations.ts';
import { extendingForm } from './extending-form.ts';
import { plainForm } from './plain-form.ts';
import { checkedRun, repeatLater } from './repeat-later.ts';
import { attributeError, withUserErrors } from './user-errors.ts';
import { locateLoop } from '../run/endless-steps.ts';
import { withStoppableSteps } from '../../platform/watchdog/stoppable-steps.ts';
import { obligationObserver } from '../run/obligation-observer.ts';
import { withRuledOut } from './ruled-out.ts';
import { broadEntries } from '../../reports/text/accepted-texts.ts';
import { claimOfObligation } from '../../sim/checks/property/obligations.ts';
import { allObservers } from '../../sim/runs/results/observers.ts';
import type { ProgramSupport } from '../../platform/programs/program-support.ts';

/** Everything besides the system that determines a run. */
export interface RunRecipe extends ChosenInput<SystemInput> {
  /** The name of the run's scenario. */
  readonly scenario: string;
  /** The name of the scenario that runs in place of the requested one, if any. */
  readonly substitute?: string;
  /** Whether a user has written all faults of the run into a scenario file. Default: false. */
  readonly isHandWritten?: boolean;
  /** Why the user's configuration files make the run incomplete, if they do. */
  readonly configurationDefect?: string;
  /** The properties that the run cannot decide, because it has something that those files rule out. */
  readonly ruledOut?: readonly string[];
  /** See {@link ScenarioChanges.measuresToEnd}. */
  readonly measuresToEnd?: true;
  /** How often nearby runs failed when this run was shrunk, for the header of its trace. */
  readonly nearby?: FailureRate;
  /** The encoded run that this one was shrunk from, for the header of its trace. */
  readonly origin?: string | undefined;
  /** The failures that a recorded run accepted, which replace the system's. */
  readonly accept?: readonly AcceptedFailure[];
  /** What the run must show. Default: nothing. */
  readonly obligations?: Obligations;
  /** The properties to check. */
  readonly properties: readonly PropertyInfo[];
}

const LEFT_BEHIND =
  'The module was loaded again in between: a property or a process keeps data in a module-level variable between runs. Keep the history of a monitor in local variables of its monitor function.';

/**
 * Returns a system's scenario format: the object that parses its scenario files into run inputs, and writes
 * shrunk runs back.
 */
export function formOf(loaded: LoadedSystem, { directory }: Pick<Host, 'directory'>): AnyForm {
  const { form } = loaded.system;
  if (form === undefined) return plainForm(loaded, directory);
  return form.extendsSystem === undefined ? form : extendingForm(form, form.extendsSystem, loaded, directory);
}

/** Prepares a run of a system. With `quick`, it skips the slow checks that a user's processes are pure. */
export function systemRun(loaded: LoadedSystem, recipe: RunRecipe, host: Host, quick = false): PreparedRun {
  const { scenario, input, properties } = recipe;
  const { system } = loaded;
  const run: SystemRun<ProcessTypes> = {
    scenario,
    ...substituteOf(recipe),
    seed: input.seed,
    plan: input.plan,
    properties,
    configuration: formOf(loaded, host).configurationOf(recipe),
    ...(recipe.nearby && { nearby: recipe.nearby }),
    ...(recipe.origin !== undefined && { origin: recipe.origin }),
    ...(recipe.obligations && { obligations: recipe.obligations }),
    ...(system.words === undefined ? {} : { words: system.words }),
    ...system.describe?.(input),
    spec: () => specOf(loaded, recipe, quick),
    observe: (whole) => observerOf(loaded, input, whole, recipe),
  };
  const experiments = experimentsOf(loaded, recipe);
  const code = {
    spec: () =>
      withSelection(
        withAccept(withRuledOut(system.build(input, true), recipe.ruledOut), recipe.accept),
        recipe.selected,
      ),
    sources: () => sourceMapper(loaded.stackOf, host.directory),
  };
  if (loaded.isShipped === true) {
    // The spec of a built-in system keeps no state between runs, so it can be reused.
    const spec = specOf(loaded, recipe);
    return { ...preparedRun({ ...run, spec: () => spec }, host), experiments, code };
  }
  const prepared = { ...preparedRun(run, host, (action) => withUserErrors(loaded, action)), experiments };
  // Programs read clocks and random numbers, and get those of the simulation.
  if (system.programs !== undefined)
    return {
      ...prepared,
      runControl: (control, yieldNow) =>
        systemRun(loaded, { ...recipe, input: control(input, system) }, host, quick).run(yieldNow),
      system: {
        kind: 'programs',
        hasDatabase: system.programs.some(({ isDatabase }) => isDatabase === true),
        causesOfDifference: () => causesOfDifference(loaded, () => specOf(loaded, recipe)),
      },
    };
  // Branches skip the slow purity check, which the original run has already passed.
  const quickRun = { ...run, spec: () => specOf(loaded, recipe) };
  const quickly = preparedRun(quickRun, host, (action) => withUserErrors(loaded, action));
  return {
    ...prepared,
    runBranch: (branch, violation, yieldNow) => quickly.runBranch(branch, violation, yieldNow),
    system: processSystem(loaded, recipe),
    code,
  };
}

function processSystem(loaded: LoadedSystem, recipe: RunRecipe): ProcessSystem {
  const { reload } = loaded;
  const guarded = (repeat: () => RepeatedRun): RepeatedRun => {
    try {
      return repeat();
    } catch (error) {
      throw attributeError(loaded, error);
    }
  };
  return {
    kind: 'processes',
    repeat: () => guarded(() => repeatLater(() => specOf(loaded, recipe, false), loaded.stackOf)),
    repeatReloaded: () =>
      reload === null
        ? null
        : guarded(() => ({
            result: watchedRun(specOf({ ...loaded, system: invisibly(reload) }, recipe)),
            causes: [LEFT_BEHIND],
          })),
  };
}

function experimentsOf(loaded: LoadedSystem, recipe: RunRecipe): Experiments {
  const { clientTerms: terms = ANY_CLIENT } = loaded.system;
  const specOfInput = (input: SystemInput): RunSpec<ProcessTypes> =>
    specOf(loaded, { input, selected: null });
  const trials = new TrialRunner(specOfInput, terms, loaded.isShipped === true);
  return {
    input: recipe.input,
    variations: loaded.system.variations?.(recipe.input) ?? [],
    terms,
    names: () => specOfInput(recipe.input).system.nodes.map(({ name }) => name),
    make: (trial, yieldNow) => withUserErrors(loaded, () => trials.run(trial, yieldNow)),
  };
}

/**
 * Returns the observer that collects a report's findings about clients and programs, and the system's own
 * findings.
 */
export function observerOf(
  loaded: LoadedSystem,
  input: SystemInput,
  whole: boolean,
  {
    isHandWritten = false,
    configurationDefect: text,
    obligations,
  }: Pick<RunRecipe, 'isHandWritten' | 'configurationDefect' | 'obligations'> = {},
): RunObserver<ProcessTypes> {
  const { system, probes } = loaded;
  probes?.startRun();
  const audit = obligations?.definition && system.audit?.(input, obligations.definition);
  const own: RunObserver<ProcessTypes> = {
    watches: [],
    findings: (result) => ({
      latency: input.profile.network.latency,
      duration: input.span.chaos,
      ...(input.features && { features: input.features }),
      ...(probes && { reached: probes.reached() }),
      claims: system.obligations?.(input, result).map(claimOfObligation) ?? [],
      findings: [
        ...(text === undefined ? [] : [{ kind: UNUSED_CONFIGURATION, text }]),
        ...broadEntries(result),
      ],
    }),
  };
  return allObservers([
    own,
    obligationObserver(obligations ?? {}, input),
    clientObserver(input.plan, system.clientTerms, whole),
    ...(system.programs === undefined ? [] : programSupportOf(loaded).observers(isHandWritten)),
    ...(system.observe === undefined ? [] : [system.observe(input, whole)]),
    ...(audit === undefined ? [] : [audit]),
  ]);
}

/**
 * Builds the spec of a run. Each run needs a new one, because a system's monitors keep state. For `quick`,
 * see {@link systemRun}.
 */
export function specOf(
  { system, stackOf, isShipped, probes }: LoadedSystem,
  {
    input,
    selected,
    measuresToEnd,
    ruledOut,
    accept,
  }: ChosenInput<SystemInput> & Pick<RunRecipe, 'measuresToEnd' | 'ruledOut' | 'accept'>,
  quick = true,
): RunSpec<ProcessTypes> {
  const plain = withAccept(withRuledOut(system.build(input, true), ruledOut), accept);
  const built = measuresToEnd ? { ...plain, families: plain.families.map(withMeasuresCheckedAtEnd) } : plain;
  const spec = probes === undefined ? built : withMeasuredSteps(built, probes);
  const own =
    isShipped === true
      ? spec
      : withStoppableSteps(withErrorLocations(checkedRun(system, spec, quick), stackOf), locateLoop);
  return withSelection(own, selected);
}

function withAccept(spec: RunSpec<ProcessTypes>, accept: RunRecipe['accept']): RunSpec<ProcessTypes> {
  return accept === undefined || spec.accept === undefined ? spec : { ...spec, accept };
}

function withSelection(spec: RunSpec<ProcessTypes>, selected: RunRecipe['selected']): RunSpec<ProcessTypes> {
  if (selected === null) return spec;
  // A scenario may name properties that do not apply to the nodes that its seed has generated.
  const known = new Set(
    [BUILT_IN, ...spec.families.map(({ properties }) => properties)].flat().map(({ id }) => id),
  );
  return { ...spec, properties: selected.filter((id) => known.has(id)) };
}

/** Executes a run of programs twice more, and describes where the two executions first differ. */
export function causesOfDifference(
  loaded: LoadedSystem,
  spec: () => RunSpec<ProcessTypes>,
): Promise<readonly string[]> {
  return programSupportOf(loaded).causesOfDifference(spec, (each) =>
    inSlices(createWorld(each), () => Promise.resolve()),
  );
}

function programSupportOf({ programSupport }: LoadedSystem): ProgramSupport {
  return programSupport ?? missing('support for programs');
}
