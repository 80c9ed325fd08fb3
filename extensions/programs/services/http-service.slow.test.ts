import { describe, expect, it } from 'vitest';
import { SECOND, always, createWorld, defineSystem } from '../../../sim/index.ts';
import { loadPrograms } from '../runtime/load-programs.ts';
import type { ScriptWorld } from '../script/script-world.ts';
import { runToEnd } from '../runtime/settle.ts';
import type { ProgramProcess } from '../../../platform/programs/loadable-process.ts';
import { paymentService } from './payments/payment-service.ts';
import { httpService } from './http-service.ts';
import type { HttpServiceOptions } from './http-service.ts';
import { SERVICE_FAULTS } from './service-faults.ts';
import type { ServiceFault, ServiceNote } from './service-faults.ts';
import { caller, post, withService } from './testing/with-service.ts';

const URL = 'https://api.mail.example/messages';

const mail = (options: HttpServiceOptions<{ sent: unknown[] }> = {}) =>
  httpService({
    host: ['api.mail.example', '*.files.example:9000'],
    state: { sent: [] as unknown[] },
    routes: {
      'POST /messages': ({ body, state, id, webhook }) => {
        const message = { id: id('m') };
        state.sent.push(body);
        webhook(message);
        return { status: 201, body: message };
      },
      'GET /messages/{id}': ({ params, query }) => ({ body: { ...params, ...query } }),
      'GET /messages/latest': () => ({ body: 'none' }),
    },
    webhooks: 'http://shop:8080/',
    faults: [],
    ...options,
  });

const hooksIn = (world: ScriptWorld) =>
  (world.state('shop') as { hooks: { id: string; at: number }[] }).hooks;

describe('a service', () => {
  it('is reached by its hosts and its name, with and without TLS', async () => {
    await withService(mail(), async (ask) => {
      for (const origin of ['https://api.mail.example', 'http://api', 'https://eu.files.example:9000'])
        expect(await ask(`${origin}/messages/a%20b?full=1`)).toMatchObject({
          body: { id: 'a b', full: '1' },
        });
      expect(await ask(`${URL}/latest`)).toMatchObject({ body: 'none' });
      expect(await ask('http://api/other')).toMatchObject({ status: 404 });
      expect((await ask('https://api.other.example/')).error).toContain(
        "httpService({ host: 'api.other.example'",
      );
    });
  });

  it('exposes its state, keeps it through an outage, and resets it for each run', async () => {
    const service = mail();
    for (const seed of [1, 2]) {
      await withService(
        service,
        async (ask, world) => {
          const form = { 'content-type': 'application/x-www-form-urlencoded' };
          await ask(URL, { method: 'POST', headers: form, body: 'to[]=ann&to[]=bob&tags[kind]=bill' });
          await world.crash('api');
          await world.restart('api');
          await world.sleep('1s');
          expect(world.state('api')).toEqual({ sent: [{ to: ['ann', 'bob'], tags: { kind: 'bill' } }] });
        },
        seed,
      );
    }
  });

  it('rejects requests beyond its quota until the Retry-After time', async () => {
    await withService(mail({ quota: { requests: 2, per: '10s' } }), async (ask, world) => {
      await ask(URL, post(1));
      await world.sleep('3s');
      await ask(URL, post(2));
      expect(await ask(URL, post(3))).toMatchObject({ status: 429, headers: { 'retry-after': '7' } });
      await world.sleep('7s');
      expect((await ask(URL, post(4))).status).toBe(201);
      expect((await ask(URL, post(5))).status).toBe(429);
      expect(world.state('api')).toEqual({ sent: [1, 2, 4] });
    });
  });

  it('executes a request with an idempotency key only once, if such keys are enabled', async () => {
    const key = { 'Idempotency-Key': 'k' };
    await withService(mail({ idempotencyKey: 'Idempotency-Key' }), async (ask, world) => {
      await world.call('api', 'mishap', 'lostAnswer');
      expect((await ask(URL, post(1, key))).status).not.toBe(201);
      expect(await ask(URL, post(1, key))).toMatchObject({ status: 201, body: { id: 'm1' } });
      expect(await ask(URL, post(2, key))).toMatchObject({ status: 422 });
      await world.call('api', 'fault', 'slowAnswer');
      const both = await Promise.all([1, 2].map(() => ask(URL, post(3, { 'Idempotency-Key': 'l' }))));
      expect(both.map(({ status }) => status).sort()).toEqual([201, 409]);
      expect(world.state('api')).toEqual({ sent: [1, 3] });
    });
    await withService(mail(), async (ask, world) => {
      for (let times = 0; times < 2; times += 1) await ask(URL, post(1, key));
      expect(world.state('api')).toEqual({ sent: [1, 1] });
    });
  });

  it('executes a request whose response it loses, but not one that it fails or rate-limits', async () => {
    await withService(mail(), async (ask, world) => {
      const after = async (fault: ServiceFault) => {
        await world.call('api', 'mishap', fault);
        const { status, error } = await ask(URL, post(fault));
        return status ?? error;
      };
      const lost = new Set<unknown>();
      for (let times = 0; times < 12; times += 1) lost.add(await after('lostAnswer'));
      expect(lost).toEqual(new Set([504, 'TimeoutError', 'read ECONNRESET']));
      expect([500, 503]).toContain(await after('error'));
      expect(await after('rateLimit')).toBe(429);
      expect(world.state('api')).toEqual({ sent: Array.from({ length: 12 }, () => 'lostAnswer') });
    });
  });

  it.each([
    [{ routes: { '/messages': () => ({}) } }, "a route is named as 'POST /orders/{id}', and not '/messages'"],
    [{ host: 'https://api.example' }, "host must be a name such as 'api.example.com'"],
    [{ faults: ['lost'] }, "there is no fault 'lost'; available: rateLimit,"],
    [{ faults: ['lost'] }, "there is no fault 'lost'; available: rateLimit,"],
    [{ mishaps: [] }, "there is no option 'mishaps'"],
    [{ quota: { requests: 5, per: 1000 } }, 'quota.per must be a duration'],
    [{ webhook: '' }, "there is no option 'webhook'"],
  ])('rejects the invalid options %j', (options, message) => {
    expect(() => mail(options as object)).toThrow(`httpService: ${message}`);
  });

  it('ends the run at an unimplemented parameter, even if the caller would ignore the error', async () => {
    const url = 'https://api.stripe.com/v1/charges?transfer_group=g';
    const list = (service: ProgramProcess) =>
      withService(service, async (ask) => expect((await ask(url)).status).toBe(200));
    await expect(list(paymentService({ faults: [] }))).rejects.toThrow(
      'with the parameter transfer_group, which is not simulated',
    );
    await list(paymentService({ faults: [], ignoreParameters: ['transfer_group'] }));
  });

  it('names a route that returns a body instead of a response', async () => {
    const service = mail({ routes: { 'GET /': () => ({ id: 1 }) as object } });
    await expect(withService(service, async (ask) => void (await ask('http://api/')))).rejects.toThrow(
      'the route for GET / must return { status, headers, body }',
    );
  });
});

