import { globalObject } from '../../node/globals/globals.ts';
import { createGetBuiltinModule, createBuiltinRequire } from '../../node/modules.ts';
import { loadVariables, parseAsNode } from '../../node/process/process-calls.ts';
import { parseEnvFile } from '../../../../platform/secrets/env-files.ts';
import { refuseEnvProxy } from '../../node/api/refused-options.ts';
import { program } from '../current.ts';
import { isolate } from '../isolation/builtin-changes.ts';
import { guardLocks } from '../isolation/builtin-locks.ts';
import { Loader } from './loader.ts';
import type { Entry } from './program-loader.ts';
import type { ProjectModules } from './project-modules.ts';
import type { SourceLocations } from './source-locations.ts';
import { isTypeScriptLoader } from './typescript-hooks.ts';
import { programConsole } from '../../node/process/console.ts';
import { guardRealApi, withApiGuards } from '../../node/api/guard-api.ts';
import { clearOpenSslErrors } from '../../node/crypto/crypto.ts';
import { capturePrimordials } from '../../node/internal/node-source.ts';

/** A module that runs before the entry, as with `node --require` or `node --import`. */
export interface Preload {
  readonly kind: 'require' | 'import';
  readonly specifier: string;
}

/** The state shared by all starts of a program, including its child processes and threads. */
export interface LoadedProject {
  readonly modules: ProjectModules;
  readonly sourceLocations: SourceLocations;
}

/**
 * Sets up the current program's globals and module loader, and runs its entry module. Returns that module's
 * exports, which may be incomplete if it is suspended at a top-level `await`.
 */
export function startProgram(
  { modules, sourceLocations }: LoadedProject,
  entry: Entry,
  preloads: readonly Preload[] = [],
): unknown {
  const started = program();
  guardRealApi();
  capturePrimordials();
  guardLocks();
  clearOpenSslErrors();
  isolate(started);
  const require = createBuiltinRequire();
  started.requireBuiltin = require;
  const loader = new Loader(started, modules, require);
  started.global = globalObject(started.process, programConsole.get(started), (name) =>
    loader.globalChanged(name),
  );
  if (modules.mode.exposesGc) Object.assign(started.global, { gc() {} });
  started.loader = loader;
  started.sourceLocations = sourceLocations;
  started.runChildEntry = (childEntry) => void startProgram({ modules, sourceLocations }, childEntry);
  Object.assign(started.process, { getBuiltinModule: createGetBuiltinModule(require) });
  withApiGuards('process', started.process);
  for (const path of started.invocation.envFiles ?? [])
    loadVariables(path, modules.mode.envFiles?.includes(path) === true ? parseAsNode : parseEnvFile);
  // A child process or a thread shares the modules of its parent, but may have a loader of its own.
  const { execArgv, env } = started.process;
  if (
    [...execArgv, env['NODE_OPTIONS'] ?? '']
      .join(' ')
      .split(/[\s="']/)
      .some(isTypeScriptLoader)
  )
    loader.registerLoader();
  refuseEnvProxy(env);
  const importer = started.files.absolutePath('[preload]');
  // Await only if a module does, so that otherwise all top-level code runs before the first tick.
  const run = async (): Promise<void> => {
    try {
      for (const { kind, specifier } of preloads)
        if (kind === 'require') loader.requireAt(importer)(specifier);
      for (const { kind, specifier } of preloads) {
        const pending = kind === 'import' ? loader.import(specifier, importer).pending : null;
        if (pending !== null) await pending;
      }
      const { exports, pending } = loader.start(entry);
      started.exports = exports;
      if (pending !== null) await pending;
    } catch (error) {
      // Node treats an error in the entry module as an uncaught exception, not as an unhandled rejection.
      started.fail(error);
    }
  };
  started.loading = run();
  void started.loading.then(() => {
    started.hasLoaded = true;
  });
  return started.exports;
}
