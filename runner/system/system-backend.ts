import { createHash } from 'node:crypto';
import { resolve } from 'node:path';
import { isObjective, withoutFaults } from '../../sim/index.ts';
import type { CommonScenario, SystemInput } from '../../sim/index.ts';
import { CommandError } from '../host/command-error.ts';
import { searchableOf } from './searchable.ts';
import type { Host } from '../host/host.ts';
import { isScenarioPath } from '../files/inputs.ts';
import { expectBundledWith } from '../backend/expect-mutants.ts';
import { scenarioIn, readInputText, withSecrets } from '../files/scenario-loader.ts';
import { otherGo } from '../fix/recheck.ts';
import type { OpenScenario, ScenarioChanges, SimulationBackend } from '../backend/simulation-backend.ts';
import type { LoadedSystem } from '../backend/loaded-system.ts';
import { mutantsOf, scenariosOf } from './own-files.ts';
import { isSystemPath, pathFromScenario } from '../files/system-path.ts';
import { mayOmitFaults } from '../run/without-faults.ts';
import { formOf, systemRun } from './system-run.ts';
import type { RunRecipe } from './system-run.ts';
import { moduleNamedIn, releaseNamedIn } from './system-scenario.ts';
import { substituteOf } from '../../reports/index.ts';
import { adjustedByKeys, adviceOnKeys, withKeysSet } from './set-keys.ts';
import { scenarioObligations } from './scenario-obligations.ts';
import type { ScenarioSource } from './scenario-obligations.ts';
import type { ConfiguredScenario } from '../files/configuration-loader.ts';
import { inapplicableNotes } from './inapplicable.ts';
import { fixRuns } from '../fix/fix-runs.ts';
import { checkedOf, propertyChoice, selectedOf } from './checked-properties.ts';
import { systemShrinking } from './system-shrinking.ts';
import { withoutSecrets } from '../../platform/secrets/secrets.ts';

/** A loaded system, and the scenario to run with it. */
interface OpenedSystem {
  /** Returns the findings about the configuration files that were applied to the scenario. */
  readonly findingsIn?: ConfiguredScenario['findingsIn'];
  readonly loaded: LoadedSystem;
  /** The inputs that a gate draws in place of the system's. Shrinking starts at `smallest`, if the gate has begun it. */
  readonly drawn?: {
    readonly inputOf: (seed: number | string) => SystemInput;
    readonly smallest?: SystemInput;
  };
  /** Default: `user`. It is `drawn` for the runs of a gate that draws a part of them. */
  readonly source?: ScenarioSource;
  /** The scenario, or null if each seed generates everything. */
  readonly scenario: CommonScenario | null;
  /** The name of the scenario that runs in place of the requested one, if any. */
  readonly substitute?: string;
}

/**
 * Returns a backend for a user's system if the path is its module, or a scenario file that names its module.
 * Otherwise returns null.
 *
 * @throws {CommandError} if the module or the scenario is invalid
 */
export async function backendFor(
  nameOrPath: string,
  mutant: string | null,
  shipped: SimulationBackend,
  host: Host,
  upgradeFrom?: string,
  coverage = false,
): Promise<SimulationBackend | null> {
  const opened = await openedSystem(nameOrPath, mutant, host, upgradeFrom, coverage);
  if (opened === null) return null;
  const { loaded } = opened;
  if (loaded.isShipped === true) expectBundledWith(mutant, host, shipped);
  const form = formOf(loaded, host);
  return {
    ...shipped,
    properties: () => form.propertiesOf(form.plainest),
    scenarios: () => scenariosOf(loaded, form, host.directory),
    mutants: () => mutantsOf(loaded, host.directory),
    open(_path, changes) {
      if (changes.config !== null)
        throw new CommandError('usage', '--config cannot be used with your own system');
      return openSystem(opened, changes, host);
    },
  };
}

