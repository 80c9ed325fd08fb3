import { expect, it } from 'vitest';
import { httpService } from './http-service.ts';
import { post, withService } from './testing/with-service.ts';

it.each([
  [{ routes: undefined }, 'it needs routes'],
  [{ state: [] }, 'state must be an object'],
  [{ state: 1 }, 'state must be an object'],
  [{ faults: 'error' }, 'faults must be a list'],
  [{ idempotencyKey: true }, 'idempotencyKey is the name of a header'],
  [{ webhooks: ' http://shop' }, 'webhooks is a URL'],
  [{ quota: { requests: 0, per: '1s' } }, 'quota is written as'],
  [{ quota: { requests: 1.5, per: '1s' } }, 'quota is written as'],
])('rejects the options %j', (options, message) => {
  expect(() => httpService({ routes: {}, ...(options as object) })).toThrow(`httpService: ${message}`);
});

it('prefers its own host, idempotency key and refusal to those of an OpenAPI file', () => {
  const service = httpService({
    openapi: './testing/parcels.yaml',
    faults: [],
    host: 'own.example',
    idempotencyKey: false,
    quota: { requests: 1, per: '1s' },
    refusal: ({ reason }) => ({ body: reason }),
  });
  return withService(service, async (ask, world) => {
    const send = async () =>
      (await ask('http://own.example/v2/parcels', post({}, { 'X-Idempotency-Key': 'k' }))).body;
    for (const id of ['par_001', 'par_002']) {
      expect({ withinQuota: await send(), beyondQuota: await send() }).toMatchObject({
        withinQuota: { id },
        beyondQuota: 'rateLimit',
      });
      await world.sleep('1s');
    }
  });
});
