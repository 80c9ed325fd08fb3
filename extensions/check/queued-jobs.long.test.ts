import { describe, expect, it } from 'vitest';
import { accepting, checked } from './testing/stock-service.ts';

const withJob = (delay: number) => ({
  nodes: 'cache: lockstep.redis(),',
  start: `const { Queue, Worker } = await import('bullmq');
    const connection = { host: 'cache' };
    const queue = new Queue('orders', { connection }).on('error', () => {});
    new Worker('orders', () => take(), { connection }).on('error', () => {});`,
  handler: `await queue.add('order', {}, { delay: ${delay}, removeOnComplete: true }); return 202;`,
});

describe('a job in a queue', { timeout: 300_000 }, () => {
  it('leaves the check incomplete if it is still pending when the data are compared', async () => {
    expect(await checked(withJob(20_000))).toMatchObject({
      verdict: 'incomplete',
      omissions: [expect.stringContaining("'unchecked queue orders'")],
    });
  });

  it('may be pending if the accept file allows that', async () => {
    const files = accepting('unchecked queue orders');
    expect(await checked({ ...withJob(20_000), files })).toMatchObject({ omissions: [] });
  });

  it('is no gap if it is done at once', async () => {
    expect(await checked(withJob(0))).toMatchObject({ omissions: [] });
  });
});
