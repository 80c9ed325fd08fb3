import { expect, it } from 'vitest';
import { sslError, writeError } from './errors.ts';

it("words an error as OpenSSL does, with the number of a peer's alert", () => {
  expect(sslError('tlsv1 alert protocol version').message).toBe(
    'error:0A00042E:SSL routines::tlsv1 alert protocol version:SSL alert number 70',
  );
  expect(writeError('wrong version number')).toMatchObject({
    errno: -71,
    message: 'write EPROTO error:0A00010B:SSL routines::wrong version number',
  });
});
