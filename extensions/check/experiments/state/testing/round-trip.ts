import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import * as fc from 'fast-check';
import { expect, onTestFinished } from 'vitest';
import type {
  HasTestServer,
  TestServer,
} from '../../../../programs/databases/shared/contents/test-server.ts';
import type { Store } from '../store.ts';
import { Stores } from '../stores.ts';

/** Starts the real server of a database node until the test ends, and returns its port on loopback. */
export async function serve(node: { load(): Promise<unknown> }): Promise<number> {
  await node.load();
  const server = (await (node as typeof node & HasTestServer).testServer()) as TestServer;
  const gateway = createServer((client) => server.accept(client)).listen(0, '127.0.0.1');
  onTestFinished(() => (gateway.close(), server.close()));
  await once(gateway, 'listening');
  return (gateway.address() as AddressInfo).port;
}

/**
 * Checks that random data survive being saved, replaced by other data, and restored. `dump` reads the data without the
 * store, in a form that loses nothing. The store must also see a change whenever the dump does.
 */
export async function expectRoundTrips<Data>(
  store: Store,
  data: fc.Arbitrary<Data>,
  server: { fill(data: Data): Promise<unknown>; dump(): Promise<unknown> },
  numRuns = 25,
): Promise<void> {
  const stores = new Stores();
  stores.add('db', store);
  await fc.assert(
    fc.property(data, data, async (original, other) => {
      await server.fill(original);
      const [dump, saved] = [await server.dump(), await stores.read()];
      await server.fill(other);
      const isChanged = JSON.stringify(await server.dump()) !== JSON.stringify(dump);
      expect(stores.changes(saved, await stores.read()).length > 0).toBe(isChanged);
      expect(stores.changes(saved, await stores.restore(saved))).toEqual([]);
      expect(await server.dump()).toEqual(dump);
    }),
    { seed: 1, numRuns, endOnFailure: true },
  );
}

export const TEXT = fc.string({ unit: 'grapheme', maxLength: 8 }).map((text) => text.replaceAll('\0', ''));
export const HEX = fc.uint8Array({ maxLength: 8 }).map((bytes) => Buffer.from(bytes).toString('hex'));
export const integer = (bits: number): fc.Arbitrary<string> =>
  fc.bigInt({ min: -(2n ** BigInt(bits - 1)), max: 2n ** BigInt(bits - 1) - 1n }).map(String);
export const DECIMAL = fc
  .tuple(integer(100), fc.bigInt({ min: 0n, max: 10n ** 20n }))
  .map((parts) => parts.join('.'));
export const TIMESTAMP = fc
  .tuple(
    fc.date({ min: new Date('1971-01-01'), max: new Date('2037-01-01'), noInvalidDate: true }),
    fc.nat(999),
  )
  .map(([date, micros]) => `${date.toISOString().replace('T', ' ').slice(0, -1)}${micros}`);
