import { expect, it } from 'vitest';
import { decodeResponse, encodeQuery } from './messages.ts';

const bytes = (hex: string) => Buffer.from(hex.replaceAll(' ', ''), 'hex');
const [CNAME, MX, ANY] = [5, 15, 255];
/** A response for the name `a` with two records, the first of which has an unknown type. The second one follows. */
const START = '0001 8180 0001 0002 0000 0000 016100 00ff 0001 c00c 0063 0001 00000009 0001 ff c00c';

it('encodes a query as in RFC 1035', () => {
  expect(encodeQuery(0x1234, 'a.bc.', MX)).toEqual(
    bytes('1234 0100 0001 0000 0000 0000 0161 026263 00 000f 0001'),
  );
});

it.each([
  [MX, `${START} 000f 0001 00000009 0006 0005 0162c00c`, [[{ priority: 5, exchange: 'b.a' }], [9]]],
  [ANY, `${START} 0005 0001 00000009 0002 c00c`, [[{ type: 'CNAME', value: 'a' }]]],
  [MX, `${START} 0005 0001 00000009 0002 c00c`, 'ENODATA'],
  [CNAME, `${START} 0005 0001 00000009 0003 c02e 00`, 'EBADRESP'],
  [CNAME, START, 'EBADRESP'],
  [CNAME, '0001 8181', 'EFORMERR'],
  [CNAME, '0001 8189', 'EBADRESP'],
])('decodes the response of case %#', (type, message, result) => {
  expect(decodeResponse(bytes(message), type)).toEqual(result);
});
