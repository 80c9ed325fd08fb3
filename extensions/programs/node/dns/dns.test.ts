import type real from 'node:dns';
import { expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '../../../../sim/index.ts';
import { program } from '../../runtime/current.ts';
import type { ScriptWorld } from '../../script/script-world.ts';
import { simulate } from '../../script/simulate.ts';
import { inlineProgram } from '../../testing/inline-program.ts';
import { dnsModule, lookup } from './dns.ts';

/** Runs a script on the node `test`, next to the node `db`. */
async function withDns(script: (dns: typeof real, world: ScriptWorld) => Promise<void>): Promise<void> {
  await simulate(1, async (world) => {
    await world.start(
      'db',
      inlineProgram(() => ({})),
    );
    await script(dnsModule() as typeof real, world);
  });
}

/** Resolves to the arguments of a function's callback. */
const resultOf = (call: (...given: never[]) => unknown, ...given: unknown[]) =>
  new Promise<unknown[]>(
    (resolve) => void Reflect.apply(call, null, [...given, (...result: unknown[]) => resolve(result)]),
  );

it('looks up the names of nodes in the requested family', () =>
  withDns(async () => {
    for (const [given, ...found] of [
      [['db'], '10.0.0.2', 4],
      [['db', 6], '::ffff:10.0.0.2', 6],
      [['localhost', { family: 'IPv6' }], '::1', 6],
      [['test'], '10.0.0.1', 4],
      [['db', { all: true }], [{ address: '10.0.0.2', family: 4 }]],
    ] as const)
      expect(await resultOf(lookup, ...given)).toEqual([null, ...found]);
    expect(await resultOf(lookup, 'none')).toMatchObject([
      { code: 'ENOTFOUND', errno: -3008, hostname: 'none' },
    ]);
  }));

it('refuses an empty name', () =>
  withDns(() => {
    expect(() => lookup('', () => undefined)).toThrow('non-empty');
  }));

it('names the node and the service of an address, if there are any', () =>
  withDns(async ({ lookupService, promises }) => {
    for (const [address, port, ...names] of [
      ['10.0.0.2', 443, 'db', 'https'],
      ['::ffff:127.0.10.20', 9, 'localhost', '9'],
      ['::ffff:10.0.0.2', 9, 'db', '9'],
    ])
      expect(await resultOf(lookupService, address, port)).toEqual([null, ...names]);
    for (const address of ['10.0.0.0', '110.0.0.2', `10.0.0.${program().kernel.nodes.length + 1}`])
      expect(await resultOf(lookupService, address, 9)).toMatchObject([{ code: 'ENOTFOUND' }]);
    expect(() => void Reflect.apply(promises.lookupService, null, ['127.0.0.1'])).toThrow(
      'must be specified',
    );
  }));

it('resolves the records of nodes without a DNS server, except during an outage', () =>
  withDns(async ({ promises, NOTFOUND }, world) => {
    const resolver = new promises.Resolver({ tries: 2 ** 31 - 1 });
    const failureOf = (host: string) => resolver.resolveMx(host).catch(String);
    expect(await promises.resolve4('db', { ttl: true })).toEqual([{ address: '10.0.0.2', ttl: 60 }]);
    expect(await promises.reverse('10.0.0.2')).toEqual(['db']);
    expect(await failureOf('db')).toBe('Error: queryMx ENODATA db');
    for (const host of ['none', '127.0.0.1.test', 'x127.0.0.1', '10.0.0.2.test'])
      expect(await failureOf(host)).toContain(`${NOTFOUND} ${host}: no node has this name`);
    const cancelled = failureOf('db');
    resolver.cancel();
    expect(await cancelled).toBe('Error: queryMx ECANCELLED db');
    await world.inject({ kind: 'isolate', node: 'test', only: 'dns', for: SECOND });
    expect(await failureOf('db')).toBe('Error: queryMx ESERVFAIL db');
    expect(await resultOf(lookup, 'db')).toMatchObject([{ code: 'EAI_AGAIN', errno: -3001 }]);
    expect(await resultOf(lookup, 'localhost')).toMatchObject([null, '127.0.0.1', 4]);
  }));

it.each([
  [{ timeout: 100, tries: 2 }, '53@0 54@100 53@200 54@400 ETIMEOUT@600'],
  [{ tries: 1 }, '53@0 54@2000 ETIMEOUT@4000'],
])('queries its servers in turn with %j, and ignores responses with another id', (options, expected) =>
  withDns(async ({ promises }, world) => {
    const { ports } = program().kernel;
    const start = world.now;
    const events: string[] = [];
    const log = (event: unknown) =>
      events.push(`${String(event)}@${Math.round((world.now - start) / MILLISECOND)}`);
    for (const port of [53, 54])
      ports.listenForDatagrams(port, (from, query) => {
        log(port);
        ports.send(from, { ...query, port: query.sender, data: 'other' });
      });
    const resolver = new promises.Resolver(options);
    resolver.setServers(['127.0.0.1', '127.0.0.1:54']);
    await resolver.resolve4('db').catch(({ code }: NodeJS.ErrnoException) => log(code));
    expect(events.join(' ')).toBe(expected);
  }),
);
