import { transform } from 'esbuild';
import { withBug } from '../../../scenarios/mutants/testing/with-bug.ts';
import type { DefinedSystem } from '../../../sim/index.ts';
import { ROOT, example } from '../../documents/testing/readme.ts';

/** The example's imports of values. Only the pure sources can be bundled with a known bug. */
const IMPORTS = `import { defineSystem } from './sim/index.ts';
import { keyValueMachine } from './core/key-value/index.ts';
import { RAFT_DEFAULTS, initialDurable, raft } from './core/raft/index.ts';
`;

/** Returns the system of `examples/raft-cluster.ts` with a known bug in its Raft. */
export async function clusterWithBug(id: string): Promise<DefinedSystem> {
  const { code } = await transform(example('raft-cluster.ts').replace(/^import .*\n/gm, ''), {
    loader: 'ts',
  });
  const bundle = (await withBug(id, { contents: IMPORTS + code, resolveDir: ROOT })) as {
    readonly default: DefinedSystem;
  };
  return bundle.default;
}
