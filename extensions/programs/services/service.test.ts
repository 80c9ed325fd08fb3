import { expect, it } from 'vitest';
import { SECOND } from '../../../sim/index.ts';
import type { Stream } from '../../../sim/index.ts';
import { Router } from './routes.ts';
import type { Route } from './routes.ts';
import { PLAIN_KEYS, Service } from './service.ts';
import type { ServiceDefinition } from './service.ts';
import { inService } from './testing/in-service.ts';

const newId: Route<object> = ({ id }) => ({ body: id() });

/** Creates a service that responds with a new id, or with the reason for its refusal. */
function counter(random: Stream, definition: Partial<ServiceDefinition<object>> = {}) {
  const service = new Service<object>(
    {
      state: {},
      router: new Router({ 'POST /a': newId, 'GET /a': newId }),
      faults: [],
      quota: null,
      keyHeader: (_method, path) => (path === '/a' ? 'key' : null),
      keyRules: PLAIN_KEYS,
      webhooks: null,
      webhookHeaders: () => ({}),
      refusal: ({ reason }) => ({ body: reason }),
      ...definition,
    },
    random,
  );
  /** Sends a method, a target and an idempotency key. Returns the status, the body, any further headers and any delay. */
  const send = (line = 'POST /a'): string => {
    const [method = '', target = '', key = ''] = line.split(' ');
    const { response, after } = service.handle({ method, target, headers: { key }, bytes: Buffer.alloc(0) });
    const headers = Object.entries(response?.headers ?? {}).filter(([name]) => name !== 'content-type');
    return [
      response?.status,
      String(response?.bytes),
      ...headers.flat(),
      ...(after === 0 ? [] : [after / SECOND]),
    ].join(' ');
  };
  return { service, send };
}

it('applies a key only to writes, from the end of the first request to the end of its lifetime', () =>
  inService(async ({ world, random }) => {
    const { service, send } = counter(random, { keyRules: { ...PLAIN_KEYS, lifetime: SECOND } });
    expect(['GET /a k', 'GET /a k', 'POST /a', 'POST /a'].map(send)).toEqual([
      '200 1',
      '200 2',
      '200 3',
      '200 4',
    ]);
    service.faults.force('slowAnswer');
    expect(['POST /a k', 'POST /a?b k'].map(send)).toEqual(['200 5 10', '422 keyOfAnother']);
    const replay = '200 5 idempotent-replayed true';
    for (const [ms, expected] of [
      [9999, '409 keyInUse'],
      [1, replay],
      [1000, replay],
      [1, '200 6'],
    ] as const) {
      await world.sleep(ms);
      expect(send('POST /a k')).toBe(expected);
    }
  }));

it('keeps an injected rate limit until its Retry-After time, or until the recovery', () =>
  inService(async ({ world, random, notes, beginRecovery }) => {
    const { service, send } = counter(random);
    service.faults.force('rateLimit');
    for (const [ms, expected] of [
      [5000, '429 rateLimit retry-after 2'],
      [1999, '429 rateLimit retry-after 1'],
      [1, '200 1'],
    ] as const) {
      await world.sleep(ms);
      expect(send()).toBe(expected);
    }
    expect(notes[0]).toBe('rateLimit rejects POST /a for 2 s: other clients have used up the quota');
    service.faults.force('rateLimit');
    beginRecovery();
    expect({ forced: send(), next: send() }).toEqual({
      forced: '429 rateLimit retry-after 2',
      next: '200 2',
    });
  }));

it('has its whole quota again after exactly one period', () =>
  inService(async ({ world, random, notes }) => {
    const { send } = counter(random, { quota: { requests: 1, per: 3 * SECOND } });
    for (const id of [1, 2]) {
      await world.sleep('3s');
      expect({ withinQuota: send(), beyondQuota: send() }).toEqual({
        withinQuota: `200 ${id}`,
        beyondQuota: '429 rateLimit retry-after 3',
      });
    }
    expect(notes[0]).toBe('rejects POST /a for 3 s: the quota is used up');
  }));

it('forgets its keys and its quota when it is restored, and reuses no id', () =>
  inService(({ random }) => {
    const { service, send } = counter(random, { quota: { requests: 1, per: SECOND } });
    for (const id of [1, 1_000_000, 1_000_001]) {
      expect(send('POST /a k')).toBe(`200 ${id}`);
      service.restore({});
    }
  }));

it("sends a webhook to the route's own URL, and none without any URL", () =>
  inService(({ random }) => {
    const route: Route<object> = ({ webhook, query }) => ({ body: webhook(1, query['to']) });
    const { service, send } = counter(random, { router: new Router({ 'POST /a': route }) });
    const sent: unknown[] = [];
    service.webhooks.onDiverted = (webhook) => sent.push(webhook);
    for (const line of ['POST /a', 'POST /a?to=/b?c']) send(line);
    expect(sent).toEqual([{ url: '/b?c', body: '1', headers: { 'content-type': 'application/json' } }]);
  }));

it('rejects what is not a response, and passes the error of a route on', () =>
  inService(({ random }) => {
    const sendTo = (route: () => unknown) =>
      counter(random, { router: new Router({ 'POST /a': route as Route<object> }) }).send;
    for (const result of [null, 200, Promise.resolve({}), { status: 200, json: 1 }])
      expect(sendTo(() => result)).toThrow('must return { status, headers, body }');
    expect(sendTo(() => JSON.parse('{'))).toThrow(SyntaxError);
  }));
