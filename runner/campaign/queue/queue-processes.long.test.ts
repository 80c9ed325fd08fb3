import { Queue } from 'bullmq';
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { campaignDocumentSchema } from '../../../reports/testing/document-schemas.ts';
import type { QueuedCampaign } from './queued-campaign.ts';
import { CAMPAIGNS, queueOf } from './queued-campaign.ts';
import { LaunchedCommand } from './testing/launched-command.ts';
import { RedisServer } from './testing/redis-server.ts';

const LOCK = fileURLToPath(new URL('../../../examples/lock.ts', import.meta.url));

let redis: RedisServer;
let directory: string;
const started: LaunchedCommand[] = [];

beforeAll(async () => {
  redis = await RedisServer.start();
});
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'lockstep-queue-'));
  cpSync(LOCK, join(directory, 'lock.ts'));
  return async () => {
    for (const command of started.splice(0)) {
      command.signal('SIGKILL');
      await command.ended;
    }
    rmSync(directory, { recursive: true, force: true });
  };
});
afterAll(() => redis.remove());

function launch(...argv: string[]): LaunchedCommand {
  const command = new LaunchedCommand(directory, argv);
  started.push(command);
  return command;
}

/** A campaign's document without durations, rates and paths. */
function comparable(text: string): unknown {
  return JSON.parse(text, (key, value: unknown) => {
    const differs = ['eventsPerSecond', 'virtualPerReal', 'realMs', 'files', 'rerun', 'replay', 'page'];
    const isPath = ['scenario', 'trace', 'report'].includes(key) && String(value).includes('/');
    return differs.includes(key) || isPath ? undefined : value;
  });
}

it('a queued campaign gives the same result as a single machine', async () => {
  // The first failure of these seeds has the fewest events, so no other is shrunk, however the seeds are
  // distributed.
  const campaign = ['--system', './lock.ts', '--seeds', '5..64', '--json'];
  const worker = launch('worker', '--queue', redis.url, '--jobs', '1');
  const queued = launch('campaign', ...campaign, '--out', 'queued', '--queue', redis.url);
  expect(await queued.ended, queued.stderr).toBe(1);
  const whole = launch(...campaign, '--out', 'whole', '--jobs', '1');
  expect(await whole.ended, whole.stderr).toBe(1);
  expect(comparable(queued.stdout)).toEqual(comparable(whole.stdout));
  const { failures } = campaignDocumentSchema.parse(JSON.parse(queued.stdout));
  expect(existsSync(join(directory, failures[0]?.files.trace ?? ''))).toBe(true);
  worker.signal('SIGINT');
  expect(await worker.ended).toBe(0);
  expect(worker.stdout).toContain('60 runs completed for lock, seeds 5..64, 1 failure shrunk');
});

/** Six processes start, and locks have to expire, on a machine that may be busy. */
const TIMEOUT_MS = 300_000;

it(
  'a queued campaign counts every seed once, even if workers or the server fail',
  { timeout: TIMEOUT_MS },
  async () => {
    const text = readFileSync(LOCK, 'utf8').replace(
      'lockSystem({ saves: false })',
      'lockSystem({ saves: true })',
    );
    writeFileSync(join(directory, 'lock.ts'), text);
    const campaign = ['--system', './lock.ts', '--seeds', '1..60', '--duration', '1h', '--json'];
    const worker = (): LaunchedCommand => launch('worker', '--queue', redis.url, '--jobs', '1');
    const workers = [worker(), worker(), worker(), worker()] as const;
    await Promise.all(workers.map((each) => each.waitForOutput('waiting for campaigns')));
    const queued = launch(...campaign, '--out', 'queued', '--queue', redis.url);
    await allAtOnce(workers.length);
    const [first, second, third, fourth] = workers;
    first.signal('SIGKILL');
    second.signal('SIGKILL');
    third.signal('SIGSTOP');
    const whole = launch(...campaign, '--out', 'whole', '--jobs', '1');
    await redis.stop();
    await fourth.waitForOutput('retrying');
    await redis.resume();
    await fourth.waitForOutput('responds again');
    await until(async () => (await redis.locks()) <= 2);
    third.signal('SIGCONT');
    expect(await queued.ended, queued.stderr).toBe(0);
    expect(await whole.ended, whole.stderr).toBe(0);
    expect(comparable(queued.stdout)).toEqual(comparable(whole.stdout));
    expect(queued.stderr).toContain('responds again');
    await Promise.all(
      [third, fourth].map((each) => each.waitForOutput('runs completed for lock, seeds 1..60')),
    );
  },
);

async function until(condition: () => Promise<boolean>): Promise<void> {
  while (!(await condition())) await sleep(100);
}

/**
 * Holds back all workers until the given number has connected. Each then has one range in progress and the
 * next one reserved.
 */
async function allAtOnce(workers: number): Promise<void> {
  const options = { connection: { url: redis.url } };
  const campaigns = new Queue(CAMPAIGNS, options);
  await until(async () => (await campaigns.getJobs(['waiting'])).length > 0);
  const [job] = await campaigns.getJobs(['waiting']);
  const queue = new Queue(queueOf(job?.data as QueuedCampaign), options);
  await queue.pause();
  await until(async () => (await queue.getWorkersCount()) === workers);
  await queue.resume();
  await until(async () => (await redis.locks()) === 2 * workers);
  await Promise.all([campaigns.disconnect(), queue.disconnect()]);
}
