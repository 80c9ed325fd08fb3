import { fileURLToPath } from 'node:url';
import { withSources } from '../../../scenarios/mutants/testing/with-bug.ts';
import { patched } from '../../bundle/mutate.mjs';
import type { interceptedRun } from './intercepted-run.ts';

const before = (file: string, find: string, added: string): Parameters<typeof patched>[0][number] => ({
  file: `core/controller/${file}`,
  find,
  replace: `${added} ${find}`,
});

/** Outputs are changed inside `core`, so that the queries of monitors get the same lie as an operator. */
const HOOKS = [
  before('controller.ts', 'const port = new Port(fixed, self,', 'out = outputHooks.outbox(out);'),
  before('controller.ts', 'const port = new Port(state.fixed,', 'out = outputHooks.outbox(out);'),
  {
    file: 'core/controller/viewing/member-list.ts',
    find: 'return listed.sort((a, b) => a.id - b.id);',
    replace: 'return outputHooks.members(listed.sort((a, b) => a.id - b.id));',
  },
];

/** Returns `interceptedRun`, bundled with a `core` whose outputs pass through it. */
export async function hookedRun(): Promise<typeof interceptedRun> {
  const entry = {
    contents: `export { interceptedRun } from './intercepted-run.ts';`,
    resolveDir: fileURLToPath(new URL('.', import.meta.url)),
  };
  const bundle = (await withSources(patched(HOOKS), entry)) as {
    readonly interceptedRun: typeof interceptedRun;
  };
  return bundle.interceptedRun;
}
