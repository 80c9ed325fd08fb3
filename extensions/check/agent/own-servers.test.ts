import { expect, it } from 'vitest';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { OwnServers } from './own-servers.ts';

it("recognises the servers of the tests' other processes, only on this machine", () => {
  const folder = temporaryProject({});
  for (const port of [80, '/socket']) new OwnServers(folder).add({ port, isHttp: true });
  const servers = new OwnServers(folder);
  const own = ['localhost', '127.0.0.1', '0.0.0.0', '::', '::1', '::ffff:127.0.0.1'];
  expect(
    [...own, 'localhost.invalid', 'not-localhost', '192.0.2.1'].filter((host) =>
      servers.at({ host, port: 80 }),
    ),
  ).toEqual(own);
  expect(servers.at({ path: '/socket' })).toEqual({ port: '/socket', isHttp: true });
  expect(servers.at({ host: 'localhost', port: 81 })).toBeUndefined();
});
