import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { isCommand, packageRootOf, pathOf } from '../../programs/api/project.ts';
import type { ProgramCall } from '../../programs/api/project.ts';
import { bundleScript } from '../../programs/api/sandbox.ts';
import type { HasTestServer, Migration } from '../../programs/api/sandbox.ts';
import { posixQuote } from '../../../reports/index.ts';
import type { LoadedSystem } from '../../../runner/backend/loaded-system.ts';
import { readEnvFile } from '../project/env-file.ts';
import type { Variables } from '../project/env-file.ts';

function directoryOf({ options: { cwd }, folder }: ProgramCall): string {
  return cwd === undefined ? packageRootOf(resolve(folder ?? '')) : pathOf(cwd, folder);
}

/** Returns the paths of the env files of a node's program. */
export function envFilesOf(call: ProgramCall): readonly string[] {
  return [call.options.envFile ?? []]
    .flat()
    .flatMap((file) => [resolve(directoryOf(call), file), pathOf(file, call.folder)].find(existsSync) ?? []);
}

/** Returns the environment variables that a node's program has in the simulation. */
export function variablesOf(call: ProgramCall): Variables {
  return Object.assign({}, ...envFilesOf(call).map(readEnvFile), call.options.env) as Variables;
}

/** Returns the command or script that starts a node's program on the real machine. */
export async function realStartOf(call: ProgramCall): Promise<Migration> {
  const { entry, options, folder } = call;
  const args = (options.args ?? []).map(posixQuote);
  const command = (words: readonly string[]): Migration => ({
    kind: 'command',
    command: [...words, ...args].join(' '),
    cwd: directoryOf(call),
    env: {},
  });
  if (isCommand(entry, folder)) return command([entry]);
  const file = pathOf(entry, folder);
  if (/\.[cm]?js$/.test(file)) return command(['node', posixQuote(file)]);
  return {
    kind: 'script',
    file,
    code: `process.argv.push(...${JSON.stringify(options.args ?? [])}); ${await bundleScript(file)}`,
  };
}

/** The programs of a system, of which the first is its service, and its databases that can serve tests, by node name. */
export function partsOf({ system }: LoadedSystem): {
  readonly service: ProgramCall | undefined;
  readonly programs: readonly ProgramCall[];
  readonly databases: ReadonlyMap<string, HasTestServer>;
} {
  const nodes = system.build(system.generate(0), true).system.nodes.map(({ name, process }) => ({
    name,
    process: process as Partial<HasTestServer> & { readonly call?: ProgramCall },
  }));
  const databases = nodes.filter(({ process }) => process.testServer !== undefined);
  const programs = nodes.flatMap(({ process }) => process.call ?? []);
  return {
    service: programs[0],
    programs,
    databases: new Map(databases.map(({ name, process }) => [name, process as HasTestServer])),
  };
}
