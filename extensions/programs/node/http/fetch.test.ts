import { describe, expect, it } from 'vitest';
import { SECOND, always, defineSystem } from '../../../../sim/index.ts';
import { program } from '../../runtime/program.ts';
import { runProgram } from '../../testing/run-program.ts';

describe('fetch', () => {
  const system = defineSystem({
    nodes: {
      server: program('../../testing/fetch-server.ts', {
        state: ({ connections }: { connections: number }) => ({ connections }),
      }),
      client: program('../../testing/fetch-client.ts', { state: ({ seen }: { seen: object }) => seen }),
    },
    properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
    recovery: SECOND,
  });

  // The simulated network splits each write in two, at an offset that depends on the seed.
  it.each([1, 2, 3, 4, 5])('reads every kind of response (seed %i)', async (seed) => {
    const { result, view } = await runProgram(system, seed, [], 30 * SECOND);
    expect(result.violation).toBeNull();
    expect(view.state(1)).toMatchObject({
      chunked: 'one two',
      gzip: 'packed',
      moved: ['http://server/chunked', true, 'one two'],
      empty: [204, null, ''],
      head: [200, ''],
      form: 'ends as it begins',
      long: 200_000,
      streamed: 200_000,
      headers: {
        host: 'server',
        'x-own': 'é',
        'content-length': '2',
        'content-type': 'text/plain;charset=UTF-8',
      },
      cookies: ['a=1', 'b=2'],
      'until-close': 'all of it',
      cut: 'TypeError: terminated (UND_ERR_SOCKET)',
      drops: 'TypeError: fetch failed (UND_ERR_SOCKET)',
      'too late': 'TimeoutError: The operation was aborted due to timeout',
      header: 'TypeError: Invalid character in header content ["bad"]',
      credentials:
        'TypeError: Request cannot be constructed from a URL that includes credentials: http://a:b@server/',
      get: 'TypeError: Request with GET/HEAD method cannot have body.',
      scheme: 'TypeError: fetch failed (undefined)',
      again: 204,
    });
    // One connection for the first requests, one after each closed connection, and one more after the
    // keep-alive timeout.
    expect(view.state(0)).toEqual({ connections: 5 });
  });

  it('sends the same bytes in each run of a seed, including multipart forms', async () => {
    const hashes = [await runProgram(system, 1), await runProgram(system, 1)].map(
      ({ result }) => result.hash,
    );
    expect(hashes[0]).toBe(hashes[1]);
  });
});
