import { basename } from 'node:path';
import { programsRestart } from '../properties/programs-restart.ts';
import { expectKnown } from '../../../sim/primitives/values/expect-known.ts';
import type { FolderOf, ProgramProcess } from '../../../platform/programs/loadable-process.ts';
import type { Code } from '../runtime/modules/code.ts';
import { pathOf } from '../runtime/program-options.ts';
import type { ProgramOptions } from '../runtime/program-options.ts';
import { createProgramProcess } from '../runtime/program-process.ts';
import { folderInStack } from '../runtime/program.ts';
import { restartOptionsOf } from '../runtime/restart.ts';
import { buildGoPackage } from './compile/build.ts';
import { hasAssertions } from './process/assertions.ts';
import { exportsOf, printedStates } from './process/printed-states.ts';
import { processesOf } from './process/processes.ts';
import { ReachedCode } from './process/reached-code.ts';

/** Options of {@link goProgram}. */
export interface GoProgramOptions extends Pick<
  ProgramOptions,
  'args' | 'env' | 'files' | 'restartAfter' | 'restart' | 'tolerate'
> {
  /**
   * Maps what the program has reported to the JSON that properties read with `world.state(name)`. Each line of
   * standard output that is a JSON object is merged into `reported`, which is empty at each start. Default: the
   * state is `{}`.
   */
  readonly state?: (reported: never) => unknown;
  /** The import paths that `--coverage` measures beside the program's own module, each with the packages below it. */
  readonly coverage?: readonly string[];
}

/**
 * A node that runs an unchanged Go program on a simulated machine. `folder` holds its package `main`, and is relative
 * to the calling module. Lockstep builds it for WebAssembly, which needs Go 1.27. This function is experimental.
 *
 * ```ts
 * nodes: { server: goProgram('./cmd/server', { args: ['-port', '8080'] }), ann: httpClient() },
 * ```
 */
export function goProgram(folder: string, options: GoProgramOptions = {}): ProgramProcess {
  if (typeof folder !== 'string' || folder === '')
    throw new TypeError("goProgram: name the folder of a package main: goProgram('./cmd/server')");
  expectKnown('goProgram', options, [
    'args',
    'env',
    'files',
    'state',
    'coverage',
    'restartAfter',
    'restart',
    'tolerate',
  ]);
  const { args = [], env = {}, files = {}, coverage = [], state } = options;
  if (!Array.isArray(args) || args.some((each) => typeof each !== 'string'))
    throw new TypeError("goProgram: args must be a list of strings, such as ['-port', '8080']");
  if (!Array.isArray(coverage) || coverage.some((each) => typeof each !== 'string'))
    throw new TypeError(
      "goProgram: coverage must be a list of import paths, such as ['github.com/hashicorp/raft']",
    );
  if (state !== undefined && typeof state !== 'function')
    throw new TypeError('goProgram: state must be a function, such as (reported) => reported');
  const restartOptions = restartOptionsOf('goProgram', options);

  const calledHere = new Error('called here');
  let code: GoCode | undefined;
  const load = async (folderOf: FolderOf = folderInStack): Promise<Code> =>
    (code = await codeOf(pathOf(folder, folderOf(calledHere)), coverage));
  const process = createProgramProcess(
    load,
    { file: `/${basename(folder)}`, args, env, files, ...restartOptions },
    state === undefined ? null : ({ exports }) => state(exports as never),
  );
  return {
    ...process,
    ...printedStates(process, state),
    goVersion: () => code?.goVersion,
    hasRealTls: true,
    takesPaths: true,
    hasUserState: state !== undefined,
    instanceOf: folder,
    properties: () => [...(process.properties?.() ?? []), programsRestart],
  };
}

interface GoCode extends Code {
  readonly goVersion: string;
}

/** The packages that this thread has built, by folder and `coverage`. All nodes and runs of a package share its compiled code. */
const built = new Map<string, GoCode>();

/** The latest build. Builds run in turn, because concurrent ones would each compile the packages that they share. */
let latest: Promise<unknown> = Promise.resolve();

function codeOf(folder: string, covered: readonly string[]): Promise<GoCode> {
  const key = JSON.stringify([folder, covered]);
  const code = latest.then(async () => {
    const known = built.get(key) ?? (await buildCode(folder, covered));
    built.set(key, known);
    return known;
  });
  latest = code.catch(() => undefined);
  return code;
}

async function buildCode(folder: string, covered: readonly string[]): Promise<GoCode> {
  const build = await buildGoPackage(folder, process.env, covered);
  const createProcess = processesOf(build);
  let reached: ReachedCode | undefined;
  const start = (): unknown => {
    const process = createProcess({ reached });
    const exports = exportsOf(process.output);
    process.start();
    return exports;
  };
  return {
    digest: build.digest,
    goVersion: build.version,
    file: `/${basename(folder)}`,
    hasAssertions: hasAssertions(build),
    start,
    measure(meter) {
      if (build.probed instanceof Error) throw build.probed;
      reached = new ReachedCode(meter, build.probed);
    },
  };
}
