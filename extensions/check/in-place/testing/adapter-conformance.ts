import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { Actor } from '../../experiments/lab/actor.ts';
import { Stores } from '../../experiments/state/stores.ts';
import type { DatabaseKind } from '../../agent/messages/messages.ts';
import { eventually } from './eventually.ts';
import { OpenHub } from './open-hub.ts';

const TEXT: unknown = expect.any(String);

/** A logged-in client of a database that holds a list of items. */
export interface ItemClient {
  add(): Promise<unknown>;
  count(): Promise<number>;
  close(): unknown;
}

/** A server for the conformance test. */
export interface ConformingServer {
  readonly kind: DatabaseKind;
  /** Creates the database without items, and returns the server's port. */
  reset(): Promise<number>;
  connect(port: number): Promise<ItemClient>;
  /** Lists the server's databases, and anything else that a run could leave behind. */
  inventory(): Promise<unknown>;
}

/** Defines the tests that the adapter of every database must pass. */
export function describeAdapter(server: ConformingServer): void {
  let port: number;
  const connect = async (to: number): Promise<ItemClient> => {
    const client = await server.connect(to);
    onTestFinished(async () => void (await client.close()));
    return client;
  };
  /** Uses the original through a connection that ends at once, since PostgreSQL copies only an idle database. */
  const inOriginal = async <T>(work: (client: ItemClient) => Promise<T>): Promise<T> => {
    const client = await server.connect(port);
    return work(client).finally(() => client.close());
  };

  describe(`the adapter for ${server.kind}`, () => {
    beforeEach(async () => {
      port = await server.reset();
      await inOriginal((client) => client.add());
    });

    it.each([false, true])(
      'restores snapshots, and leaves the server as it was (disposable: %s)',
      async (isDisposable) => {
        const inventory = await server.inventory();
        const hub = new OpenHub(server.kind, port, { isDisposable });
        const client = await connect(await hub.port());
        expect(await client.count()).toBe(1);
        const stores = new Stores();
        for (const copy of hub.main.activeCopies) stores.add(copy.key, copy.store);
        const before = await stores.read();
        await client.add();
        expect(await inOriginal((own) => own.count())).toBe(isDisposable ? 2 : 1);
        expect(stores.changes(before, await stores.read())).toMatchObject([{ added: [{}] }]);
        await stores.restore(before);
        expect(await client.count()).toBe(1);
        await client.add();
        expect(await hub.finish()).toEqual([]);
        expect(await inOriginal((own) => own.count())).toBe(1);
        expect(await server.inventory()).toEqual(inventory);
      },
    );

    it('tells the reads of a request from its writes, and sees their replies', async () => {
      const hub = new OpenHub(server.kind, port);
      const client = await connect(await hub.port());
      await client.count();
      const actor = new Actor('A', 0);
      hub.main.actors.set(1, actor);
      await client.count();
      await client.add();
      expect(actor.calls).toMatchObject([
        { reads: [TEXT], writes: [], result: TEXT, isError: false },
        { writes: [TEXT], result: TEXT, isError: false, isInTransaction: false },
      ]);
    });

    it("starts each worker with the main workspace's data, and keeps the workers apart", async () => {
      const hub = new OpenHub(server.kind, port);
      const setUp = await server.connect(await hub.port());
      await setUp.add();
      await setUp.close();
      await eventually(() => hub.main.activeCopies.length === 0);
      const worker = await connect(await hub.port('worker'));
      await worker.add();
      expect(await worker.count()).toBe(3);
      expect(await (await connect(await hub.port())).count()).toBe(2);
    });

    it('notices a change of the original', async () => {
      const hub = new OpenHub(server.kind, port);
      await (await connect(await hub.port())).count();
      await inOriginal((client) => client.add());
      expect(await hub.finish()).toEqual([expect.stringContaining('has changed during the check')]);
    });
  });
}
