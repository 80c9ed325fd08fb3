import fc from 'fast-check';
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
        expect([env, argv]).toEqual([given, [given.A ?? '']]);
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
