import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { posixQuote } from '../../../../reports/index.ts';
import { bundleAgent } from '../../agent/bundle-agent.ts';
import type { AgentSettings } from '../../agent/messages/messages.ts';
import { OTHER_RUNTIMES, POSTGRES_PROGRAMS, URL_PROGRAMS } from '../../agent/launch/native-programs.ts';
import { FRESH_TASKS } from '../../record/fresh-tasks.ts';

/** Runs its arguments as a child process, so that the agent redirects that program. */
const RUN_PROGRAM = `const [file, ...args] = process.argv.slice(1);
process.exitCode = require('node:child_process').spawnSync(file, args, { stdio: 'inherit' }).status ?? 1;`;

type Environment = Readonly<Record<string, string | undefined>>;

/** Returns where the agents in a folder keep the files of experiments. */
export const layerFolderIn = (folder: string): string => join(folder, 'layers');

/** Writes the agent and its shims into a private folder. Returns its settings, and the environment that loads it. */
export async function writeAgentFiles(
  folder: string,
  hub: Pick<AgentSettings, 'hubPort' | 'mailPort' | 'token' | 'isDisposable' | 'hasView' | 'allowed'>,
  { environment, directory }: { readonly environment: Environment; readonly directory: string },
): Promise<{ readonly settings: AgentSettings; readonly environment: Environment }> {
  const settings: AgentSettings = {
    ...hub,
    agentFile: join(folder, 'agent.cjs'),
    shimFolder: join(folder, 'bin'),
    layerFolder: layerFolderIn(folder),
    serverFolder: join(folder, 'servers'),
    connectionFile: join(folder, 'connections.jsonl'),
    refusalFile: join(folder, 'refusal.txt'),
  };
  mkdirSync(settings.serverFolder);
  writeFileSync(settings.connectionFile, '');
  writeFileSync(settings.agentFile, await bundleAgent('start-agent', settings));
  const preload = `--require ${JSON.stringify(settings.agentFile)}`;
  const path = [join(directory, 'node_modules', '.bin'), ...(environment['PATH']?.split(delimiter) ?? [])];
  writeShims(settings.shimFolder, preload, path);
  return {
    settings,
    environment: {
      ...environment,
      PATH: [settings.shimFolder, ...path].join(delimiter),
      NODE_OPTIONS: `${preload} ${environment['NODE_OPTIONS'] ?? ''}`.trim(),
      npm_config_update_notifier: 'false',
      ...FRESH_TASKS,
    },
  };
}

/**
 * A shell script runs without an agent. It may replace `NODE_OPTIONS`, or start a native client of a database, and either
 * would reach the original. So these programs are found on `PATH` as shims first.
 */
function writeShims(folder: string, preload: string, path: readonly string[]): void {
  mkdirSync(folder);
  const write = (name: string, run: string): void => {
    const lines = [
      '#!/bin/sh',
      `preload=${posixQuote(preload)}`,
      'case "$NODE_OPTIONS" in *"$preload"*) ;; *) export NODE_OPTIONS="$preload $NODE_OPTIONS" ;; esac',
      'IFS=:',
      'for folder in $PATH; do',
      `  program="$folder/${name}"`,
      `  if [ "$folder" != ${posixQuote(folder)} ] && [ -f "$program" ] && [ -x "$program" ]; then exec ${run}; fi`,
      'done',
      `echo "${name}: not found" >&2`,
      'exit 127',
    ];
    writeFileSync(join(folder, name), `${lines.join('\n')}\n`, { mode: 0o700 });
  };
  write('node', '"$program" "$@"');
  // A program of the project's own packages runs in Node, and has its agent.
  const [packages = '', ...system] = path;
  for (const name of [...POSTGRES_PROGRAMS, ...URL_PROGRAMS, ...OTHER_RUNTIMES, 'pg_ctl'])
    if (!existsSync(join(packages, name)) && system.some((each) => existsSync(join(each, name))))
      write(name, `${posixQuote(process.execPath)} -e ${posixQuote(RUN_PROGRAM)} -- "$program" "$@"`);
}
