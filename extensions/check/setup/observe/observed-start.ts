import { isAbsolute, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { relativePath } from '../../../../reports/paths.ts';
import { NODE_OPTIONS_WITH_VALUE, isTypeScriptLoader, parseOptions } from '../../../programs/api/project.ts';
import { posixQuote } from '../../../../reports/index.ts';
import type { Variables } from '../../project/env-file.ts';
import { isToolVariable } from '../../project/tool-variables.ts';
import type { Listener } from '../../agent/messages/messages.ts';

/** How a service was seen to start. */
export interface ObservedStart {
  /** A `node` command for the project's folder. */
  readonly command: string;
  /** The absolute path of the entry file, which may lack its extension. */
  readonly entry: string;
  /** The variables that scripts and wrappers have added on the way. */
  readonly added: Variables;
  readonly port: number;
}

const KEPT_OPTIONS = ['-r', '--require', '--import', '--env-file', '--env-file-if-exists'];

/** Describes the process that listens. `given` holds the variables with which its command was started. */
export function observedStartOf(listener: Listener, directory: string, given: Variables): ObservedStart {
  const { cwd, argv, execArgv, env, port } = listener;
  const [file = '', ...args] = argv;
  const entry = resolve(cwd, file);
  const inherited = (env['NODE_OPTIONS'] ?? '').split(' ').filter((word) => word !== '');
  const options = [inherited, execArgv]
    .flatMap((words) => parseOptions(words, NODE_OPTIONS_WITH_VALUE).options)
    .filter(({ name }) => KEPT_OPTIONS.includes(name))
    .flatMap(({ name, value }) => {
      const path = value.startsWith('file:') ? fileURLToPath(value) : value.replace(/^"|"$/g, '');
      if (!isAbsolute(path)) return [name, path];
      // A tool passes its own hooks by their absolute paths. Only a TypeScript loader changes what `node` accepts.
      const local = relativePath(cwd, path);
      if (isTypeScriptLoader(path)) return [name, `./${local}`];
      return local.startsWith('..') || local.includes('node_modules') ? [] : [name, `./${local}`];
    });
  const node = ['node', ...options, relativePath(cwd, entry) || '.', ...args].map(posixQuote).join(' ');
  const folder = relativePath(directory, cwd);
  const added = Object.entries(env).filter(([name, value]) => given[name] !== value && !isToolVariable(name));
  return {
    command: folder === '' ? node : `cd ${posixQuote(folder)} && ${node}`,
    entry,
    added: Object.fromEntries(added),
    port,
  };
}
