import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { Server } from '../../node/http/http.ts';
import { post, withService } from '../testing/with-service.ts';
import { paymentService } from './payment-service.ts';

const URL = 'http://api/v1/customers';

it("signs a webhook's time and body with its secret", () =>
  withService(paymentService({ faults: [], webhooks: 'http://test', webhookSecret: 'own' }), async (ask) => {
    const arrival = once(new Server().listen(80), 'request');
    const { created } = (await ask(URL, post({}))).body as { created: number };
    const [request] = (await arrival) as [IncomingMessage];
    const signature = createHmac('sha256', 'own')
      .update(`${created}.${await text(request)}`)
      .digest('hex');
    expect(request.headers['stripe-signature']).toBe(`t=${created},v1=${signature}`);
  }));

it("refuses requests with Stripe's error types and codes", () =>
  withService(paymentService({ faults: [] }), async (ask, world) => {
    const message: unknown = expect.any(String);
    const type = 'invalid_request_error';
    expect((await ask('http://api/')).body).toEqual({ error: { type, message } });
    const errors = {
      error: { type: 'api_error' },
      slowAnswer: { type, code: 'idempotency_key_in_use' },
      rateLimit: { type, code: 'rate_limit' },
    };
    for (const [fault, error] of Object.entries(errors)) {
      await world.call('api', 'fault', fault);
      const responses = await Promise.all([1, 2].map(() => ask(URL, post({}, { 'idempotency-key': fault }))));
      expect(responses.map(({ body }) => body)).toContainEqual({ error: { ...error, message } });
    }
  }));
