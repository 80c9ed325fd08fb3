import { expect, it } from 'vitest';
import { MILLISECOND } from '../../../../sim/index.ts';
import { simulate } from '../../script/simulate.ts';
import { connect } from '../net/net.ts';
import { Server } from './http.ts';

const HEAD = 'POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 2\r\n\r\n';
const UPGRADE = 'GET / HTTP/1.1\r\nHost: a\r\nConnection: upgrade\r\nUpgrade: a\r\n\r\n';

// The parts arrive 41 ms apart, and the server checks its connections every 10 ms. Null closes the server.
it.each<[(string | null)[], object, number[]]>([
  [[], {}, [110]],
  [['PO', 'ST'], {}, [110]],
  [[HEAD, 'a'], {}, [310]],
  [[HEAD, 'ab'], {}, []],
  [[`${HEAD}ab`, 'PO', 'ST'], {}, [150]],
  [[`${HEAD}ab`, HEAD], {}, [350]],
  [[HEAD, 'abPO'], {}, [150]],
  [[UPGRADE, 'a'], {}, []],
  [['PO', null], {}, []],
  [['PO'], { headersTimeout: 0 }, [310]],
  [[HEAD], { requestTimeout: 0 }, []],
])('times out the input %j with the options %j at %j ms', async (parts, options, expected) => {
  await simulate(1, async (world) => {
    await world.sleep(1003);
    const start = world.now;
    const times: number[] = [];
    const server = new Server({
      headersTimeout: 100,
      requestTimeout: 300,
      connectionsCheckingInterval: 10,
      ...options,
    });
    server.on('clientError', () => times.push(Math.round((world.now - start) / MILLISECOND)));
    server.on('upgrade', () => {}).listen(80);
    const socket = connect(80);
    for (const part of parts) {
      if (part === null) server.close();
      else socket.write(part);
      await world.sleep(41);
    }
    await world.sleep('1s');
    expect(times).toEqual(expected);
  });
});
