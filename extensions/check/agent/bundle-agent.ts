import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { PACKAGE_ROOT } from '../../../runner/host/package-root.ts';
import type { AgentSettings, RecorderSettings } from './messages/messages.ts';

/** The settings of each entry point of the agent, by the name of its module. */
interface Entries {
  readonly 'start-agent': AgentSettings;
  readonly 'start-recorder': RecorderSettings;
}

/** Returns the CommonJS module that each Node process of the tests loads first. */
export async function bundleAgent<Name extends keyof Entries>(
  name: Name,
  settings: Entries[Name],
): Promise<string> {
  const { build } = await import('esbuild');
  // The first path is that in a checkout, and the second that in an installed package.
  const entry = [`extensions/check/agent/${name}.ts`, `dist/extensions/check/agent/${name}.js`]
    .map((path) => fileURLToPath(new URL(path, PACKAGE_ROOT)))
    .find((path) => existsSync(path));
  const contents = `import { start } from ${JSON.stringify(entry)}; start(${JSON.stringify(settings)});`;
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: fileURLToPath(PACKAGE_ROOT) },
    bundle: true,
    write: false,
    platform: 'node',
    format: 'cjs',
    target: 'node26',
    logLevel: 'silent',
  });
  return outputFiles.map(({ text }) => text).join('');
}
