import { join } from 'node:path';
import { expect, it } from 'vitest';
import { program } from '../../runtime/program.ts';
import { simulate } from '../../script/simulate.ts';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { logsOf } from '../../testing/logs-of.ts';

it('shows project files with ordinary modes until they are removed, but not in a relative listing of the root', async () => {
  const folder = temporaryProject({
    'package.json': {},
    'data/a.txt': 'a',
    'data/b.txt': 'b',
    'app.js': `
      const fs = require('fs');
      console.log(...['.', '/'].map((path) => fs.readdirSync(path).includes('data')), ...fs.readdirSync('data'));
      console.log(...['data', 'data/a.txt'].map((path) => fs.statSync(path).mode.toString(8)));
      fs.unlinkSync('data/a.txt');
      console.log(...fs.readdirSync('data'), fs.readFileSync('data/b.txt', 'utf8'));`,
  });
  expect(await logsOf(join(folder, 'app.js'))).toEqual(['false true a.txt b.txt', '40755 100644', 'b.txt b']);
});

it.each(['runs', 'is killed'])('writes unsynced data back within 30 s if the program %s', async (fate) => {
  await simulate(1, async (world) => {
    await world.start('app', program('./testing/file-user.ts', { files: { initial: '' } }));
    await world.call('app', 'call', 'unlink', 'initial');
    const names = Array.from({ length: 12 }, (_, at) => `file${at}`);
    for (const name of names) await world.call('app', 'call', 'writeFile', name, name);
    if (fate === 'is killed')
      await world.inject({ kind: 'crash', node: 'app', signal: 'SIGKILL', for: 1000 });
    await world.sleep('30s');
    await world.crash('app');
    await world.restart('app');
    for (const name of names) expect(await world.call('app', 'read', name)).toBe(name);
    expect(await world.call('app', 'call', 'exists', 'initial')).toBe(false);
  });
});
