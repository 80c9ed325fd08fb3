import { createHash } from 'node:crypto';
import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, parse, resolve } from 'node:path';
import { compileFunction } from 'node:vm';
import type { BuildFailure } from 'esbuild';
import { relativePath } from '../../reports/paths.ts';
import { needsSourceMaps } from '../../platform/debugger.ts';
import { isProgram } from '../../platform/programs/loadable-process.ts';
import * as lockstep from '../../exports/index.ts';
import * as raft from '../../exports/raft.ts';
import { ProgramError } from '../../platform/programs/program-error.ts';
import type { FolderOf } from '../../platform/programs/loadable-process.ts';
import { SpecError, isDefinedSystem } from '../../sim/index.ts';
import { CommandError, messageOf, reasonOf } from '../host/command-error.ts';
import type { FilePosition } from '../host/command-error.ts';
import { DEFAULT_SYSTEM } from '../built-in/default-system.ts';
import { expectMutants } from '../backend/expect-mutants.ts';
import { PROBES } from '../coverage/probes.ts';
import type { Probes } from '../coverage/probes.ts';
import { instrumentModule, probesOf } from '../coverage/measured-module.ts';
import { Release } from '../upgrade/release.ts';
import type { UpgradeFrom } from '../upgrade/release.ts';
import { describeUpgradedNodes } from '../upgrade/upgraded-nodes.ts';
import { bugsOf } from './own-files.ts';
import { ModuleSourceMap } from './module-source-map.ts';
import { MODULE_META, metaOf, moduleMeta } from './module-meta.ts';
import { InputRecorder } from './input-recorder.ts';
import { stackInFiles } from '../host/stack-locations.ts';
import { SHIPPED } from '../files/system-path.ts';
import type { LoadedSystem } from '../backend/loaded-system.ts';
import { loadPrograms } from './load-programs.ts';
import { PROGRAM_SUPPORT } from '../../exports/program-support.ts';
import { knownSecrets } from '../../platform/secrets/secrets.ts';

/**
 * The modules that a user's system gets when it imports Lockstep. They are the running code itself, so that
 * no class or constant exists twice.
 */
const PROVIDED: ReadonlyMap<string, unknown> = new Map<string, unknown>([
  ['lockstep', lockstep],
  ['lockstep/raft', raft],
  DEFAULT_SYSTEM.entryPoint,
]);

/**
 * Loads the system that a TypeScript or JavaScript module exports by default. The module is bundled in
 * memory, and its packages are resolved from its own folder.
 *
 * @param mutant the id of a known bug to patch in
 * @param from the release that the programs start with
 * @param prepare loads the system's programs
 * @param coverage whether the code of the nodes gets probes
 * @throws {CommandError} of kind `system`, with the position in the user's code
 */
