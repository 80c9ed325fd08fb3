import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { ON_LINUX } from '../../../../dev/vitest/host.ts';
import { always, defineSystem } from '../../../../sim/index.ts';
import { temporaryProject, writeTree } from '../../../../platform/testing/temporary-project.ts';
import { loadPrograms } from '../load-programs.ts';
import { program } from '../program.ts';
import { setOutputPaths } from '../../../../platform/programs/output-paths.ts';
import { logsOf } from '../../testing/logs-of.ts';

const WHERE = `const fs = require('node:fs'); console.log(process.cwd(), __filename, process.argv[1]);`;

describe('the option cwd', () => {
  it('mounts the project in its own folder on the simulated machine', async () => {
    const folder = temporaryProject({
      'package.json': {},
      '.env': 'COLOR=blue',
      'dist/main.js': `${WHERE} fs.writeFileSync('tmp', '');
        console.log(process.env.COLOR, fs.readdirSync('.').join(), fs.existsSync('/app/given.txt'), fs.existsSync('main.js'));`,
    });
    const options = { cwd: folder, envFile: '.env', files: { 'given.txt': '' } };
    expect(await logsOf(join(folder, 'dist/main.js'), options)).toEqual([
      '/app /app/dist/main.js /app/dist/main.js',
      'blue .env,dist,given.txt,package.json,tmp true false',
    ]);
  });

  it('keeps the folder structure of a workspace', async () => {
    const folder = temporaryProject({
      'package.json': { workspaces: ['apps/*'] },
      'apps/api/package.json': {},
      'apps/api/main.js': `${WHERE} console.log(fs.existsSync('../../package.json'));`,
    });
    expect(await logsOf(join(folder, 'apps/api/main.js'), { cwd: join(folder, 'apps/api') })).toEqual([
      '/app/apps/api /app/apps/api/main.js /app/apps/api/main.js',
      'true',
    ]);
  });

  it('is rejected if the folder does not exist', async () => {
    const folder = temporaryProject({ 'main.js': '' });
    await expect(logsOf(join(folder, 'main.js'), { cwd: join(folder, 'none') })).rejects.toThrow(
      'cwd names a folder',
    );
  });
});

it.runIf(ON_LINUX)('an installed application belongs to the project that has installed it', async () => {
  const folder = temporaryProject({
    'package.json': {},
    'config.txt': '',
    'node_modules/.bin/shop': '-> ../shop/bin/shop',
    'node_modules/shop/package.json': {},
    'node_modules/shop/bin/shop': `${WHERE} console.log(fs.existsSync('config.txt'), fs.existsSync(__dirname + '/../package.json'));`,
  });
  expect(await logsOf(join(folder, 'node_modules/.bin/shop'))).toEqual([
    '/ /node_modules/shop/bin/shop /node_modules/shop/bin/shop',
    'true true',
  ]);
});

it('the option files replaces a file of a package', async () => {
  const folder = temporaryProject({
    'main.mjs': `import a from 'a'; console.log(a);`,
    'node_modules/a/index.js': '',
  });
  const files = { 'node_modules/a/index.js': 'module.exports = "replaced";' };
  expect(await logsOf(join(folder, 'main.mjs'), { files })).toEqual(['replaced']);
});

it("programs do not see Lockstep's output", async () => {
  const folder = temporaryProject({
    'main.js': `console.log(require('node:fs').readdirSync(__dirname, { recursive: true }).sort().join());`,
    'reports/out/run-1/report.txt': '',
    'earlier/run-1/trace.jsonl': '{"schema":1,"lockstep":"0.1.0"}\n',
    'named/shard.json': '',
    'own/trace.jsonl': '{}\n',
  });
  setOutputPaths([join(folder, 'named'), folder]);
  onTestFinished(() => setOutputPaths([]));
  expect(await logsOf(join(folder, 'main.js'))).toEqual(['home,home/node,main.js,own,own/trace.jsonl,tmp']);
});

describe('the code digest', () => {
  const TREE = {
    'package.json': {},
    'src/main.js': `require('a'); exports.later = (name) => [require('../late.js'), require('./plugins/' + name)];`,
    'src/plugins/one.js': '',
    'late.js': '',
    'unused.js': '',
    'node_modules/a/index.js': `require('./' + 'deep.js');`,
    'node_modules/a/deep.js': '',
  };
  const digestIn = (folder: string): Promise<string> =>
    loadPrograms(
      defineSystem({
        nodes: { app: program(join(folder, 'src/main.js')) },
        properties: [always('true', () => true)],
      }),
    );

  it('is the same in another folder, and with a warm cache', async () => {
    const folder = temporaryProject(TREE);
    const first = await digestIn(folder);
    expect(
      readdirSync(join(folder, 'node_modules/.cache/lockstep/modules'), { recursive: true }),
    ).not.toEqual([]);
    expect({
      warmCache: await digestIn(folder),
      otherFolder: await digestIn(temporaryProject(TREE)),
    }).toEqual({ warmCache: first, otherFolder: first });
  });

  it.each([
    ['node_modules/a/deep.js', true],
    ['late.js', true],
    ['src/plugins/one.js', true],
    ['unused.js', false],
  ])(
    'changes after an edit of %s only if the program may load that file (expected: %s)',
    async (file, isCovered) => {
      const folder = temporaryProject(TREE);
      const before = await digestIn(folder);
      writeTree(folder, { [file]: '// changed' });
      expect((await digestIn(folder)) !== before).toBe(isCovered);
    },
  );
});
