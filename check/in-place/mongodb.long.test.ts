import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { clientFolder, installClients } from '../../programs/databases/shared/testing/install-clients.ts';
import { realProcess } from '../../programs/databases/shared/testing/real-process.ts';
import { temporaryProject } from '../../programs/testing/temporary-project.ts';
import { freePort } from '../../runner/campaign/queue/testing/ports.ts';
import { checkedInPlace, failedOutput } from './testing/shop-servers.ts';

beforeAll(() => installClients('mongodb'));

it.each(['--noauth', '--auth'])(
  'finds a race in MongoDB with %s, and leaves the original unchanged',
  async (mode) => {
    const folder = mkdtempSync(join(tmpdir(), 'lockstep-in-place-mongodb-'));
    const port = String(await freePort());
    const network = ['--bind_ip', '127.0.0.1', '--port', port, '--nounixsocket'];
    const server = await realProcess(
      ['mongod', '--dbpath', folder, ...network, mode],
      folder,
      /Waiting for connections/,
    );
    onTestFinished(() => server.stop());
    const directory = temporaryProject({
      node_modules: `-> ${join(clientFolder('mongodb'), 'node_modules')}`,
      'test.cjs': readFileSync(join(import.meta.dirname, 'testing/mongodb-shop.cjs'), 'utf8'),
    });
    const url = `mongodb://${mode === '--auth' ? 'app:secret@' : ''}127.0.0.1:${port}`;
    const run = (step: string, as = url): string =>
      execFileSync('node', ['test.cjs', as, step], { cwd: directory, encoding: 'utf8' });
    run('createUser', `mongodb://127.0.0.1:${port}`);
    run('create');
    const before = run('dump');
    const result = await checkedInPlace(directory, `node test.cjs ${url} test`);
    expect(failedOutput(directory, result)).toBe('');
    expect(result.ids).toEqual(['half-done POST /orders', 'race POST /orders (items)']);
    expect(run('dump')).toBe(before);
  },
);
