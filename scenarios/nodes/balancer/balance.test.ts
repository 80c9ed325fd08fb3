import { describe, expect, it } from 'vitest';
import { BALANCER_PROFILES } from './balancer-settings.ts';
import type { BalancerSettings } from './balancer-settings.ts';
import { haproxyConfiguration } from './testing/haproxy-configuration.ts';
import { simulatedChoices } from './testing/simulated-choices.ts';
import { serverFor } from './balance.ts';

describe("the load balancer's choice of a server (HAProxy's balance setting)", () => {
  const names = ['ctrl1', 'ctrl2', 'ctrl3'];
  const clients = Array.from({ length: 30 }, (_, client) => client);
  const spread = (balance: NonNullable<BalancerSettings['balance']>): readonly number[] => {
    const chosen = simulatedChoices({ ...BALANCER_PROFILES.fast, mode: 'tcp', balance }, names, clients);
    return names.map((name) => chosen.filter((each) => each === name).length);
  };

  it('"first" sends all clients to one server, while the other algorithms spread them', () => {
    expect(spread('first')).toEqual([30, 0, 0]);
    expect(spread('source')).toEqual([10, 10, 10]);
    expect(spread('leastconn')).toEqual([10, 10, 10]);
  });

  it('"random" picks the less busy of two servers, so that the load stays even', () => {
    const counts = spread('random');
    expect(Math.max(...counts) - Math.min(...counts)).toBeLessThanOrEqual(4);
    expect(
      simulatedChoices({ ...BALANCER_PROFILES.fast, mode: 'tcp', balance: 'random' }, names, clients),
    ).not.toEqual(simulatedChoices({ ...BALANCER_PROFILES.fast, mode: 'tcp' }, names, clients));
  });

  it('"random(1)" ignores the load, and more draws balance the servers better', () => {
    const furthest = (draws: number): number => {
      const settings = { ...BALANCER_PROFILES.fast, mode: 'tcp', balance: 'random', draws } as const;
      const chosen = simulatedChoices(settings, names, clients);
      const counts = names.map((name) => chosen.filter((each) => each === name).length);
      return Math.max(...counts) - Math.min(...counts);
    };
    expect(furthest(9)).toBeLessThanOrEqual(1);
    expect(furthest(1)).toBeGreaterThan(furthest(9));
    const settings = { ...BALANCER_PROFILES.fast, mode: 'tcp', balance: 'random', draws: 3 } as const;
    expect(haproxyConfiguration(settings, [])).toContain('  balance random(3)\n');
  });
});

it('prints an HAProxy configuration without httpchk if the balancer only checks TCP connections', () => {
  const settings = { ...BALANCER_PROFILES.fast, mode: 'tcp', check: 'tcp', balance: 'source' } as const;
  const text = haproxyConfiguration(settings, []);
  expect(text).toContain('  balance source\n');
  expect(text).toMatch(/ check\n/);
  expect(text).not.toMatch(/httpchk|http-check|check-ssl/);
});

/** Returns the server for client 9, of two servers with this health. */
function choiceOf(settings: object, health: number, connections: readonly object[] = []): number {
  const fixed = { settings: { ...BALANCER_PROFILES.fast, ...settings } };
  return serverFor({ fixed, backends: [{ health }, { health }], turn: 0, tag: 0, connections } as never, 9);
}

it.each([undefined, 'first', 'source', 'leastconn', 'random'])(
  'chooses no server with balance %s if all are down',
  (balance) => {
    expect(choiceOf({ balance }, 0)).toBeNull();
  },
);

it("counts as load only other clients' connections, and in HTTP mode only those with a pending request", () => {
  const choice = (mode: string, client: number, tag: number) =>
    choiceOf({ balance: 'leastconn', mode }, 9, [{ server: 0, client, tag }]);
  expect({
    otherClient: choice('tcp', 8, 0),
    ownConnection: choice('tcp', 9, 1),
    idleInHttp: choice('http', 8, null),
    pendingInHttp: choice('http', 8, 1),
  }).toEqual({ otherClient: 1, ownConnection: 0, idleInHttp: 0, pendingInHttp: 1 });
});
