import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { compileFunction } from 'node:vm';
import { bundleOf, inFunction } from './bundle.ts';
import { program } from '../current.ts';
import { guardEvents } from '../../node/timers/dated-objects.ts';
import { guardConstructors } from '../../node/globals/generated-code.ts';
import { GLOBALS, globalObject } from '../../node/globals/globals.ts';
import { builtinOf, importFor, requireFor } from '../../node/modules.ts';
import { sync } from '../../node/fs/sync.ts';
import { loadEnvFile } from '../../node/process/process-calls.ts';
import { Loader } from './loader.ts';
import type { LaterModule } from './loader.ts';
import { moduleCompiler } from './module-compiler.ts';
import { modulesIn, ownModules, withPlaces } from './module-places.ts';
import { SourceLocations } from './source-locations.ts';
import { ProjectFiles } from './project-files.ts';
import { guardLocale } from '../../os/locale/locale-functions.ts';

/** What else the code is given. The names with `lockstep` in them are written into it when it is bundled. */
const PARAMETERS = [
  'lockstep_commonjs',
  'lockstep_exports',
  'lockstep_module',
  'lockstep_later',
  'lockstep_free',
  'lockstep_failed',
  'require',
  '__dynamic',
  '__given',
  'process',
  'console',
  'globalThis',
  'global',
];

/** The code of a program, ready to be started any number of times. */
export interface Code {
  readonly digest: string;
  /** Whether it imports `lockstep/assert`. */
  readonly hasAssertions: boolean;
  /** The program's own modules, without packages. Absent: it has none. */
  readonly sources?: readonly string[];
  /** Runs the module. Returns what it exports. */
  readonly start: () => unknown;
  /** What its machine has besides. Absent: nothing. */
  readonly project?: ProjectFiles;
  /** What an upgrade puts in its place, and where that lies on the machine. Absent: it has one version. */
  readonly next?: { readonly code: Code; readonly file: string; readonly isMigration?: true };
}

/** The old code of a program with its next version. */
export function withNext(old: Code, next: NonNullable<Code['next']>): Code {
  return {
    ...old,
    digest: `${old.digest} ${next.code.digest}`,
    hasAssertions: old.hasAssertions || next.code.hasAssertions,
    sources: [...(old.sources ?? []), ...(next.code.sources ?? [])],
    next,
  };
}

/** Whether a debugger can attach to this process. Node may be built without that. */
function isDebugged(): boolean {
  return process.features.inspector && process.getBuiltinModule('node:inspector').url() !== undefined;
}

/** Bundles a program with all that it imports, and compiles it. `written`: its text, if that is none of the file. */
export async function codeOf(file: string, written?: string): Promise<Code> {
  const { transformSync } = await import('esbuild');
  const project = new ProjectFiles(file);
  const placeOf = (each: string): string => project.placeOf(each);
  const { text, declarations } = withPlaces(await bundleOf(file, placeOf, written), file, placeOf);
  const places = new SourceLocations(file, text, placeOf);
  const names = [...PARAMETERS, ...Object.keys(GLOBALS)];
  const free = [...Object.keys(GLOBALS), 'process', 'console'];
  const body = inFunction(text, declarations, free) + (isDebugged() ? places.forDebugger() : '');
  const run = compileFunction(body, names, { filename: places.script });
  guardConstructors();
  guardEvents();
  guardLocale();
  project.modules = () => modulesIn(text, file, placeOf);
  const compile = moduleCompiler(transformSync);
  const others = new Map<string, Promise<Code>>();
  /** What the program starts besides, on its own machine. */
  const codeAt = (place: string, given?: string): Promise<Code> => {
    const found = given ?? String(sync.readFileSync(place));
    // The program may have changed the file.
    const real = [project.moduleAt(place), project.fileAt(place)].find(
      (each) => given === undefined && each !== null && readFileSync(each, 'utf8') === found,
    );
    const name = real ?? `${place}\n${found}`;
    const known =
      others.get(name) ?? (real ? codeOf(real) : codeOf(join(dirname(file), basename(place)), found));
    others.set(name, known);
    return known;
  };
  return {
    digest: createHash('sha256').update(text).digest('hex').slice(0, 16),
    hasAssertions: text.includes('lockstep/assert'),
    sources: ownModules(text),
    project,
    start() {
      let exported: unknown = {};
      const started = program();
      let setters: Readonly<Record<string, (value: unknown) => void>> = {};
      const global = globalObject(started.process, started.console, (name, value) => {
        if (!Object.hasOwn(setters, name)) return;
        setters[name]?.(value);
        Reflect.set(values, name, value);
      });
      const require = requireFor();
      const loader = new Loader(placeOf(file), require, project, compile);
      started.loader = loader;
      Object.assign(started.process, { getBuiltinModule: builtinOf(require) });
      const values = {
        lockstep_commonjs(module: object) {
          const [path = ''] = Object.keys(module);
          return path.startsWith('provided:')
            ? { exports: {} }
            : loader.newModule(placeOf(resolve(dirname(file), path)));
        },
        lockstep_exports(exports: unknown) {
          exported = exports;
        },
        lockstep_module: (place: string) => loader.placeOf(place),
        lockstep_later: (modules: Readonly<Record<string, LaterModule>>) => loader.add(modules),
        lockstep_free(given: typeof setters) {
          setters = given;
        },
        // To Node, that is an error which nothing has caught, and no promise that is rejected.
        lockstep_failed: (error: unknown) => started.fail(error),
        require,
        __dynamic: importFor(require),
        // In the place of what makes a namespace: `import()` has done that.
        __given: (namespace: unknown) => namespace,
        process: started.process,
        console: started.console,
        globalThis: global,
        global,
        ...GLOBALS,
        Math: Reflect.get(global, 'Math') as unknown,
      };
      started.codeAt = codeAt;
      started.scope = values;
      started.places = places;
      for (const path of started.invocation.envFiles ?? []) loadEnvFile(path);
      const whole = Reflect.apply(run, undefined, Object.values(values)) as Promise<void>;
      started.loading = whole;
      void whole.then(() => {
        started.hasLoaded = true;
      });
      return exported;
    },
  };
}
