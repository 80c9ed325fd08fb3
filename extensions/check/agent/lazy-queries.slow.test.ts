import { transformSync } from 'esbuild';
import ts from 'typescript6';
import { expect, it } from 'vitest';
import { AgentProcess } from '../in-place/testing/agent-process.ts';
import type { Tools } from '../in-place/testing/agent-tools.ts';
import { recordingServer } from '../in-place/testing/recording-server.ts';

const SOURCE = `const [Known, unknown] = [require('knex/lib/raw.js'), require('orm')];
export async function handle(send) {
  await null;
  await new Known(send);
  const later = new Known(send);
  await later;
  await unknown(send);
  await send();
}`;

const byTypeScript = (target: string) => (fileName: string) =>
  ts.transpileModule(SOURCE, {
    fileName,
    compilerOptions: { target, module: 'commonjs', inlineSourceMap: true },
  }).outputText;

const COMPILERS = {
  es5: byTypeScript('es5'),
  es2016: byTypeScript('es2016'),
  es2022: byTypeScript('es2022'),
  esbuild: (sourcefile: string) =>
    transformSync(SOURCE, { target: 'es2016', format: 'cjs', sourcemap: 'inline', sourcefile }).code,
};

const THEN = 'then(resolve) { return new Promise(setImmediate).then(this.client).then(resolve); }';

const tests = new AgentProcess({
  files: {
    'node_modules/knex/lib/raw.js': `module.exports = class { constructor(client) { this.client = client; } ${THEN} };`,
    'node_modules/orm/index.js': `module.exports = (client) => ({ client, ${THEN} });`,
    ...Object.fromEntries(
      Object.entries(COMPILERS).map(([name, compile]) => [`${name}.js`, compile(`${name}.ts`)]),
    ),
  },
});

it.each([
  ['es5', null],
  ['es2016', null],
  ['esbuild', null],
  ['es2022', 'es2022.ts:7'],
])(
  'gives a lazy query the line that has created it, or else no exact one, with %s',
  async (name, ofUnknown) => {
    const { port } = await recordingServer((socket) => socket.pipe(socket));
    const open = ({ kept, connect, exchange }: Tools, to: number) =>
      exchange((kept.socket = connect(to, '/node_modules/pg/lib/connection.js')), 'a');
    const handle = ({ require, kept: { socket } }: Tools, file: string) =>
      require<{ handle(send: () => unknown): Promise<void> }>(file).handle(
        () => new Promise((resolve) => socket.once('data', resolve).write('a')),
      );
    await tests.run(open, port);
    await tests.agent.call('findSources', true);
    await tests.copy(handle, `./${name}.js`);
    const lines = tests.frames.slice(-4).map(({ stack, createdAt = stack }) => {
      const own = createdAt?.find((line) => line.includes(`${name}.ts`));
      return own?.slice(tests.folder.length + 1) ?? createdAt;
    });

    expect(lines).toEqual([`${name}.ts:4`, `${name}.ts:5`, ofUnknown, `${name}.ts:8`]);
  },
);
