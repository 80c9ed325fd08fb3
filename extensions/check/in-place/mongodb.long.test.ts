import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { encodeCommand } from '../../programs/databases/mongodb/protocol.ts';
import { clientFolder, installClients } from '../../programs/databases/shared/testing/install-clients.ts';
import { realProcess } from '../../programs/databases/shared/testing/real-process.ts';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { freePort } from '../../../runner/campaign/queue/testing/ports.ts';
import { lockstep } from '../testing/projects.ts';
import { MongodbSession } from './databases/mongodb/mongodb-session.ts';
import { Peer } from './databases/peer.ts';
import { describeAdapter } from './testing/adapter-conformance.ts';
import { ExperimentHub } from './testing/experiment-hub.ts';
import { mongodbItems } from './testing/mongodb-items.ts';
import { recordingServer } from './testing/recording-server.ts';
import { checkedInPlace, failedOutput } from './testing/shop-servers.ts';
import { throughHub } from './testing/through-hub.ts';

beforeAll(() => installClients('mongodb'));

/** Starts a server until the end of the test, and returns its port. */
async function startServer(mode = '--noauth'): Promise<number> {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-in-place-mongodb-'));
  const port = await freePort();
  const network = ['--bind_ip', '127.0.0.1', '--port', String(port), '--nounixsocket'];
  const server = await realProcess(
    ['mongod', '--dbpath', folder, ...network, mode],
    folder,
    /Waiting for connections/,
  );
  onTestFinished(() => server.stop());
  return port;
}

describeAdapter(mongodbItems(startServer));

it.each(['--noauth', '--auth'])(
  'finds a race in MongoDB with %s, and leaves the original unchanged',
  async (mode) => {
    const port = await startServer(mode);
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
    expect(result).toMatchObject({ warnings: [] });
    expect(run('dump')).toBe(before);

    const limited = url.replace('app:', 'clerk:');
    const disposable = await checkedInPlace(directory, `node test.cjs ${limited} sell`, '--disposable');
    expect(failedOutput(directory, disposable)).toBe('');
    expect(disposable).toMatchObject({ ids: result.ids, warnings: [] });
    expect(run('dump')).toBe(before);

    // Most items now violate the validator, which the limited user may not bypass.
    run('requireStock');
    const { code, stderr } = await lockstep(
      directory,
      'check',
      '--in-place',
      '--disposable',
      '--',
      `node test.cjs ${limited} sell`,
    );
    expect(run('dump')).toBe(before);
    expect({ code, namesViolations: stderr.includes('shop.items has documents that violate') }).toEqual(
      mode === '--auth' ? { code: 2, namesViolations: true } : { code: 1, namesViolations: false },
    );
  },
);

it('names the version of a driver that cannot log in again', async () => {
  const { port } = await recordingServer(() => undefined);
  const { refusals } = await throughHub(`mongodb://127.0.0.1:${port}`, async (url) => {
    const socket = connect(Number(new URL(url).port), '127.0.0.1');
    socket.write(
      encodeCommand({
        hello: 1,
        saslSupportedMechs: 'admin.app',
        client: { driver: { name: 'nodejs', version: '4.17.2' } },
      }),
    );
    await once(socket, 'close');
  });
  expect(refusals).toEqual([expect.stringContaining('version 4.17.2, and 5.2 is needed')]);
});

/** The commands on `admin` that an experiment may send: they read, log in, or act on their own session or documents. */
const LOCAL_COMMAND =
  /^(?:aggregate|count|distinct|find|explain|hello|isMaster|sasl\w+|authenticate|logout|ping|buildInfo|whatsmyuri|currentOp|killCursors|bulkWrite|renameCollection|(?:commit|abort)Transaction|(?:start|end|refresh|kill)Sessions?|(?:get|list|replSetGet)[A-Z]\w*|\w+(?:Status|Stats|Info))$/;

it.each([false, true])(
  "blocks each of the server's commands that would let an experiment change the whole server (disposable: %s)",
  async (isDisposable) => {
    const port = await startServer();
    const hub = new ExperimentHub('mongodb', port, isDisposable);
    const [admin, client] = await Promise.all(
      [port, await hub.port()].map(
        async (each) => new MongodbSession(await Peer.connect({ host: '127.0.0.1', port: each })),
      ),
    );
    onTestFinished(() => void [admin.close(), client.close()]);
    await client.run({ hello: 1 });
    const names = Object.keys((await admin.run({ listCommands: 1 })).commands as object).filter(
      (name) => !LOCAL_COMMAND.test(name),
    );
    const state = async (): Promise<unknown> => [
      await admin.run({ usersInfo: 1 }),
      await admin.run({ getParameter: 1, logLevel: 1 }),
    ];
    const before = await state();
    hub.isExperimenting = true;
    const commands = [
      { createUser: 'new', pwd: 'new', roles: [], $db: 'shop' },
      { setParameter: 1, logLevel: 1 },
      ...names.map((name) => ({ [name]: 1 })),
    ];
    for (const command of commands) await expect(client.run(command)).rejects.toThrow('no such command');
    expect(names).toContain('shutdown');
    expect(await state()).toEqual(before);
    expect(await client.run({ insert: 'items', documents: [{}], $db: 'shop' })).toHaveProperty('ok');
  },
);
