import { setTimeout as sleep } from 'node:timers/promises';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { resultOf } from '../../../cli/testing/fake-backend.ts';
import { cuttableProxy } from './testing/cuttable-proxy.ts';
import { QueueMachine } from './testing/machine.ts';
import { PostgresServer } from './testing/postgres-server.ts';
import { PASSWORD, RedisServer } from './testing/redis-server.ts';
import { freePort } from './testing/ports.ts';

const CAMPAIGN = ['--seeds', '1..200', '--json'];

/** A real server, with a user of its own for the queue, and the troubles that it can have. */
interface TroubledServer {
  readonly url: string;
  readonly troubles: Record<string, () => Promise<unknown>>;
  remove(): Promise<void>;
}

/** The troubles after which the campaign may end with an error, each with the cause that it must then name. */
const CAUSES: Record<string, RegExp | undefined> = {
  // PostgreSQL skips a schema of the search path that the user may not use, so it reports a missing table.
  revoke: /NOPERM|permission denied|can't run this command|does not exist.+user that may create the schema/,
  changePassword: /WRONGPASS|not permitted to log in/,
};

async function troubledRedis(): Promise<TroubledServer> {
  const redis = await RedisServer.start(
    '--user',
    'app',
    'on',
    `>${PASSWORD}`,
    '~bull:lockstep*',
    '&*',
    '+@all',
    '-@admin',
  );
  const forAWhile = async (setting: string, bad: string, good: string) => {
    await redis.execute('CONFIG', 'SET', setting, bad);
    await sleep(3000);
    await redis.execute('CONFIG', 'SET', setting, good);
  };
  return {
    url: redis.url.replace('//:', '//app:'),
    remove: () => redis.remove(),
    troubles: {
      restart: () => redis.stop().then(() => redis.resume()),
      full: () => forAWhile('maxmemory', '1', '0'),
      readOnly: () => forAWhile('min-replicas-to-write', '1', '0'),
      revoke: () => redis.execute('ACL', 'SETUSER', 'app', '-@scripting'),
      async changePassword() {
        await redis.execute('ACL', 'SETUSER', 'app', 'resetpass', '>another');
        await redis.execute('CLIENT', 'KILL', 'USER', 'app');
      },
    },
  };
}

async function troubledPostgres(): Promise<TroubledServer> {
  const postgres = await PostgresServer.start();
  postgres.execute('create user app; grant create on database postgres to app');
  const disconnect = "select pg_terminate_backend(pid) from pg_stat_activity where usename = 'app'";
  const after = (...statements: string[]) =>
    Promise.resolve([...statements, disconnect].map((sql) => postgres.execute(sql)));
  const readOnlyFor = async () => {
    await after('alter user app set default_transaction_read_only = on');
    await sleep(3000);
    await after('alter user app reset default_transaction_read_only');
  };
  return {
    url: postgres.url.replace('lockstep@', 'app@'),
    remove: () => postgres.remove(),
    troubles: {
      restart: () => after(),
      full: () =>
        after('alter user app connection limit 0')
          .then(() => sleep(3000))
          .then(() => after('alter user app connection limit -1')),
      readOnly: readOnlyFor,
      revoke: () => after('revoke all on schema bullmq from app'),
      changePassword: () => after('alter user app nologin'),
    },
  };
}

/** Each trouble begins when a worker reaches its seed. */
const sequences = await fc.sample(
  fc.uniqueArray(
    fc.record({
      seed: fc.oneof(fc.integer({ min: 1, max: 200 }), fc.constant(200)),
      trouble: fc.oneof(
        { weight: 6, arbitrary: fc.constant('kill') },
        { weight: 6, arbitrary: fc.constantFrom('restart', 'full', 'readOnly') },
        { weight: 1, arbitrary: fc.constantFrom(...Object.keys(CAUSES)) },
      ),
    }),
    { minLength: 1, maxLength: 4, selector: ({ seed }) => seed },
  ),
  { seed: 1, numRuns: 50 },
);

/** Runs a campaign with one worker at a time, which is replaced whenever it is killed or has ended. */
async function campaignWith(server: TroubledServer, sequence: (typeof sequences)[number]) {
  const left = new Map(sequence.map(({ seed, trouble }) => [seed, trouble]));
  const cleanups: (() => unknown)[] = [];
  let troubles: Promise<unknown> = Promise.resolve();
  const addWorker = async (): Promise<void> => {
    const proxy = await cuttableProxy(server.url);
    const worker = new QueueMachine(proxy.url);
    cleanups.push(() => worker.leave().then(() => [proxy.cut(), worker.remove()]));
    worker.backend.outcome = (seed) => {
      const trouble = left.get(Number(seed));
      left.delete(Number(seed));
      if (trouble === 'kill') {
        proxy.cut();
        worker.pressCtrlC();
        // A worker that cannot connect at its start ends at once, so the next one starts between two troubles.
        troubles = troubles.then(addWorker).then(() => sleep(1000));
      } else if (trouble !== undefined) troubles = troubles.then(server.troubles[trouble]);
      return resultOf(seed, seed === 7);
    };
    worker.begin();
  };
  await addWorker();
  const starter = new QueueMachine(server.url);
  const code = await starter.start(...CAMPAIGN);
  const ended = {
    code,
    output: starter.stdout + starter.stderr,
    document: code === 1 ? starter.document : null,
  };
  await troubles;
  for (const cleanup of cleanups) await cleanup();
  starter.remove();
  return ended;
}

/** A campaign mostly waits, so several run at once, each with a server of its own. */
const AT_ONCE = 5;

describe.each(sequences.map((_, index) => index).filter((index) => index % AT_ONCE === 0))(
  'from sequence %i',
  (first) => {
    it.concurrent.each(
      sequences
        .slice(first, first + AT_ONCE)
        .map((sequence, index) => [index === 0 ? 'PostgreSQL' : 'Redis', sequence] as const),
    )(
      'a campaign on %s ends with the local result, or with the cause, after %j',
      { timeout: 240_000 },
      async (engine, sequence) => {
        const server = await (engine === 'Redis' ? troubledRedis() : troubledPostgres());
        const alone = new QueueMachine('');
        await alone.run(alone.backend, ...CAMPAIGN);

        const { code, output, document } = await campaignWith(server, sequence).finally(() =>
          server.remove(),
        );

        const causes = sequence.flatMap(({ trouble }) => CAUSES[trouble] ?? []);
        const isExplained = code === 2 && causes.some((cause) => cause.test(output));
        expect(isExplained ? alone.document : document, output).toEqual(alone.document);
        alone.remove();
      },
    );
  },
);

it('a Redis server in cluster mode is refused with the cause', async () => {
  const redis = await RedisServer.start(
    '--cluster-enabled',
    'yes',
    '--cluster-port',
    String(await freePort()),
  );
  await redis.execute('CLUSTER', 'ADDSLOTSRANGE', '0', '16383');
  await expect
    .poll(() => redis.execute('CLUSTER', 'INFO'), { timeout: 20_000 })
    .toContain('cluster_state:ok');
  const starter = new QueueMachine(redis.url);

  const code = await starter.start(...CAMPAIGN).finally(() => redis.remove());

  expect({ code, output: starter.stdout + starter.stderr }).toEqual({
    code: 2,
    output: expect.stringContaining('CROSSSLOT') as unknown,
  });
  starter.remove();
});
