import { createHash } from 'node:crypto';
import { resolve } from 'node:path';
import { seedsOfScenario, storedFailure } from '../../sim/format/scenario/stored-failure.ts';
import { selectProperties } from '../../sim/property/headline.ts';
import { BUILT_IN, REQUESTS_DELIVERED, isObjective, nearbyInput } from '../../sim/index.ts';
import type { CommonScenario, Obligations, PropertyInfo, SystemInput, Trace } from '../../sim/index.ts';
import { CommandError } from '../host/command-error.ts';
import { searchableOf } from './searchable.ts';
import type { Host } from '../host/host.ts';
import { isScenarioPath } from '../files/inputs.ts';
import { expectBundledWith } from '../backend/expect-mutants.ts';
import { expectUneditedHeader, replayAgainstTrace } from '../run/replayed-run.ts';
import { scenarioIn, readInputText } from '../files/scenario-loader.ts';
import { otherGo } from '../shrink/recheck.ts';
import { RunShrinking } from '../shrink/run-shrinking.ts';
import type {
  OpenScenario,
  OpenTrace,
  ScenarioChanges,
  SimulationBackend,
  StoredFailure,
} from '../backend/simulation-backend.ts';
import type { LoadedSystem } from '../backend/loaded-system.ts';
import { mutantsOf, scenariosOf } from './own-files.ts';
import { isSystemPath, pathFromScenario } from '../files/system-path.ts';
import { isSystemConfiguration } from './plain-form.ts';
import { formOf, observerOf, specOf, systemRun } from './system-run.ts';
import { withUserErrors } from './user-errors.ts';
import type { RunRecipe } from './system-run.ts';
import { moduleNamedIn, releaseNamedIn } from './system-scenario.ts';
import { substituteOf } from '../../reports/index.ts';
import { adjustedByKeys, adviceOnKeys, withKeysSet } from './set-keys.ts';
import { scenarioObligations } from './scenario-obligations.ts';
import type { ScenarioSource } from './scenario-obligations.ts';

/** A loaded system, and the scenario to run with it. */
interface OpenedSystem {
  /** The cause, if the configuration file that was applied to the scenario has no effect. */
  readonly noEffect?: string;
  readonly loaded: LoadedSystem;
  /** The inputs that a gate draws in place of the system's. Shrinking starts at `smallest`, if the gate has begun it. */
  readonly drawn?: {
    readonly inputOf: (seed: number | string) => SystemInput;
    readonly smallest?: SystemInput;
  };
  /** Default: `user`, or `drawn`. */
  readonly source?: ScenarioSource;
  /** The scenario, or null if each seed generates everything. */
  readonly scenario: CommonScenario | null;
  /** The name of the scenario that runs in place of the requested one, if any. */
  readonly substitute?: string;
}