export async function loadSystem(
  path: string,
  directory: string,
  mutant: string | null = null,
  from?: UpgradeFrom,
  prepare: typeof loadPrograms = loadPrograms,
  coverage = false,
): Promise<LoadedSystem> {
  if (path.startsWith(SHIPPED)) return shippedSystem(path);
  const file = resolve(directory, path);
  if (!existsSync(file)) throw systemError(`there is no such file (looked for ${file})`, { file: path });
  if (statSync(file).isDirectory())
    throw systemError('it is a folder: name the file of the module', { file: path });
  for (const folder of [directory, dirname(file)]) knownSecrets().addFolder(folder);
  const changed = mutant === null ? new Map<string, string>() : await patchedFiles(path, directory, mutant);
  const plain = await bundledModule(file, path, changed);
  const measured = coverage ? await instrumentModule(path, directory, changed) : undefined;
  const { code, map } = measured === undefined ? plain : await bundledModule(file, path, measured.sources);
  const places = new ModuleSourceMap({ file, path, map });
  const inputs = new InputRecorder(directory, (at) => places.isOwnCode(at));
  const load = (): ModuleExports =>
    evaluateModule(code, { file, path, places, inputs, probes: measured?.probes });
  const { system, flow } = load();
  inputs.finishLoading();
  // The module may have loaded an env file.
  knownSecrets().readEnvironment();
  const release = from === undefined ? undefined : await Release.of(from, dirname(file));
  const folderOf: FolderOf = (error) => {
    const [place] = places.stackOf(error);
    return place === undefined ? undefined : dirname(resolve(directory, place.position.file));
  };
  const refuse = (error: unknown): never => {
    // Profiling the programs builds the system's first run.
    if (error instanceof SpecError) throw systemError(error.message, { file: path });
    if (!(error instanceof ProgramError)) throw error;
    const { message, position } = error;
    if (position === null) throw systemError(message, { file: path });
    throw systemError(message, { ...position, file: relativePath(directory, position.file) });
  };
  const patched = new Map([...changed].map(([source, text]) => [realpathSync(source), text]));
  const programs = await prepare(system, folderOf, release, patched).catch(refuse);
  const probes =
    measured && (await probesOf(system, measured.probes, PROGRAM_SUPPORT, directory).catch(refuse));
  const versions = (system.programs ?? []).filter(isProgram).flatMap((each) => each.goVersion?.() ?? []);
  return {
    path,
    name: parse(file).name,
    // Traces and campaign records hold the digest, so it must not depend on the probes.
    digest: createHash('sha256').update(plain.code).update(programs).digest('hex').slice(0, 16),
    ...(versions.length > 0 && { go: [...new Set(versions)].sort().join('+') }),
    system,
    programSupport: PROGRAM_SUPPORT,
    ...(release && { upgrade: { commit: release.commit.id, note: describeUpgradedNodes(system, release) } }),
    ...(flow !== undefined && { flow }),
    ...(probes && { probes }),
    reload: () => load().system,
    inputs: () => inputs.all,
    currentInputs: (names) => inputs.current(names),
    stackOf(error) {
      const own = places.stackOf(error);
      // The stacks of programs name their source files directly.
      return own.length > 0 || system.programs === undefined ? own : stackInFiles(error);
    },
  };
}

/**
 * Returns a built-in system for searches, such as `lockstep:raft`. Its known bugs are bundled into this
 * program.
 */
function shippedSystem(path: string): LoadedSystem {
  const { searched, loaded } = DEFAULT_SYSTEM;
  const name = path.slice(SHIPPED.length);
  const system = searched.get(name)?.();
  if (system !== undefined) return { ...loaded, path, name, system };
  const names = [...searched.keys()].map((each) => `${SHIPPED}${each}`);
  throw systemError(`no such built-in system; available: ${names.join(', ')}`, { file: path });
}

/**
 * Returns the patched content of the files that a known bug changes. The system is loaded first, because only
 * it knows where its bugs are.
 */
async function patchedFiles(
  path: string,
  directory: string,
  mutant: string,
): Promise<ReadonlyMap<string, string>> {
  const withoutPrograms = await loadSystem(path, directory, null, undefined, () => Promise.resolve(''));
  const bugs = bugsOf(withoutPrograms, directory);
  const [bug] = expectMutants([mutant], '--mutant', [...bugs.values()]);
  const changed = new Map<string, string>();
  for (const { file, find, replace } of bug?.patches ?? []) {
    const source = resolve(directory, dirname(path), file);
    const refusal = (why: string): CommandError =>
      systemError(`the bug ${mutant} does not apply to ${file}: ${why}`, { file: path });
    if (/\.(?:go|sql)$/.test(file)) throw refusal('only JavaScript and TypeScript modules can be patched');
    let text = changed.get(source);
    try {
      text ??= readFileSync(source, 'utf8');
    } catch (error) {
      throw refusal(reasonOf(error));
    }
    const parts = text.split(find);
    if (parts.length !== 2) throw refusal(`${parts.length - 1} matches of ${find}`);
    changed.set(source, parts.join(replace));
  }
  return changed;
}

