import fc from 'fast-check';
import { expect, it } from 'vitest';
import { asOwnLogin, encodeLogin, parseLogin } from './mariadb-login.ts';

it('reads back any login that it has encoded', () => {
  const name = fc.string({ unit: 'grapheme' }).filter((text) => !text.includes('\0'));
  const proof = fc.uint8Array({ maxLength: 250 }).map((bytes) => Buffer.from(bytes));
  fc.assert(
    fc.property(fc.record({ user: name, database: name, method: name, proof }), (fields) => {
      const { header } = asOwnLogin({ ...fields, header: Buffer.alloc(0) });
      expect(parseLogin(encodeLogin({ ...fields, header }))).toMatchObject({ ...fields });
    }),
    { seed: 1 },
  );
});
