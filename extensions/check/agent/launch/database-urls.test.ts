import { describe, expect, it } from 'vitest';
import { isRedirectable, redirectAddresses, withDirectConnections } from './database-urls.ts';

describe('the MongoDB URL of a native client', () => {
  it.each([
    ['mongodb://127.0.0.1:4000', 'mongodb://127.0.0.1:4000/?directConnection=true'],
    [
      '{"url":"mongodb://a:b@127.0.0.1:4000/shop?directConnection=false&replicaSet=rs0"}',
      '{"url":"mongodb://a:b@127.0.0.1:4000/shop?replicaSet=rs0&directConnection=true"}',
    ],
    ['postgres://127.0.0.1:4000/shop', 'postgres://127.0.0.1:4000/shop'],
  ])('does not lead to the members of a replica set: %s', (text, direct) =>
    expect(withDirectConnections(text)).toBe(direct),
  );
});

it.each([
  ['postgresql+psycopg://ann:p@ss@', 'db.invalid', 'postgres', 'db.invalid', 5432],
  ['mysql2://', '[::1]:3307', 'mariadb', '::1', 3307],
  ['redis://', 'cache', 'redis', 'cache', 6379],
])('replaces the address in %s%s', (start, written, kind, host, port) => {
  for (const end of ['', '/shop', ' next']) {
    const calls: unknown[] = [];
    expect(redirectAddresses(start + written + end, (...args) => calls.push(args))).toBe(
      `${start}127.0.0.1:1${end}`,
    );
    expect(calls).toEqual([[{ kind, address: { host, port } }, written]]);
  }
});

it.each([
  ['postgres://db/a?ssl=1', true],
  ['postgresql://db/a?ssl=1&host=b', false],
  ['mysql://db/a?socket=b', false],
  ['mongodb+srv://db/a', false],
  ['mongodb://a:1,b:1/a', false],
])('knows whether a new address redirects %s: %s', (url, expected) => {
  expect(isRedirectable(url)).toBe(expected);
});
