import { expect, it } from 'vitest';
import { simulate } from '../script/simulate.ts';
import { programWith } from '../testing/observed-run.ts';
import { paymentService } from './payments/payment-service.ts';
import { storageService } from './storage/storage-service.ts';

async function statusOf(method: string, url: string): Promise<readonly string[]> {
  let logs: readonly string[] = [];
  await simulate(1, async (world) => {
    await world.start('payments', paymentService({ faults: [] }));
    await world.start('s3', storageService({ faults: [] }));
    await world.start(
      'app',
      programWith(`console.log((await fetch('${url}', { method: '${method}' })).status)`),
    );
    await world.sleep('5s');
    logs = world.logs('app');
  });
  return logs;
}

it.each([
  ['POST', 'https://api.stripe.com/v1/checkout/sessions'],
  ['GET', 'https://api.stripe.com/v1/charges/search'],
  ['GET', 'https://b.s3.amazonaws.com/a?acl'],
])('refuses %s %s, which the real API has', async (method, url) => {
  await expect(statusOf(method, url)).rejects.toThrow('which is not simulated');
});

it.each([
  ['https://api.stripe.com/v1/customers', '200'],
  ['https://api.stripe.com/v1/customers/cus_unknown', '404'],
])('responds to GET %s with %s', async (url, status) => {
  expect(await statusOf('GET', url)).toEqual([status]);
});
