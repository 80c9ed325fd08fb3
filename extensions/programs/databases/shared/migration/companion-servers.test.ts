import { once } from 'node:events';
import { connect } from 'node:net';
import type { Socket } from 'node:net';
import { dirname } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { ON_LINUX } from '../../../../../dev/vitest/host.ts';
import { ProgramError } from '../../../../../platform/programs/program-error.ts';
import { REAL_MACHINE } from '../../../view/view.ts';
import { MongodbTestServer } from '../../mongodb/test-server.ts';
import { RedisTestServer } from '../../redis/test-server.ts';
import { socketPath } from '../testing/local-socket.ts';
import { openCompanions } from './companion-servers.ts';

afterEach(() => void vi.restoreAllMocks());

async function opened() {
  const companions = await openCompanions(REAL_MACHINE, dirname(socketPath()));
  onTestFinished(() => companions.close());
  const server = { accept: (client: Socket) => client.end('hello'), close: vi.fn() };
  return {
    companions,
    server,
    open: (port: number) => connect(Number(companions.routes.get(port)), '127.0.0.1'),
  };
}

it.runIf(ON_LINUX)(
  'starts a server for its first client, and warns of one that is not installed',
  async () => {
    const { companions, server, open } = await opened();
    const start = vi.spyOn(RedisTestServer, 'start').mockResolvedValue(server);
    vi.spyOn(MongodbTestServer, 'start').mockRejectedValue(new ProgramError('no mongod', null));
    const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
    expect({
      firstClient: await text(open(6379)),
      secondClient: await text(open(6379)),
      notInstalled: await text(open(27_017)),
    }).toEqual({ firstClient: 'hello', secondClient: 'hello', notInstalled: '' });
    expect(warn.mock.calls).toEqual([['a migration connects to a server that cannot be started: no mongod']]);
    expect(start).toHaveBeenCalledTimes(1);
    expect(server.close).not.toHaveBeenCalled();
    companions.close();
    expect(server.close).toHaveBeenCalledOnce();
  },
);

it.runIf(ON_LINUX)('stops a server that is still starting when the migration ends', async () => {
  const { companions, server, open } = await opened();
  vi.spyOn(RedisTestServer, 'start').mockImplementation(() => {
    companions.close();
    return Promise.resolve(server);
  });
  await once(open(6379).resume(), 'close');
  expect(server.close).toHaveBeenCalledOnce();
});
