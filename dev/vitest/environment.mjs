import module from 'node:module';

/**
 * The vitest environment of this repository's tests: plain Node, with hooks that load TypeScript. Each worker
 * sets it up once, before it imports its first test file.
 */
export default {
  name: 'node',
  viteEnvironment: 'ssr',
  async setup() {
    // Hooks in a thread of their own cost two messages for each import, but Node 20 has no others.
    const { registerHooks } = /** @type {{ registerHooks?: (hooks: object) => void }} */ (module);
    if (registerHooks === undefined) module.register('./typescript-hooks.mjs', import.meta.url);
    else registerHooks(await import('./typescript-hooks.mjs'));
    return { teardown: () => undefined };
  },
};
