import { machinePathOf } from '../../os/linux/file-urls.ts';
import { expectFunction } from '../internal/argument-errors.ts';
import { nodeModule } from '../internal/node-source.ts';
import type { Require } from '../internal/node-source.ts';
import { Dirent } from './stats.ts';
import type { Stats } from './stats.ts';

/** Node's class behind all forms of `glob`. */
type Glob = new (
  pattern: unknown,
  options: unknown,
) => { globSync(): unknown[]; glob(): AsyncIterable<unknown> };

const INTERNALS = {
  'internal/fs/utils': {
    DirentFromStats: function (name: string, { mode }: Stats, parentPath: string): Dirent {
      return new Dirent(name, parentPath, { kind: 'file', mode });
    },
  },
  'internal/url': {
    toPathIfFileURL: (path: unknown) => (path instanceof URL ? machinePathOf(path) : path),
  },
};

/** Creates the three forms of `glob` for a program. They run Node's own search on the simulated disk. */
export function globFunctions(require: Require): Readonly<Record<'glob' | 'globSync' | 'iterate', unknown>> {
  let loaded: { readonly Glob: Glob } | undefined;
  const search = (pattern: unknown, options: unknown): InstanceType<Glob> => {
    loaded ??= nodeModule('internal/fs/glob', require, { modules: INTERNALS }) as { Glob: Glob };
    return new loaded.Glob(pattern, options);
  };
  return {
    glob(pattern: unknown, ...given: unknown[]): void {
      const [options, done] = typeof given[0] === 'function' ? [undefined, given[0]] : given;
      expectFunction('cb', done);
      void collect(search(pattern, options).glob()).then((found) => done(null, found), done);
    },
    globSync: (pattern: unknown, options: unknown) => search(pattern, options).globSync(),
    async *iterate(pattern: unknown, options: unknown): AsyncGenerator {
      yield* search(pattern, options).glob();
    },
  };
}

async function collect(matches: AsyncIterable<unknown>): Promise<unknown[]> {
  const all = [];
  for await (const match of matches) all.push(match);
  return all;
}
