import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { CookieJar } from './cookie-jar.ts';

const ORIGIN = new URL('http://shop.example/account/login');

function sentAfter(header: string, url: string, now = 0): string {
  const jar = new CookieJar();
  jar.store(header, ORIGIN, 0);
  return jar.headerFor(new URL(url), now);
}

it.each([
  ['id=1', 'http://shop.example/account/orders', 0, 'id=1'],
  ['id=1', 'http://shop.example/accounts', 0, ''],
  ['id=1; Path=/', 'http://api.shop.example/', 0, ''],
  ['id=a=b; path=/; DOMAIN=.shop.example', 'http://api.shop.example/', 0, 'id=a=b'],
  ['id=1; Path=/; Secure', 'http://shop.example/', 0, ''],
  ['id=1; Path=/; Max-Age=2; Expires=Thu, 01 Jan 1970 00:00:01 GMT', 'http://shop.example/', 1999, 'id=1'],
  ['id=1; Path=/; Expires=Thu, 01 Jan 1970 00:00:01 GMT', 'http://shop.example/', 1000, ''],
])(
  'after the header Set-Cookie: %s, a request to %s at %i ms carries the cookie %j',
  (header, url, now, expected) => {
    expect(sentAfter(header, url, now)).toBe(expected);
  },
);

it('sends no cookie to another site, whatever the Set-Cookie header contains', async () => {
  const part = fc.oneof(
    fc.string(),
    fc.constantFrom('a=1', 'Path=/', 'Domain=other.test', 'Domain=.', 'Max-Age=9'),
  );
  await fc.assert(
    fc.property(fc.array(part), (parts) => {
      expect(sentAfter(parts.join(';'), 'http://other.test/')).toBe('');
    }),
    { seed: 1, numRuns: 300 },
  );
});
