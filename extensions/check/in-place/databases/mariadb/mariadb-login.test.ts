import { generateKeyPairSync, privateDecrypt } from 'node:crypto';
import * as fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import { encodePacket } from '../../../../programs/api/mariadb.ts';
import { memorySocket } from '../../testing/memory-socket.ts';
import { Peer } from '../peer.ts';
import {
  LoginRelay,
  asOwnLogin,
  encodeLogin,
  parseLogin,
  plainGreeting,
  passwordResponder,
} from './mariadb-login.ts';

it('reads back any login that it has encoded', async () => {
  const name = fc.string({ unit: 'grapheme' }).filter((text) => !text.includes('\0'));
  const proof = fc.uint8Array({ maxLength: 250 }).map((bytes) => Buffer.from(bytes));
  await fc.assert(
    fc.property(fc.record({ user: name, database: name, method: name, proof }), (fields) => {
      const { header } = asOwnLogin({ ...fields, header: Buffer.alloc(0) });
      expect(parseLogin(encodeLogin({ ...fields, header }))).toMatchObject({ ...fields });
    }),
    { seed: 1 },
  );
});

it('hides TLS, compression and query attributes in a greeting', () => {
  const greeting = (lower: string, upper: string, mariadb: string): Buffer =>
    Buffer.from(`0a313100${'ff'.repeat(13)}${lower}ffffff${upper}${'ff'.repeat(7)}${mariadb}ff`, 'hex');
  expect(plainGreeting(greeting('ffff', 'ffff', 'ffffffff'))).toEqual(greeting('dff7', 'fff3', '04000000'));
  expect(plainGreeting(Buffer.of(0xff, 1))).toEqual(Buffer.of(0xff, 1));
});

it('refuses a request for TLS, and knows the default method', () => {
  expect(() => parseLogin(Buffer.alloc(32))).toThrow('uses TLS');
  expect(parseLogin(Buffer.alloc(34))).toMatchObject({ database: '', method: 'mysql_native_password' });
});

it.each([
  [['0103', '00'], [], '00'],
  [['fe03', '0104', '010300', '00'], [3, 5, 7], '00'],
  [['fe', 'ff01'], [3], undefined],
])(
  'relays the authentication %j, in which the client responds as packets %j',
  async (packets, sequences, ok) => {
    const [toClient, toServer, failed] = [[], [], vi.fn()];
    const client = new Peer(
      memorySocket((data) => {
        toClient.push(data.toString('hex', 4));
        client.push(encodePacket({ sequence: data[3] + 1, body: Buffer.of(9) }), null);
      }),
    );
    const server = new Peer(memorySocket((data) => toServer.push(data[3])));
    for (const [at, hex] of packets.entries())
      server.push(encodePacket({ sequence: 2 + 2 * at, body: Buffer.from(hex, 'hex') }), null);
    const result = await new LoginRelay(client, failed).logIn(server, parseLogin(Buffer.alloc(34)));
    expect({ result: result?.toString('hex'), toServer, toClient }).toEqual({
      result: ok,
      toServer: [1, ...sequences],
      toClient: packets.filter((hex) => hex !== ok),
    });
    expect(failed).toHaveBeenCalledTimes(ok === undefined ? 1 : 0);
  },
);

it('sends caching_sha2_password a password that only the server can read', () => {
  const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: 1024 });
  const respond = passwordResponder('secret');
  const challenge = Buffer.alloc(20, 7);
  const method = Buffer.from('\xfecaching_sha2_password\0', 'latin1');
  expect(respond(Buffer.concat([method, challenge, Buffer.of(0)]))).toHaveLength(32);
  expect(respond(Buffer.of(1, 4))).toEqual(Buffer.of(2));
  const encrypted = respond(
    Buffer.from(`\x01${String(publicKey.export({ type: 'spki', format: 'pem' }))}`),
  ) as Buffer;
  expect(String(Buffer.from(privateDecrypt(privateKey, encrypted).map((byte) => byte ^ 7)))).toBe('secret\0');
});
