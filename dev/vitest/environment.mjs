import { registerHooks } from 'node:module';

/**
 * The vitest environment of this repository's tests: plain Node, with hooks that load TypeScript. Each worker
 * sets it up once, before it imports its first test file.
 */
export default {
  name: 'node',
  viteEnvironment: 'ssr',
  async setup() {
    registerHooks(await import('./typescript-hooks.mjs'));
    return { teardown: () => undefined };
  },
};
