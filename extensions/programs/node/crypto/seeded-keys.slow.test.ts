import real from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { program } from '../../runtime/program.ts';
import { simulate } from '../../script/simulate.ts';
import { inProgram } from '../testing/in-program.ts';
import { simulatedCrypto as crypto } from './crypto.ts';
import { elementAt } from './der.ts';
import { bitLength, bytesToBigInt } from './numbers.ts';

const FILE = fileURLToPath(new URL('../../testing/make-keys.mjs', import.meta.url));

async function outputOf(seed: number): Promise<readonly string[]> {
  let lines: readonly string[] = [];
  await simulate(seed, async (world) => {
    await world.start('machine', program(FILE));
    lines = world.logs('machine');
  });
  return lines;
}

it("derives keys and signatures from the run's seed", async () => {
  const first = await outputOf(1);
  expect(new Set(first).size).toBe(11);
  expect(await outputOf(1)).toEqual(first);
  expect(new Set([...first, ...(await outputOf(2))]).size).toBe(22);
});

it('derives the salts, nonces and padding for an existing key from the seed', async () => {
  const data = Buffer.from('data');
  const rsa = { modulusLength: 768, publicExponent: Uint8Array.of(3), hash: 'SHA-1', saltLength: 16 };
  const keys = [
    { key: real.generateKeyPairSync('rsa-pss', { modulusLength: 512 }).privateKey },
    {
      key: real.generateKeyPairSync('rsa', { modulusLength: 512 }).privateKey,
      padding: real.constants.RSA_PKCS1_PSS_PADDING,
    },
    { key: real.generateKeyPairSync('dsa', { modulusLength: 1024, divisorLength: 160 }).privateKey },
  ];
  const [pss, ecdsa, oaep] = [
    { ...rsa, name: 'RSA-PSS' },
    { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-1' },
    { ...rsa, name: 'RSA-OAEP' },
  ];
  const pssKey = (await real.subtle.generateKey(pss, false, ['sign'])).privateKey;
  const ecdsaKey = (await real.subtle.generateKey(ecdsa, false, ['sign'])).privateKey;
  const { publicKey } = await real.subtle.generateKey(oaep, false, ['encrypt', 'decrypt', 'wrapKey']);
  const secret = await real.subtle.generateKey({ name: 'AES-CBC', length: 128 }, true, ['encrypt']);
  const prime = real.getDiffieHellman('modp1').getPrime();
  const draw = async (): Promise<string[]> =>
    [
      ...[...keys, ecdsaKey].map((key) => crypto.sign('sha1', data, key) as Buffer),
      await crypto.subtle.sign(pss, pssKey, data),
      await crypto.subtle.sign(ecdsa, ecdsaKey, data),
      await crypto.subtle.encrypt(oaep, publicKey, data),
      await crypto.subtle.wrapKey('raw', secret, publicKey, oaep),
      await crypto.subtle.exportKey(
        'raw',
        await crypto.subtle.generateKey({ name: 'AES-CBC', length: 128 }, true, ['encrypt']),
      ),
      crypto.generateKeyPairSync('dh', { prime, publicKeyEncoding: { type: 'spki', format: 'der' } })
        .publicKey as Buffer,
      crypto.generatePrimeSync(64) as ArrayBuffer,
      crypto.randomFillSync(new Uint32Array(6), 2).buffer,
      crypto.randomFillSync(new Uint32Array(6), 2, 3).buffer,
    ].map((bytes) => new Uint8Array(bytes).join());
  const first = await inProgram(draw);
  expect(await inProgram(draw)).toEqual(first);
  expect(new Set([...first, ...(await inProgram(draw, 2))]).size).toBe(2 * first.length);
});

it('generates a Diffie-Hellman key for a safe prime of the requested length', async () => {
  const { publicKey } = await inProgram(() =>
    crypto.generateKeyPairSync('dh', {
      primeLength: 512,
      generator: 5,
      publicKeyEncoding: { type: 'spki', format: 'der' },
    }),
  );
  const parameter = (at: number): bigint =>
    bytesToBigInt(elementAt(publicKey as Buffer, 0, 0, 1, at).content);
  expect(bitLength(parameter(0))).toBe(512);
  expect(real.checkPrimeSync(parameter(0) / 2n)).toBe(true);
  expect(parameter(1)).toBe(5n);
});
