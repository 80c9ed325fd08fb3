import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { PortTarget } from '../messages/messages.ts';
import { findPassword } from './postgres-programs.ts';
import { redirectLaunch, restoreLaunch } from './redirect-launch.ts';

const URLS = fc
  .tuple(
    fc.constantFrom(
      'postgres',
      'jdbc:postgresql',
      'postgresql+asyncpg',
      'mysql',
      'mongodb',
      'mongodb+srv',
      'redis',
      'rediss',
    ),
    fc.constantFrom('://', '://app@', '://:p%40ss@', '://app:a/b@'),
    fc.constantFrom(
      'original',
      'original:5000/shop?a=b',
      'original:1,original:2/shop',
      '/shop?host=original',
      'localhost/shop?host=original',
    ),
  )
  .map((parts) => parts.join(''));

function ports(): (target: PortTarget) => number {
  let port = 40_000;
  return () => (port += 1);
}

it('gives a program no address of an original, and gives Node its own variables back', () =>
  fc.assert(
    fc.property(
      fc.record(
        { A: URLS, B: URLS, PGHOST: fc.constant('original'), OTHER: fc.string() },
        { requiredKeys: [] },
      ),
      (given) => {
        const { env } = redirectLaunch({ args: [], env: given }, ports());
        expect(
          Object.keys(given)
            .map((name) => env[name])
            .join(),
        ).not.toContain('original');
        const argv = [env['A'] ?? ''];
        restoreLaunch({ argv, env });
        expect({ env, argv }).toEqual({ env: given, argv: [given.A ?? ''] });
      },
    ),
    { seed: 1 },
  ));

it('changes only the addresses in a command line', () =>
  expect(
    redirectLaunch({ args: ['A=redis://cache; seed mongodb://db/shop?w=1&& test'], env: {} }, ports()).args,
  ).toEqual(['A=redis://127.0.0.1:40001; seed mongodb://127.0.0.1:40002/shop?w=1&& test']));

it('finds any password in a password file', () =>
  fc.assert(
    fc.property(fc.string(), fc.string(), fc.constantFrom('\n', '\r\n'), (comment, password, end) => {
      const lines = [
        `#${comment}`,
        '',
        'db:1:*:app:a',
        'db:2:*:ann:b',
        `*:2:shop:app:${password.replace(/[:\\]/g, '\\$&')}`,
        '',
      ];
      expect(findPassword(lines.join(end), { host: 'db', port: 2 }, 'app')).toBe(password);
    }),
    { seed: 1 },
  ));

const HUB_VARIABLES = { PGHOST: '127.0.0.1', PGPORT: '40001' };

it.each([
  [{ A: 'postgres://app@/shop' }, HUB_VARIABLES, [{ host: 'localhost', port: 5432 }]],
  [
    { PGHOSTADDR: 'db', PGPORT: '7' },
    { ...HUB_VARIABLES, PGHOSTADDR: '127.0.0.1' },
    [{ host: 'db', port: 7 }],
  ],
  [
    { A: 'mysql2://a:b@[::1]/shop' },
    { A: 'mysql2://a:b@127.0.0.1:40001/shop' },
    [{ host: '::1', port: 3306 }],
  ],
  [
    { A: 'jdbc:postgresql+pg8000://db:77' },
    { A: 'jdbc:postgresql+pg8000://127.0.0.1:40001' },
    [{ host: 'db', port: 77 }],
  ],
  [{ A: 'mysql://db/shop?socket=/a' }, { A: 'mysql://127.0.0.1:40001/' }, [undefined]],
  [{ A: 'see rediss://db or postgres:///shop', B: undefined }, {}, []],
])('changes the variables %j by %j', (given, changes, expected) => {
  const addresses: unknown[] = [];
  const { env } = redirectLaunch({ args: [], env: given }, ({ address }) => 40_000 + addresses.push(address));
  expect(env).toEqual({ ...given, ...changes, LOCKSTEP_IN_PLACE_ORIGINALS: expect.any(String) as unknown });
  expect(addresses).toEqual(expected);
});

it('restores the addresses in the values that a shell has derived', () => {
  const { env } = redirectLaunch({ args: [], env: { A: 'redis://cache:7', PGHOST: 'db' } }, ports());
  Object.assign(env, { A: `${env['A']}/2`, HOST: '127.0.0.1', OTHER: '127.0.0.1:80' });
  restoreLaunch({ argv: [], env });
  expect(env).toEqual({ A: 'redis://cache:7/2', PGHOST: 'db', HOST: '127.0.0.1', OTHER: '127.0.0.1:80' });
});