describe('webhooks', () => {
  it.each<[ServiceFault, readonly string[]]>([
    ['repeatedWebhook', ['m1', 'm1', 'm2']],
    ['reorderedWebhook', ['m2', 'm1']],
    // The service keeps their order, so the second one waits.
    ['lateWebhook', ['m1', 'm2']],
  ])('arrive in the order and number that the fault %s causes', async (fault, ids) => {
    await withService(mail(), async (ask, world) => {
      await world.call('api', 'mishap', fault);
      for (const body of [1, 2]) await ask(URL, post(body));
      if (fault === 'lateWebhook') expect(hooksIn(world)).toEqual([]);
      await world.sleep(fault === 'lateWebhook' ? '31s' : '4s');
      expect(hooksIn(world).map(({ id }) => id)).toEqual(ids);
    });
  });

  it('are retried until they are acknowledged, also after an outage', async () => {
    await withService(mail(), async (ask, world) => {
      await world.call('shop', 'fail', 3);
      await ask(URL, post(1));
      await world.sleep('4s');
      await world.crash('api');
      await world.restart('api');
      await world.sleep('20s');
      expect(hooksIn(world).map(({ at }) => at)).toEqual([0, 1, 3, 8]);
    });
  });
});

describe('the seeds of a system with a mock service', () => {
  /** Returns the service faults of several runs, and whether any occurred after the fault phase. */
  async function drawn(
    faults: readonly ServiceFault[],
  ): Promise<{ kinds: Set<ServiceFault>; isLate: boolean }> {
    const system = defineSystem({
      nodes: { api: mail({ faults }), shop: caller },
      requests: { shop: [{ url: URL, json: 1 }] },
      faults: [],
      duration: 4 * SECOND,
      recovery: 4 * SECOND,
      properties: [always('there are nodes', ({ nodes }) => nodes.length > 0)],
    });
    await loadPrograms(system);
    const found = { kinds: new Set<ServiceFault>(), isLate: false };
    for (let seed = 1; seed <= 12; seed += 1) {
      const world = createWorld({
        ...system.build(system.generate(seed), true),
        watch: (view) => ({
          onNote(_node, note) {
            const told = note as ServiceNote;
            if (told.kind !== 'mishap') return;
            found.kinds.add(told.mishap);
            found.isLate ||= view.now >= view.recoveryFrom;
          },
        }),
      });
      await runToEnd(world);
    }
    return found;
  }

  it('inject every kind of service fault, and none during recovery', async () => {
    expect(await drawn(SERVICE_FAULTS)).toEqual({ kinds: new Set(SERVICE_FAULTS), isLate: false });
  });

  it('inject only the service faults that are listed', async () => {
    expect((await drawn(['error', 'lateWebhook'])).kinds).toEqual(new Set(['error', 'lateWebhook']));
  });
});