/**
 * Returns a backend for a user's system if the path is its module, or a scenario file that names its module.
 * Otherwise returns the built-in backend.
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
): Promise<SimulationBackend> {
  const opened = await openedSystem(nameOrPath, mutant, host, upgradeFrom, coverage);
  if (opened === null && upgradeFrom !== undefined)
    throw new CommandError('usage', '--upgrade-from requires your own system: name it with --system');
  if (opened === null) return shipped;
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
  { loaded, scenario: original, noEffect, drawn, source = drawn ? 'drawn' : 'user', ...named }: OpenedSystem,
  changes: ScenarioChanges,
  host: Host,
): OpenScenario {
  const form = formOf(loaded, host);
  const { keys } = changes;
  const stated = keys === undefined ? original : withKeysSet(original ?? form.plainest, keys, changes, form);
  const scenario = stated ?? form.plainest;
  const problem = form.complaintAbout(scenario, changes);
  if (problem !== null) throw new CommandError('usage', problem);
  const adjusted = keys === undefined ? [] : adjustedByKeys(original ?? form.plainest, scenario, form);
  const { name } = scenario;
  const all = form.propertiesOf(scenario);
  // An objective that an option states is checked even if `--properties` omits it.
  const objectives = keys === undefined ? [] : all.filter(isObjective).map(({ id }) => id);
  const chosen = changes.properties && [...new Set([...changes.properties, ...objectives])];
  const selected = selectedOf(all, chosen ?? scenario.properties ?? 'all');
  const properties = checkedOf(all, selected);
  const checked = new Set(properties.map(({ id }) => id));
  const obligations = scenarioObligations(scenario, source, changes, form, properties);
  const statedInput = (seed: number | string, quick?: boolean): SystemInput =>
    drawn?.inputOf(seed) ?? form.inputOf(scenario, seed, changes, quick);
  const simulator = host.computeCodeDigest ?? ((): string => host.codeDigest);
  const content =
    loaded.isShipped === true
      ? JSON.stringify(scenario, asFirstReleased('duration'))
      : JSON.stringify([loaded.digest, stated], asFirstReleased('duration', 'loss', 'duplicate', 'drift'));
  const generated = 'generate' in scenario && Array.isArray(scenario.generate) ? scenario.generate : [];
  const failure = storedFailure(scenario);
  const isHandWritten = original !== null && !generated.includes('faults') && failure === null;
  const opened = (inputOf: typeof statedInput, differences: Partial<RunRecipe> = {}): OpenScenario => ({
    name,
    ...substituteOf(named),
    digest: createHash('sha256').update(content).digest('hex').slice(0, 16),
    inputs: () => loaded.inputs?.() ?? {},
    ...(loaded.upgrade && { notes: [loaded.upgrade.note] }),
    ...(adjusted.length > 0 && { adjusted }),
    ...(keys && { advice: () => adviceOnKeys(original ?? form.plainest, scenario, keys, form) }),
    properties,
    ...(loaded.probes && { codePoints: loaded.probes.points }),
    required: obligations.required,
    ...(stated === null ? {} : { seeds: seedsOfScenario(stated) }),
    isShrunk: failure !== null,
    prepare(seed, quick) {
      loaded.probes?.prepareRun();
      const input = inputOf(seed, quick);
      return systemRun(
        loaded,
        {
          scenario: name,
          ...substituteOf(named),
          input,
          obligations: obligations.ofRun(input),
          selected,
          properties,
          isHandWritten,
          ...(noEffect !== undefined && { noEffect }),
          ...(changes.measuresToEnd && { measuresToEnd: true }),
          ...differences,
        },
        host,
        quick,
      );
    },
    searchable: (seed) => searchableOf(loaded, { name, seed, input: inputOf(seed, true), properties }, host),
    shrink(seed, violation, directory) {
      const reduction = form.reduce(
        scenario,
        drawn?.smallest ?? inputOf(seed),
        violation,
        directory,
        simulator(),
      );
      // Only the violated property is checked, because a smaller run need not satisfy all others.
      const only = [violation.property];
      return new RunShrinking(reduction.start, {
        ...reduction,
        specOf: (candidate) => specOf(loaded, { input: reduction.inputOf(candidate), selected: only }),
        runOf(candidate, nearby) {
          const input = reduction.inputOf(candidate);
          const checks = checkingOnly(violation.property, form.propertiesIn(input));
          return systemRun(
            loaded,
            { scenario: reduction.name, input, ...checks, ...(nearby && { nearby }) },
            host,
          );
        },
      });
    },
  });
  // With other nodes, settings or times, it is not the stored run. Steps in a given order have no times to vary.
  const isChanged =
    changes.nodes !== null ||
    changes.durationMicros !== null ||
    changes.config !== null ||
    keys !== undefined;
  const stored = isChanged || 'steps' in scenario ? null : failure;
  if (stored === null || !checked.has(stored.property)) return opened(statedInput);
  const { property, nearby: before } = stored;
  const go = otherGo(stored.go, loaded.go);
  const nearby = opened(
    (seed, quick) => nearbyInput(statedInput(seed, quick), Number(seed)),
    checkingOnly(property, all),
  );
  const versions = { recordedSimulator: stored.simulator, simulator: simulator(), ...(go && { go }) };
  return {
    ...opened(statedInput, before && { nearby: before }),
    stored: { property, ...versions, ...(before && { before }), nearby },
  };
}

/** Returns the part of a recipe that checks one property, and the built-in ones. */
function checkingOnly(id: string, all: readonly PropertyInfo[]): Pick<RunRecipe, 'selected' | 'properties'> {
  return { selected: [id], properties: checkedOf(all, [id]) };
}

