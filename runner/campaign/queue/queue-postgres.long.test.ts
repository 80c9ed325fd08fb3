import { describe, expect, it, onTestFinished } from 'vitest';
import { cuttableProxy } from './testing/cuttable-proxy.ts';
import { QueueMachine } from './testing/machine.ts';
import { PostgresServer } from './testing/postgres-server.ts';
import { queueTests } from './testing/queue-tests.ts';

describe('a queued campaign on PostgreSQL', () => {
  let postgres: PostgresServer;
  queueTests(async () => {
    postgres = await PostgresServer.start();
    return postgres;
  });

  // The first connection is left out, because a command that cannot connect at all ends at once.
  it.each([2, 3, 4, 5, 6, 7])(
    'ends although connection %i of the campaign and of its worker is lost as it opens',
    { timeout: 60_000 },
    async (flaky) => {
      const machine = async (): Promise<QueueMachine> => {
        const proxy = await cuttableProxy(postgres.url, flaky);
        const made = new QueueMachine(proxy.url);
        onTestFinished(() => made.leave().then(() => void [proxy.cut(), made.remove()]));
        return made;
      };
      const [starter, worker] = [await machine(), await machine()];
      worker.begin();

      expect(await starter.start('--seeds', `1..${10 + flaky}`), starter.stderr).toBe(1);
    },
  );
});
