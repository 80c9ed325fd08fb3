import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { objectiveProperties } from '../sim/index.ts';
import type { CommonScenario, Trace } from '../sim/index.ts';
import { expectBundledWith } from './backend/expect-mutants.ts';
import type { LoadedSystem } from './backend/loaded-system.ts';
import { readMutants } from './backend/mutant-catalogue.ts';
import type { OpenTrace, SimulationBackend } from './backend/simulation-backend.ts';
import { CommandError } from './host/command-error.ts';
import type { Host } from './host/host.ts';
import { PACKAGE_ROOT } from './host/package-root.ts';
import { runSliced } from './host/slices.ts';
import { isRecordedConfiguration, openRecordedTrace } from './replay/recorded-trace.ts';
import { expectUneditedHeader } from './run/replayed-run.ts';
import { traceInSlices } from './replay/trace-file.ts';
import { isTestConfiguration, testOnlyError } from './replay/trace-of-test.ts';
import { defaultScenario } from './system/default-scenario.ts';
import { isScenarioPath } from './files/inputs.ts';
import { DEFAULT_SYSTEM } from './built-in/default-system.ts';
import { isSystemConfiguration } from './system/plain-form.ts';
import type { SystemConfiguration } from './system/plain-form.ts';
import { checkedConfiguration, configuredScenario } from './files/configuration-loader.ts';
import { loadScenario, readInputText } from './files/scenario-loader.ts';
import { releaseNamedIn } from './system/system-scenario.ts';
import { backendFor, openSystem } from './system/system-backend.ts';
import { openSystemTrace } from './system/system-trace.ts';
import { expectSecretsOfHeader } from './replay/masked-trace.ts';

/** Creates the backend that runs both the built-in system and users' systems. */
export function createBackend(host: Host, loaded = DEFAULT_SYSTEM.loaded): SimulationBackend {
  const { form, catalogue, properties } = DEFAULT_SYSTEM;
  const { knownBugs } = loaded.system;
  const backend: SimulationBackend = {
    async backendFor(nameOrPath, mutant, upgradeFrom, coverage) {
      const own = await backendFor(nameOrPath, mutant, backend, host, upgradeFrom, coverage);
      if (own !== null) return own;
      const ref = upgradeFrom ?? releaseOfScenario(nameOrPath, host);
      if (ref === undefined) return backend;
      expectBundledWith(mutant, host, backend);
      return createBackend(host, await withEarlierCluster(ref, host));
    },
    scenarios: () => catalogue.list(),
    // Include the service-level objectives that scenarios can declare.
    properties: () => [...properties, ...objectiveProperties()],
    mutants: () =>
      knownBugs === undefined
        ? []
        : readMutants(fileURLToPath(new URL(knownBugs.folder, PACKAGE_ROOT)), knownBugs.families),
    open(nameOrPath, changes) {
      const isDefault = nameOrPath === catalogue.standard;
      const mutant =
        host.mutant === null ? undefined : backend.mutants().find(({ id }) => id === host.mutant);
      const { scenario, notes, ...named } = isDefault
        ? defaultScenario(changes, mutant, fileURLToPath(PACKAGE_ROOT))
        : { scenario: loadScenario(nameOrPath, form, catalogue, host.directory), notes: [] };
      const { config } = changes;
      const configured = configuredScenario(upgraded(scenario, loaded), config ?? [], form, host);
      const source = isDefault ? 'default' : isScenarioPath(nameOrPath) ? 'user' : 'built-in';
      const opened = openSystem({ loaded, source, ...configured, ...named }, changes, host);
      return { ...opened, notes: [...notes, ...(opened.notes ?? [])] };
    },
    checkConfiguration: (...paths) => checkedConfiguration(paths, form, host),
    async openTrace(path, yieldNow, mutant = null) {
      const trace = await runSliced(traceInSlices(path, host.directory), yieldNow);
      const { configuration } = trace.header;
      if (isTestConfiguration(configuration)) throw testOnlyError(configuration, path);
      if (isRecordedConfiguration(configuration)) return openRecordedTrace(trace, configuration, path);
      const { isScriptConfiguration, openScriptTrace } = await import('./replay/script-trace.ts');
      if (isScriptConfiguration(configuration)) return openScriptTrace(trace, configuration, path);
      if (isSystemConfiguration(configuration))
        return openTraceOfModule(trace, configuration, path, mutant, host);
      const ref = DEFAULT_SYSTEM.releaseOf(trace.header);
      return openSystemTrace(
        trace,
        ref === undefined ? loaded : await withEarlierCluster(ref, host),
        path,
        host,
      );
    },
  };
  return backend;
}

async function withEarlierCluster(ref: string, host: Host): Promise<LoadedSystem> {
  const { loadEarlierCluster } = await import('./built-in/earlier-cluster.ts');
  return loadEarlierCluster({ ref, host });
}

/** Returns the commit that a scenario file names, if it names one. */
function releaseOfScenario(nameOrPath: string, { directory }: Host): string | undefined {
  if (!isScenarioPath(nameOrPath)) return undefined;
  return releaseNamedIn(readInputText('scenario', nameOrPath, resolve(directory, nameOrPath)));
}

/** Returns a scenario that starts with the system's earlier controllers, if it has any. */
function upgraded(scenario: CommonScenario, { upgrade }: LoadedSystem): CommonScenario {
  if (upgrade === undefined) return scenario;
  const result = DEFAULT_SYSTEM.upgraded(scenario, upgrade.commit);
  if (typeof result === 'string') throw new CommandError('usage', result);
  return result;
}

/** Opens the trace of a user's system, loading the current version of its module from the recorded path. */
async function openTraceOfModule(
  trace: Trace,
  { module, moduleDigest, upgradeFrom }: SystemConfiguration,
  file: string,
  mutant: string | null,
  host: Host,
): Promise<OpenTrace> {
  expectUneditedHeader(trace, file);
  const from = upgradeFrom === undefined ? undefined : { ref: upgradeFrom, host };
  const { loadSystem } = await import('./system/load-system.ts');
  const loaded = await loadSystem(module, host.directory, mutant, from).catch((error: unknown) => {
    // A module that reads a missing secret itself may fail in any way.
    expectSecretsOfHeader(trace, file);
    const note = `${file} is the trace of a run of ${module}, relative to the directory where it was recorded.`;
    throw error instanceof CommandError ? error.withNote(note) : error;
  });
  return openSystemTrace(trace, loaded, file, host, {
    ...(mutant !== null && loaded.isShipped !== true && { mutant }),
    ...(loaded.digest !== moduleDigest && { changed: module }),
  });
}
