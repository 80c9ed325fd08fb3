import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { CAPABILITY, databaseOf, encodeLogin, withDatabase, withoutPassword } from './protocol.ts';

it('replaces the database of a login, and nothing else', async () => {
  const head = encodeLogin('', CAPABILITY.withDatabase).subarray(4, 36);
  await fc.assert(
    fc.property(fc.string(), fc.uint8Array({ maxLength: 32 }), fc.string(), (user, password, database) => {
      const request = (name: string): Buffer =>
        Buffer.concat([
          head,
          Buffer.from(`${user}\0`),
          Buffer.of(password.length),
          password,
          Buffer.from(`${name}\0plugin\0`),
        ]);
      expect(withDatabase(request(database), 'shop')).toEqual(request('shop'));
      expect(databaseOf(request(database))).toBe(database);
    }),
    { seed: 1 },
  );
});

it('removes the password of a login, and nothing else', async () => {
  await fc.assert(
    fc.property(
      fc.string(),
      fc.uint8Array({ maxLength: 32 }),
      fc.boolean(),
      (user, password, isChangeUser) => {
        const head = Buffer.alloc(isChangeUser ? 1 : 32);
        const request = (bytes: Uint8Array) =>
          Buffer.concat([
            head,
            Buffer.from(`${user}\0`),
            Buffer.of(bytes.length),
            bytes,
            Buffer.from('shop\0'),
          ]);
        expect(withoutPassword(request(password), isChangeUser)).toEqual({
          user,
          body: request(Buffer.of()),
        });
      },
    ),
    { seed: 1 },
  );
});

it('rewrites a login packet that consists of arbitrary bytes without throwing', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 80, size: 'max' }), (bytes) => {
      expect(withoutPassword(Buffer.from(bytes), false).body.length).toBeLessThanOrEqual(bytes.length + 1);
      expect(withDatabase(Buffer.from(bytes), 'shop').subarray(0, 32)).toEqual(
        Buffer.from(bytes.subarray(0, 32)),
      );
    }),
    { seed: 1 },
  );
});

it.each([
  ['has no database', '\0', 'ann\0\0method\0'],
  ['ends within its user', '\x08', 'ann'],
  ['ends within its database', '\x08', 'ann\0\0dev'],
])('leaves a login unchanged that %s', (_name, flags, rest) => {
  const body = Buffer.from(flags.padEnd(32, '\0') + rest);
  expect(withDatabase(body, 'shop')).toEqual(body);
});

it('names the method of a login only with that capability, and finds no user in a truncated one', () => {
  const body = encodeLogin('ann', 0).subarray(4);
  expect(body.toString('utf8', 32)).toBe('ann\0\0');
  expect(withoutPassword(body.subarray(0, -2), false)).toEqual({ user: '', body: body.subarray(0, -2) });
});