async function bundledModule(
  file: string,
  path: string,
  changed: ReadonlyMap<string, string>,
): Promise<{ code: string; map: string }> {
  const { build } = await import('esbuild');
  // Positions and names must not depend on where the command was started.
  const absWorkingDir = dirname(file);
  try {
    const { outputFiles } = await build({
      absWorkingDir,
      entryPoints: [basename(file)],
      outfile: `${basename(file)}.out.js`,
      write: false,
      bundle: true,
      platform: 'node',
      format: 'cjs',
      target: 'node26',
      sourcemap: 'external',
      sourcesContent: false,
      legalComments: 'none',
      external: ['lockstep', 'lockstep/*'],
      plugins: [moduleMeta(absWorkingDir, changed)],
      logLevel: 'silent',
    });
    const textOf = (ending: string): string =>
      outputFiles.find((each) => each.path.endsWith(ending))?.text ?? '';
    return { code: textOf('.js'), map: textOf('.map') };
  } catch (error) {
    const [first] = (error as Partial<BuildFailure>).errors ?? [];
    if (first === undefined) throw error;
    const { location } = first;
    const position =
      location === null
        ? { file: path }
        : {
            file: placeShown(absWorkingDir, location.file, file, path),
            line: location.line,
            column: location.column + 1,
          };
    if (!first.text.startsWith('Top-level await')) throw systemError(first.text, position);
    const message = 'a system must load synchronously: it cannot use top-level await';
    throw systemError(message, position).withNote(programHint(file));
  }
}

function placeShown(directory: string, found: string, file: string, path: string): string {
  const absolute = resolve(directory, found);
  return absolute === file ? path : absolute;
}

/** The paths and helpers with which a bundled module is evaluated. */
interface ModuleContext {
  readonly file: string;
  readonly path: string;
  readonly places: ModuleSourceMap;
  readonly inputs: InputRecorder;
  readonly probes: Probes | undefined;
}

type ModuleExports = Pick<LoadedSystem, 'system' | 'flow'>;

function evaluateModule(code: string, { file, path, places, inputs, probes }: ModuleContext): ModuleExports {
  const own = createRequire(file);
  const module: { exports: { readonly default?: unknown; readonly flow?: unknown } } = { exports: {} };
  const provide = (name: string): unknown => {
    const provided = PROVIDED.get(name);
    if (provided !== undefined) return provided;
    if (name.startsWith('lockstep/'))
      throw new Error(`a system can import ${[...PROVIDED.keys()].join(', ')}, and not ${name}`);
    return inputs.moduleFor(name, own(name));
  };
  try {
    // Evaluate in strict mode like an ES module, so that a write to a frozen object throws.
    const names = ['require', 'module', 'exports', 'process', MODULE_META, PROBES];
    const map = needsSourceMaps() ? places.debugComment() : '';
    // Turn a shebang line into a comment.
    const evaluate = compileFunction(`'use strict';${code.replace(/^#!/, '//')}${map}`, names, {
      filename: places.script,
    });
    const meta = metaOf(dirname(file));
    Reflect.apply(evaluate, undefined, [provide, module, module.exports, inputs.process, meta, probes]);
  } catch (error) {
    const position = places.stackOf(error)[0]?.position ?? { file: path };
    const text = messageOf(error);
    // `defineSystem` describes an invalid definition itself.
    throw systemError(
      text.startsWith('defineSystem: ') ? text : `it throws an error when it is loaded: ${text}`,
      position,
      error,
    );
  }
  const { default: system, flow } = module.exports;
  if (isDefinedSystem(system))
    return { system, ...(typeof flow === 'function' && { flow: flow as NonNullable<LoadedSystem['flow']> }) };
  const found = system === undefined ? 'it has no default export' : 'its default export is not a system';
  const message = `${found}: write export default defineSystem({ nodes, properties })`;
  throw systemError(message, { file: path }).withNote(programHint(file));
}

/** Returns the hint for a file that is an ordinary program rather than a system. */
function programHint(file: string): string {
  return `An ordinary program is tested as a node of a system in another file: nodes: { app: program('./${basename(file)}') }`;
}

function systemError(message: string, position: FilePosition, cause?: unknown): CommandError {
  return new CommandError('system', message, { position, cause });
}
