import { describe, expect, it } from 'vitest';
import { addressOf, Deployment, settings } from './testing/deployment.ts';

const SECOND = 1_000_000;

function sentTo(deployment: Deployment, to: number): string[] {
  return deployment.sent.filter((message) => message.to === to).map(({ message }) => message.kind);
}

describe('discovery', () => {
  it('contacts the seeds first, then the lookup services (S0.2)', () => {
    const deployment = new Deployment([settings({ seeds: [7, 8], services: [9] })]).start(0);
    expect(deployment.sent.map(({ to, message }) => [to, message.kind])).toEqual([
      [7, 'hello'],
      [8, 'hello'],
      [9, 'register'],
    ]);
    deployment.advance(SECOND);
    expect(sentTo(deployment, 9)).toEqual(['register', 'register', 'lookup']);
  });

  it('queries the lookup services at once when there are no seeds (S0.2)', () => {
    const deployment = new Deployment([settings({ services: [9] })]).start(0);
    expect(deployment.sent.map(({ to, message }) => [to, message.kind])).toEqual([
      [9, 'register'],
      [9, 'lookup'],
    ]);
  });

  it('retries a seed forever, with a delay no longer than the configured maximum (#1523)', () => {
    const deployment = new Deployment([settings({ seeds: [7] })]).start(0);
    deployment.advance(24 * 3600 * SECOND);
    const forwarding = deployment.sent.filter(({ to }) => to === 7).map(({ due }) => due);
    const gaps = forwarding.slice(1).map((at, i) => at - (forwarding[i] ?? 0));
    expect(Math.max(...gaps)).toBeLessThanOrEqual(16 * SECOND + 0.2 * SECOND);
    expect(gaps.slice(0, 4).every((gap, i) => gap <= 2 * 0.5 * 2 ** i * SECOND + 0.2 * SECOND)).toBe(true);
    expect(forwarding.length).toBeGreaterThan((24 * 3600) / 17);
    expect(forwarding.length).toBeLessThan((24 * 3600) / 8 + 10);
  });

  it('finds a seed that starts an hour late, within one maximum retry delay (#1523)', () => {
    const deployment = new Deployment([settings({ seeds: [1] }), settings({})]).start(0);
    deployment.advance(3600 * SECOND);
    deployment.start(1).advance(17 * SECOND);
    expect(deployment.contacts(0).map(({ node }) => node)).toEqual([1]);
  });

  it('resets its retry delay when a new node appears', () => {
    const deployment = new Deployment([settings({ seeds: [7] }), settings({})]).start(0);
    deployment.advance(600 * SECOND);
    const { length } = deployment.sent;
    deployment.receive(0, 1, hello(1)).advance(4 * SECOND);
    expect(deployment.sent.slice(length).filter(({ to }) => to === 7).length).toBeGreaterThan(1);
  });

  it('neither answers nor records a hello of its own node', () => {
    const deployment = new Deployment([settings({})]).start(0);
    deployment.receive(0, 0, hello(0)).receive(0, 0, { ...hello(0), kind: 'hello-answer', contacts: [] });
    expect(deployment.sent).toEqual([]);
    expect(deployment.notes).toEqual([]);
  });

  it('learns of other nodes from those that it knows', () => {
    const seeds = settings({ seeds: [0] });
    const deployment = new Deployment([settings({}), seeds, seeds, seeds]);
    for (const { id } of deployment.members) deployment.start(id);
    deployment.advance(5 * SECOND);
    for (const { id } of deployment.members) {
      expect(deployment.contacts(id).map(({ node }) => node)).toEqual(
        [0, 1, 2, 3].filter((node) => node !== id),
      );
    }
  });

  it("keeps requesting to join a contact's cluster until it has joined", () => {
    const deployment = new Deployment([settings({ seeds: [1] }), settings({})]);
    deployment.member(1).cluster = 77;
    deployment
      .start(0)
      .start(1)
      .stopSearch(1)
      .advance(10 * SECOND);
    const [first, ...more] = deployment.member(0).joined;
    expect(first).toEqual({ node: 1, address: addressOf(1), incarnation: 1001, cluster: 77 });
    expect(more.length).toBeGreaterThan(1);
    deployment.member(0).cluster = 77;
    deployment.advance(40 * SECOND);
    const { length } = deployment.sent;
    deployment.advance(600 * SECOND);
    expect(deployment.sent.length).toBe(length);
  });

  it('refuses nodes of another deployment, sends them no contacts, and reports each once', () => {
    const deployment = new Deployment([
      settings({ seeds: [1, 2] }),
      settings({ deployment: 'prod' }),
      settings({}),
    ]);
    for (const { id } of deployment.members) deployment.start(id);
    deployment.advance(60 * SECOND);
    expect(deployment.contacts(0).map(({ node }) => node)).toEqual([2]);
    expect(deployment.contacts(1)).toEqual([]);
    expect(deployment.notes.filter(({ by }) => by === 0)).toEqual([
      {
        by: 0,
        kind: 'contact-refused',
        node: 1,
        code: 'OTHER_DEPLOYMENT',
        message:
          "node 1 at 'tls:ctrl1.example:1280' belongs to the deployment 'prod', not to 'test': correct the seeds, or its deployment",
      },
    ]);
    deployment.receive(0, 1, { ...hello(1), deployment: 'prod' });
    expect(deployment.sent.at(-1)?.message).toMatchObject({ kind: 'hello-answer', contacts: [] });
  });

  it.each([
    ['MALFORMED_ADDRESS', { address: 'ctrl1:1280' }],
    ['MALFORMED_IDENTITY', { incarnation: 0 }],
    ['MALFORMED_IDENTITY', { cluster: -1 }],
    ['ADDRESS_TAKEN', { address: addressOf(0) }],
    ['ADDRESS_TAKEN', { address: addressOf(2) }],
  ])('rejects an introduction with %s: %o (#2922)', (code, part) => {
    const deployment = new Deployment([settings({})]).start(0).receive(0, 2, hello(2));
    deployment.receive(0, 1, { ...hello(1), ...part });
    expect(deployment.contacts(0).map(({ node }) => node)).toEqual([2]);
    expect(deployment.notes).toMatchObject([{ kind: 'contact-refused', node: 1, code }]);
    expect(deployment.member(0).joined).toEqual([]);
  });

  it('ignores the nodes of other deployments and the invalid addresses that a lookup service returns', () => {
    const deployment = new Deployment([settings({ services: [9] })]).start(0);
    const right = { node: 5, address: addressOf(5), deployment: 'test' };
    const contacts = [
      { ...right, node: -1 },
      { ...right, node: 1.5 },
      { ...right, node: 1e9 },
      { ...right, address: 'tls:ctrl5' },
      { ...right, deployment: 'prod' },
      { ...right, node: 0 },
      right,
      right,
    ];
    deployment.receive(0, 9, { kind: 'lookup-answer', contacts });
    expect(deployment.sent.slice(2).map(({ to, message }) => [to, message.kind])).toEqual([[5, 'hello']]);
    expect(deployment.notes).toEqual([
      { by: 0, kind: 'hints-refused', from: 9, count: 5, message: "'-1' is no node" },
    ]);
    expect(deployment.contacts(0)).toEqual([]);
  });

  it('limits its table of nodes, and still finds a real node among a stream of false addresses', () => {
    const deployment = new Deployment([settings({ services: [9] }), settings({})]);
    let next = 100;
    deployment.lookup = () => {
      const wrong = Array.from({ length: 200 }, () => {
        next += 1;
        return { node: next, address: addressOf(next), deployment: 'test' };
      });
      return [...wrong, { node: 1, address: addressOf(1), deployment: 'test' }];
    };
    deployment
      .start(0)
      .start(1)
      .advance(600 * SECOND);
    expect(deployment.member(0).running?.discovery.known.length).toBeLessThanOrEqual(64);
    expect(deployment.contacts(0).map(({ node }) => node)).toEqual([1]);
  });

  it('drops contacts that stopped responding long ago, and keeps only the seeds', () => {
    const deployment = new Deployment([settings({ seeds: [1] }), settings({}), settings({ seeds: [0] })]);
    deployment
      .start(0)
      .start(1)
      .start(2)
      .advance(5 * SECOND);
    expect(deployment.contacts(0).map(({ node }) => node)).toEqual([1, 2]);
    deployment
      .stop(1)
      .stop(2)
      .advance(600 * SECOND);
    expect(deployment.contacts(0)).toEqual([]);
    expect(deployment.member(0).running?.discovery.known.map(({ node }) => node)).toEqual([1]);
  });

  it('restarts the search when a member loses its leader, and stops once there is one (S4.5)', () => {
    const deployment = new Deployment([settings({ seeds: [1], services: [9] }), settings({})]);
    deployment.member(0).cluster = deployment.member(1).cluster = 77;
    const lookups = (): number => sentTo(deployment, 9).filter((kind) => kind === 'lookup').length;
    const greetings = (): number => sentTo(deployment, 1).filter((kind) => kind === 'hello').length;
    deployment.start(0).start(1).stopSearch(0).stopSearch(1);
    deployment.advance(60 * SECOND);
    const before = { lookups: lookups(), greetings: greetings() };
    deployment.rediscover(0).advance(60 * SECOND);
    expect(greetings()).toBeGreaterThan(before.greetings + 4);
    expect(lookups()).toBeGreaterThan(before.lookups + 3);
    expect(deployment.contacts(0).map(({ node }) => node)).toEqual([1]);
    expect(deployment.member(0).joined).toEqual([]);
    deployment.stopSearch(0).advance(40 * SECOND);
    const after = { lookups: lookups(), greetings: greetings() };
    deployment.advance(600 * SECOND);
    expect({ lookups: lookups(), greetings: greetings() }).toEqual(after);
  });

  it('also contacts the other members when it loses its leader (S4.5)', () => {
    const deployment = new Deployment([settings({}), settings({}), settings({})]);
    for (const { id } of deployment.members) deployment.member(id).cluster = 77;
    deployment
      .start(0)
      .start(1)
      .start(2)
      .stopSearch(0)
      .stopSearch(1)
      .stopSearch(2)
      .advance(60 * SECOND);
    expect(deployment.contacts(0)).toEqual([]);
    deployment.rediscover(0, [0, 1, 2]).advance(SECOND);
    expect(deployment.contacts(0).map(({ node }) => node)).toEqual([1, 2]);
  });

  it('contacts a member after losing its leader even if that member was about to be dropped from its table (S4.5)', () => {
    const toForget = 6;
    const deployment = new Deployment([settings({}), settings({}), settings({})]);
    for (const { id } of deployment.members) deployment.member(id).cluster = 77;
    deployment.start(0).rediscover(0, [0, 1, 2]);
    const missed = (): number =>
      deployment.member(0).running?.discovery.known.find(({ node }) => node === 1)?.missed ?? -1;
    for (let waited = 0; missed() < toForget && waited < 100; waited += 1) deployment.advance(SECOND);
    expect(missed()).toBe(toForget);
    const before = sentTo(deployment, 1).length;
    deployment.rediscover(0, [0, 1, 2]);
    expect(sentTo(deployment, 1).length).toBe(before + 1);
  });

  it('keeps its entry in the registries for as long as it runs', () => {
    const deployment = new Deployment([settings({ services: [9] })]);
    deployment.member(0).cluster = 77;
    deployment
      .start(0)
      .stopSearch(0)
      .advance(3600 * SECOND);
    const entered = deployment.sent.filter(({ message }) => message.kind === 'register');
    const gaps = entered.slice(1).map(({ due }, i) => due - (entered[i]?.due ?? 0));
    expect(Math.max(...gaps)).toBeLessThanOrEqual(16 * SECOND + 0.2 * SECOND);
    expect(entered.length).toBeGreaterThan(3600 / 17);
    expect(sentTo(deployment, 9).filter((kind) => kind === 'lookup')).toHaveLength(1);
  });

  it('logs an event when it finds two clusters in one deployment', () => {
    const deployment = new Deployment([settings({})]).start(0);
    deployment.receive(0, 1, { ...hello(1), cluster: 77 }).receive(0, 2, { ...hello(2), cluster: 77 });
    expect(deployment.notes).toEqual([]);
    deployment.receive(0, 3, { ...hello(3), cluster: 88 }).receive(0, 3, { ...hello(3), cluster: 88 });
    expect(deployment.notes).toEqual([{ by: 0, kind: 'rival-cluster', node: 3, known: 77, cluster: 88 }]);
  });
});

function hello(node: number): {
  readonly kind: 'hello';
  readonly deployment: string;
  readonly address: string;
  readonly incarnation: number;
  readonly cluster: number;
} {
  return {
    kind: 'hello',
    deployment: 'test',
    address: addressOf(node),
    incarnation: 1000 + node,
    cluster: 0,
  };
}
