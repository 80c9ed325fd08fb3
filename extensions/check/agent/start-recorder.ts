import fs from 'node:fs';
import { Server } from 'node:http';
import { syncBuiltinESMExports } from 'node:module';
import type { ListenOptions } from 'node:net';
import os from 'node:os';
import { dirname } from 'node:path';
import vm from 'node:vm';
import { installFrameworkHooks } from './frameworks.ts';
import { connectToHub } from './hub-link.ts';
import type { Channel } from './messages/channel.ts';
import type { RecorderApi, RecorderSettings } from './messages/messages.ts';
import { recordOtherInjectors } from './other-injectors.ts';
import { patch } from './patch.ts';
import { renameAcrossOverlays } from './renames.ts';
import { Requests } from './requests.ts';
import { pathOf } from './source-lines.ts';

const ENV_FILE = /\.env(?:[._-][\w.-]+)?(?<!\.[cm]?[jt]s|\.json)$/;
/** A cache has copies of the sources, under paths that do not last. */
const NO_ORIGIN = /\/(?:node_modules|jest_\w+|tsx-\w+)\/|^\/(?:proc|sys|dev)\//;

/** Installs the parts of the agent that a recording needs. The sandbox redirects the process's connections. */
export function start({ hubPort, envFileList, fileList, observesStart }: RecorderSettings): void {
  const hub = connectToHub<RecorderApi>(hubPort, {});
  renameAcrossOverlays();
  syncBuiltinESMExports();
  if (observesStart) return reportListeners(hub);
  const readVariables = watchVariables();
  const requests = new Requests({
    begin: (line) => hub.call('begin', { ...line, variables: readVariables() }),
    end: (ended) => hub.call('end', ended),
  });
  requests.install();
  const hasInject = installFrameworkHooks(requests);
  const reportLoss = (description: string): void => void hub.call('lost', description);
  recordOtherInjectors({ hubPort, readVariables, hasInject, reportLoss });
  listEnvFiles(envFileList);
  listFilesRead(fileList);
  // Older test runners start a worker for each processor. The sandbox has already changed `availableParallelism`.
  patch(os, 'cpus', (_self, _args, cpus) => (cpus() as unknown[]).slice(0, 1));
  syncBuiltinESMExports();
}

/** Returns a function that reads the variables of the running tests. Jest gives each file a context with a copy of `process`. */
function watchVariables(): () => NodeJS.ProcessEnv {
  const created: WeakRef<vm.Context>[] = [];
  patch(vm, 'createContext', (_self, args, create) => {
    const context = create(...args) as vm.Context;
    created.push(new WeakRef(context));
    return context;
  });
  const variablesOf = (context: vm.Context | undefined): NodeJS.ProcessEnv | undefined =>
    context && (vm.runInContext('globalThis.process?.env', context) as NodeJS.ProcessEnv | undefined);
  return () =>
    created
      .slice(-20)
      .map((each) => variablesOf(each.deref()))
      .findLast(Boolean) ?? process.env;
}

/**
 * Lists the env files that the process loads: with Node's option or function, or with a library such as dotenv. The list
 * is a file, because a process with wrong variables may exit before it could send a message.
 */
function listEnvFiles(list: string): void {
  const { appendFileSync, existsSync } = fs;
  const add = (file: unknown): void => {
    if (existsSync(dirname(list))) appendFileSync(list, `${pathOf(String(file))}\n`);
  };
  const watch = (target: object, name: string, pattern: RegExp): void =>
    patch(target, name, (_self, args, load) => {
      const [result, [file = '.env']] = [load(...args), args];
      if (pattern.test(String(file))) add(file);
      return result;
    });
  for (const [, file] of process.execArgv.join('\n').matchAll(/^--env-file(?:-if-exists)?[=\n](.+)/gm))
    add(file);
  if ('loadEnvFile' in process) watch(process, 'loadEnvFile', /./);
  watch(fs, 'readFileSync', ENV_FILE);
}

/** Lists the files that the process reads whole, since a credential of a request may come from any of them. */
function listFilesRead(list: string): void {
  const { appendFileSync, existsSync } = fs;
  const seen = new Set<string>();
  const readers = [
    [fs, 'readFileSync'],
    [fs, 'readFile'],
    [fs.promises, 'readFile'],
  ] as const;
  for (const [target, name] of readers)
    patch(target, name, (_self, args, read) => {
      const [file] = args;
      const path = typeof file === 'string' || file instanceof URL ? pathOf(String(file)) : null;
      if (path !== null && !NO_ORIGIN.test(path) && seen.size < seen.add(path).size && existsSync(list))
        appendFileSync(list, `${path}\n`);
      return read(...args);
    });
}

function reportListeners(hub: Channel<RecorderApi>): void {
  const env = { ...process.env } as Record<string, string>;
  patch<Server>(Server.prototype, 'listen', (server, args, listen) => {
    const port = Number((Object(args[0]) as ListenOptions).port ?? args[0]);
    if (!Number.isInteger(port)) return listen(...args);
    server.once('listening', () => {
      const { argv, execArgv } = process;
      void hub.call('listening', { port, cwd: process.cwd(), argv: argv.slice(1), execArgv, env });
    });
    // The user's own instance of the service may have the port, so a free one on loopback is taken instead.
    return listen(0, '127.0.0.1', ...args.filter((each) => typeof each === 'function'));
  });
}
