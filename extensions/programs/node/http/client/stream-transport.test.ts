import { once } from 'node:events';
import { expect, it } from 'vitest';
import { SECOND } from '../../../../../sim/index.ts';
import { program } from '../../../runtime/current.ts';
import { simulate } from '../../../script/simulate.ts';
import { Server } from '../../net/net.ts';
import type { Socket } from '../../net/socket.ts';
import { acceptPlainOrTls } from '../../tls/provided-server.ts';
import { fetch } from '../fetch.ts';

it.each([
  ['https://localhost', 'localhost'],
  ['https://127.0.0.1', false],
  ['http://localhost:443', undefined],
])('fetches %s with the server name %j, keep-alive probes and backpressure', async (url, servername) => {
  await simulate(1, async (world) => {
    const server: Server = new Server((plain: Socket) =>
      acceptPlainOrTls(plain, (end) => end.once('data', () => server.emit('request', end))),
    ).listen(443);
    const response = fetch(url);
    const [socket] = (await once(server, 'request')) as [Socket];
    expect(Reflect.get(socket, 'servername')).toBe(servername);
    socket.end(`HTTP/1.1 200 OK\r\n\r\n${'a'.repeat(5_000_000)}`);
    const { body } = await response;
    await world.sleep(50);
    expect(socket.queued).toBeGreaterThan(0);
    expect(program().kernel.ports.established[0]?.keepAliveIdle).toBe(60 * SECOND);
    let bytes = 0;
    for await (const chunk of body ?? []) bytes += (chunk as Uint8Array).length;
    expect(bytes).toBe(5_000_000);
  });
});