async function openedSystem(
  nameOrPath: string,
  mutant: string | null,
  host: Host,
  upgradeFrom: string | undefined,
  coverage: boolean,
): Promise<OpenedSystem | null> {
  const load = async (path: string, ref: string | undefined): Promise<LoadedSystem> => {
    const { loadSystem } = await import('./load-system.ts');
    const from = ref === undefined ? undefined : { ref, host };
    return loadSystem(path, host.directory, mutant, from, undefined, coverage);
  };
  if (isSystemPath(nameOrPath)) return { loaded: await load(nameOrPath, upgradeFrom), scenario: null };
  if (!isScenarioPath(nameOrPath)) return null;
  const text = readInputText('scenario', nameOrPath, resolve(host.directory, nameOrPath));
  const module = moduleNamedIn(text);
  if (module === null) return null;
  try {
    const loaded = await load(pathFromScenario(nameOrPath, module), upgradeFrom ?? releaseNamedIn(text));
    return { loaded, scenario: scenarioIn(nameOrPath, text, formOf(loaded, host)) };
  } catch (error) {
    if (!(error instanceof CommandError) || error.kind === 'scenario') throw error;
    // A module that reads a missing secret itself may fail in any way.
    withSecrets(nameOrPath, text);
    throw error.withNote(`${nameOrPath} names it: system: ${module}`);
  }
}

/**
 * Opens a scenario of a system: for single runs, campaigns and gates.
 *
 * The system's form reads its scenarios, and turns them into inputs. `digest` identifies the scenario for
 * `--resume` and for worker threads, so a change to what it hashes invalidates saved campaigns. `stored` is
 * set for a shrunk scenario, and offers its nearby runs.
 *
 * @throws {CommandError} of kind `usage` if the changes do not fit it
 */
