import { expect, it } from 'vitest';
import { bitsOfPrime } from './key-exchange.ts';

it.each([
  ['3006020117020102', 5],
  ['3007020200fb020102', 8],
  [`30818702818100${'ff'.repeat(128)}020102`, 1024],
  [`3082010702820100${'7f'.repeat(256)}020102`, 2047],
  ['', 0],
])('counts the bits of the prime in DH parameters (case %#)', (der, bits) => {
  const pem = `-----BEGIN DH PARAMETERS-----\n${Buffer.from(der, 'hex').toString('base64')}\n-----END DH PARAMETERS-----`;
  expect([pem, Buffer.from(pem), null].map(bitsOfPrime)).toEqual([bits, bits, 0]);
});