/** Returns the ids of the properties to check, or null for all. `requests-delivered` is always included. */
function selectedOf(all: readonly PropertyInfo[], ids: 'all' | readonly string[]): readonly string[] | null {
  if (ids === 'all') return null;
  return [...ids, ...all.flatMap(({ id }) => (id === REQUESTS_DELIVERED && !ids.includes(id) ? [id] : []))];
}

/** Returns the properties with these ids and the built-in ones, or all properties if `ids` is null. */
function checkedOf(all: readonly PropertyInfo[], ids: readonly string[] | null): readonly PropertyInfo[] {
  const always = BUILT_IN.map(({ id }) => id);
  return ids === null ? all : selectProperties(all, [...ids, ...always]);
}

/**
 * Returns a JSON replacer that writes a one-value range as that value. The first release did so, and the
 * digests in its records must still match.
 */
function asFirstReleased(...keys: readonly string[]): (key: string, value: unknown) => unknown {
  return (key, value) =>
    keys.includes(key) && Array.isArray(value) && value[0] === value[1] ? (value[0] as unknown) : value;
}

/**
 * Opens the trace of a system. `opened` says which known bug the system has, and whether its code has
 * changed.
 *
 * @throws {CommandError} of kind `trace` if the header describes no valid run, or `divergence` if it was
 *   edited
 */
export function openSystemTrace(
  trace: Trace,
  loaded: LoadedSystem,
  file: string,
  host: Host,
  opened: Pick<OpenTrace, 'mutant' | 'changed'> = {},
): OpenTrace {
  const { header } = trace;
  const { scenario, codeDigest } = header;
  const form = formOf(loaded, host);
  const chosen = form.inputIn(header);
  if (typeof chosen === 'string') throw new CommandError('trace', chosen, { position: { file, line: 1 } });
  expectUneditedHeader(trace, file);
  const properties = checkedOf(form.propertiesIn(chosen.input), chosen.selected);
  const recipe = {
    scenario,
    ...substituteOf(header),
    ...chosen,
    properties,
    obligations: obligationsIn(trace, properties),
  };
  const stored = failureIn(trace, loaded, recipe, host);
  return {
    prepared: systemRun(loaded, recipe, host),
    codeDigest,
    ...opened,
    ...(stored && { stored }),
    async replay(yieldNow, beforeEvent) {
      const observer = observerOf(loaded, chosen.input, true, recipe);
      const { watches: watch } = observer;
      const spec = (): ReturnType<typeof specOf> => ({ ...specOf(loaded, chosen), watch });
      const outcome = await withUserErrors(loaded, () =>
        replayAgainstTrace(trace, spec, yieldNow, beforeEvent),
      );
      return { ...outcome, ...observer.findings(outcome.result) };
    },
  };
}

/** Returns the obligations of a trace's run. A failure is not fixed by removing or renaming its property. */
function obligationsIn({ header, footer }: Trace, checked: readonly PropertyInfo[]): Obligations {
  const { obligations = { required: [] } } = header;
  const violated = footer.violation?.property;
  if (violated === undefined || checked.some(({ id }) => id === violated)) return obligations;
  return { ...obligations, required: [...new Set([...obligations.required, violated])] };
}

/** Returns the failure that a trace has recorded, or null if it has none, or if no nearby run can show it. */
function failureIn(
  { header, footer }: Trace,
  loaded: LoadedSystem,
  recipe: RunRecipe,
  host: Host,
): StoredFailure | null {
  const { input, properties } = recipe;
  const property = properties.find(({ id }) => id === footer.violation?.property)?.id;
  if (property === undefined || input.order !== undefined) return null;
  const { configuration, codeDigest, nearby: before } = header;
  const go = isSystemConfiguration(configuration) ? otherGo(configuration.go, loaded.go) : undefined;
  const checks = checkingOnly(property, properties);
  return {
    property,
    recordedSimulator: codeDigest,
    simulator: host.codeDigest,
    ...(go && { go }),
    ...(before && { before }),
    nearby: {
      prepare: (seed, quick) =>
        systemRun(loaded, { ...recipe, ...checks, input: nearbyInput(input, Number(seed)) }, host, quick),
    },
  };
}