export function openSystem(
  { loaded, scenario: original, findingsIn, drawn, source: given = 'user', ...named }: OpenedSystem,
  changes: ScenarioChanges,
  host: Host,
): OpenScenario {
  const form = formOf(loaded, host);
  const { keys, planOf } = changes;
  const source = drawn || planOf ? 'drawn' : given;
  if (planOf !== undefined && form.withPlan === undefined)
    throw new TypeError('gate: with the option of, pass your system itself, and not a scenario file');
  const stated = keys === undefined ? original : withKeysSet(original ?? form.plainest, keys, changes, form);
  const scenario = stated ?? form.plainest;
  const choice = changes.properties && propertyChoice(changes.properties, scenario, form);
  const problem = form.complaintAbout(scenario, { ...changes, properties: choice?.names ?? null });
  if (problem !== null) throw new CommandError('usage', problem);
  if (choice?.isFilter === true && choice.ids.length === 0)
    throw new CommandError('usage', '--properties excludes every property that it selects');
  const adjusted = keys === undefined ? [] : adjustedByKeys(original ?? form.plainest, scenario, form);
  const { name } = scenario;
  const { notes, ...defect } = findingsIn?.(scenario, changes) ?? {};
  const all = form.propertiesOf(scenario);
  // An objective that an option states is checked even if `--properties` omits it.
  const objectives = keys === undefined ? [] : all.filter(isObjective).map(({ id }) => id);
  const chosen = choice && [...new Set([...choice.ids, ...objectives])];
  const selected = selectedOf(all, chosen ?? scenario.properties ?? 'all');
  const properties = checkedOf(all, selected);
  const obligations = scenarioObligations(
    scenario,
    source,
    { ...changes, properties: choice?.required ?? null },
    form,
    properties,
    named.substitute !== undefined,
  );
  // An option changes only the keys that it names.
  const isNetworkPartial =
    keys !== undefined && loaded.system.form === undefined && !('network' in (original ?? {}));
  const edited = isNetworkPartial ? { ...scenario, isNetworkPartial } : scenario;
  const statedInput = (seed: number | string, quick?: boolean): SystemInput =>
    drawn?.inputOf(seed) ??
    form.inputOf((planOf && form.withPlan?.(edited, planOf(seed))) ?? edited, seed, changes, quick);
  const simulator = host.computeCodeDigest ?? ((): string => host.codeDigest);
  const content = JSON.stringify(loaded.isShipped === true ? scenario : [loaded.digest, stated]);
  const generated = 'generate' in scenario && Array.isArray(scenario.generate) ? scenario.generate : [];
  const failure = scenario.shrunkWith ?? null;
  const isHandWritten = original !== null && !generated.includes('faults') && failure === null;
  // Faults that a user has written, drawn or stored are run as they are.
  const isUpToSeed = stated === null || (generated.includes('all') && !('faults' in scenario));
  const omitsFaults = isUpToSeed && drawn === undefined && mayOmitFaults(loaded.system);
  // Only the properties of a system with its own form depend on settings.
  const isOwnList = source === 'user' && loaded.system.form !== undefined && 'exercise' in scenario;
  const allNotes = [
    ...(notes ?? []),
    ...(loaded.upgrade === undefined ? [] : [loaded.upgrade.note]),
    ...inapplicableNotes(isOwnList ? obligations.required : [], (seed) =>
      loaded.system.build(statedInput(seed, true), true),
    ),
  ];
  const opened = (inputOf: typeof statedInput, differences: Partial<RunRecipe> = {}): OpenScenario => ({
    name,
    ...substituteOf(named),
    digest: createHash('sha256').update(withoutSecrets(content)).digest('hex').slice(0, 16),
    ...(loaded.programSupport !== null && { hasInputs: true }),
    inputs: () => ({ ...loaded.inputs?.(), ...loaded.programSupport?.inputsOf(loaded.system) }),
    currentInputs: (names) => ({
      ...loaded.currentInputs?.(names),
      ...loaded.programSupport?.currentInputsOf(loaded.system, names),
    }),
    ...(allNotes.length > 0 && { notes: allNotes }),
    ...(adjusted.length > 0 && { adjusted }),
    ...(keys && { advice: () => adviceOnKeys(original ?? form.plainest, scenario, keys, form) }),
    properties,
    ...(loaded.probes && { codePoints: loaded.probes.points }),
    required: obligations.required,
    ...(stated === null ? {} : { seeds: stated.seed === undefined ? (failure?.seeds ?? []) : [stated.seed] }),
    isShrunk: failure !== null,
    prepare(seed, quick) {
      loaded.probes?.prepareRun();
      const input = inputOf(seed, quick);
      // The wording of a property can depend on what a seed has drawn, and a replay knows only that.
      const own = new Map(form.propertiesIn(input).map((info) => [info.id, info]));
      const recipe: RunRecipe = {
        scenario: name,
        ...substituteOf(named),
        input,
        obligations: obligations.ofRun(input),
        selected,
        properties: properties.map((info) => own.get(info.id) ?? info),
        isHandWritten,
        ...defect,
        ...(changes.measuresToEnd && { measuresToEnd: true }),
        ...differences,
      };
      const whole = systemRun(loaded, recipe, host, quick);
      if (!omitsFaults) return whole;
      return {
        ...whole,
        withoutFaults: (omittedFaults) => ({
          ...systemRun(loaded, { ...recipe, input: withoutFaults(input, omittedFaults) }, host, quick),
          omittedFaults,
        }),
      };
    },
    searchable: (seed) => searchableOf(loaded, { name, seed, input: inputOf(seed, true), properties }, host),
    shrink(seed, violation, directory, omitted, rerun) {
      const input = withoutFaults(inputOf(seed), omitted);
      const failed = { scenario, violation, selected, input, rerun, smallest: drawn?.smallest };
      return systemShrinking(
        loaded,
        { ...failed, inputOf: (other) => statedInput(other, true) },
        directory,
        host,
      );
    },
  });
  // With other nodes, settings or times, it is not the stored run. Steps in a given order have no times to vary.
  const isChanged =
    changes.nodes !== null ||
    changes.durationMicros !== null ||
    changes.config !== null ||
    keys !== undefined ||
    planOf !== undefined;
  const stored = isChanged || 'steps' in scenario ? null : failure;
  const property = properties.find(({ id }) => id === stored?.property);
  if (stored === null || property === undefined) return opened(statedInput);
  const { nearby: before, origin } = stored;
  const go = otherGo(stored.go, loaded.go);
  const runs = fixRuns(
    { property, inputOf: statedInput, origin },
    loaded.system,
    form,
    ({ inputOf, ...series }) =>
      opened(inputOf, {
        ...series,
        properties: checkedOf(all, series.selected),
        obligations: { required: [] },
        origin,
      }),
  );
  const versions = { recordedSimulator: stored.simulator ?? null, simulator: simulator(), ...(go && { go }) };
  return {
    ...opened(statedInput, { origin, ...(before && { nearby: before }) }),
    stored: { property: property.id, ...versions, ...(before && { before }), ...runs },
  };
}
