import { register } from 'node:module';

/**
 * The vitest environment of this repository's tests: plain Node, with hooks that load TypeScript. Each worker
 * sets it up once, before it imports its first test file.
 */
export default {
  name: 'node',
  viteEnvironment: 'ssr',
  setup() {
    register('./typescript-hooks.mjs', import.meta.url);
    return { teardown: () => undefined };
  },
};
