import { describe, expect, it } from 'vitest';
import type { Input, Outbox } from '../../../sim/index.ts';
import { asBalancer } from '../raft-cluster/types.ts';
import type { ClusterTypes } from '../raft-cluster/types.ts';
import { balancerProcess } from './balancer.ts';
import { BALANCER_PROFILES } from './balancer-settings.ts';
import type { BalancerMode, BalancerSettings } from './balancer-settings.ts';
import { haproxyConfiguration } from './testing/haproxy-configuration.ts';

type Message = ClusterTypes['Message'];

const CLIENT = 7;
const OTHER = 8;

/** A test harness for a balancer in front of two servers (nodes 0 and 1). It records all effects. */
class Standing {
  private readonly done: string[] = [];
  private readonly out: Outbox<ClusterTypes> = {
    send: (to, message) => this.done.push(`→${String(to)} ${told(message)}`),
    save: () => this.done.push('save'),
    setTimer: (timer, min) =>
      this.done.push(`${this.process.timers[timer] ?? ''} in ${String(min / 1000)} ms`),
    clearTimer: () => undefined,
    respond: () => this.done.push('respond'),
    note: () => this.done.push('note'),
    halt: () => this.done.push('halt'),
  };
  private readonly process;
  private state: ClusterTypes['State'];
  private tag = 0;
  /** The timers that the last step set. */
  timers: readonly string[] = [];
  readonly atStart: readonly string[];

  constructor(mode: BalancerMode, more: Partial<BalancerSettings> = {}) {
    const settings = { ...BALANCER_PROFILES.fast, mode, ...more };
    this.process = balancerProcess({ servers: [0, 1], settings }, ['ctrl1', 'ctrl2']);
    this.state = this.process.start(9, { kind: 'blank' }, 1, 0, this.out);
    this.atStart = this.done.splice(0);
  }

  step(input: Input<ClusterTypes>): string[] {
    this.done.length = 0;
    this.state = this.process.step(this.state, input, 0, this.out);
    this.timers = this.done.filter((line) => line.includes(' in '));
    return this.done.filter((line) => !line.includes(' in '));
  }

  /** Starts a server's next check, and returns the effects. */
  connect(server: number): string[] {
    return this.step({ kind: 'timer', timer: server });
  }

  /** Completes the check's connection, and returns the effects. */
  check(server: number): string[] {
    this.connect(server);
    return this.from(server, { kind: 'connected', tag: this.tagGiven });
  }

  /** Responds to the check in progress, and returns the effects. */
  answer(server: number, status: 200 | 429): string[] {
    const tag = asBalancer(this.state)?.backends[server]?.check ?? 0;
    return this.from(server, { kind: 'http-response', tag, status, allow: null, body: null });
  }

  /** Runs several checks that all get the same response. */
  checks(server: number, ...statuses: readonly (200 | 429)[]): this {
    for (const status of statuses) {
      this.check(server);
      this.answer(server, status);
    }
    return this;
  }

  from(node: number, message: Message): string[] {
    return this.step({ kind: 'receive', from: node, message });
  }

  /** Sends a client's request, and returns its destination. */
  ask(client: number, tag = (this.tag += 1)): string {
    return this.from(client, { kind: 'read', tag, query: { kind: 'get', key: 1 } }).join();
  }

  /** The tag of the last check or forwarded request. */
  get tagGiven(): number {
    return asBalancer(this.state)?.tag ?? 0;
  }

  /** The tag with which the first client's request was forwarded. */
  get connectionTag(): number {
    return asBalancer(this.state)?.connections[0]?.tag ?? 0;
  }

  get up(): string {
    const backends = asBalancer(this.state)?.backends ?? [];
    return backends.map(({ health }) => (health >= 1 ? 'U' : 'd')).join('');
  }
}

function told(message: Message): string {
  if (message.kind === 'http') return `${message.method} ${message.target}`;
  if (message.kind === 'balancer-refusal') return `${message.reason} (${String(message.tag)})`;
  return message.kind === 'answer' ? `answer (${String(message.tag)})` : message.kind;
}

describe('the load balancer (S3.3)', () => {
  it('staggers the first checks over one interval, and starts each later check an interval after the previous one ends', () => {
    const standing = new Standing('tcp');
    expect(standing.atStart).toEqual(['check ctrl1 in 0 ms', 'check ctrl2 in 250 ms']);
    expect(standing.connect(0)).toEqual(['→0 connect']);
    expect(standing.timers).toEqual(['timeout ctrl1 in 500 ms']);
    const connected: Message = { kind: 'connected', tag: 1 };
    expect(standing.from(0, connected)).toEqual(['→0 GET /health-checks/controller/raft']);
    expect(standing.from(0, connected)).toEqual([]);
    standing.answer(0, 200);
    expect(standing.timers).toEqual(['check ctrl1 in 500 ms']);
  });

  it('applies separate timeouts to connecting and to the response if a check timeout is set', () => {
    const limits = (connectTimeout: number): readonly string[] => {
      const standing = new Standing('tcp', { timeout: 800_000, connectTimeout });
      standing.connect(0);
      const { timers } = standing;
      standing.from(0, { kind: 'connected', tag: 1 });
      return [...timers, ...standing.timers];
    };
    expect(limits(300_000)).toEqual(['timeout ctrl1 in 300 ms', 'timeout ctrl1 in 800 ms']);
    expect(limits(900_000)).toEqual(['timeout ctrl1 in 500 ms', 'timeout ctrl1 in 800 ms']);
  });

  it('uses fastinter while a server is in transition, and downinter while it is down', () => {
    const standing = new Standing('tcp', { fall: 2, rise: 2, fastinter: 100_000, downinter: 900_000 });
    expect(standing.atStart).toEqual(['check ctrl1 in 0 ms', 'check ctrl2 in 50 ms']);
    const pauses = ([200, 429, 429, 429, 200, 200] as const).map((status) => {
      standing.checks(0, status);
      return standing.timers.join();
    });
    expect(pauses).toEqual([500, 100, 900, 900, 100, 500].map((ms) => `check ctrl1 in ${String(ms)} ms`));
  });

  it('treats status 200 as passed, and anything else, including silence, as failed', () => {
    const standing = new Standing('tcp').checks(0, 200).checks(1, 429);
    expect(standing.up).toBe('Ud');
    standing.check(0);
    standing.step({ kind: 'timer', timer: 2 });
    expect(standing.up).toBe('Ud');
    standing.check(0);
    standing.step({ kind: 'timer', timer: 2 });
    expect(standing.up).toBe('dd');
  });

  it('ignores the response to a check that has timed out', () => {
    const standing = new Standing('tcp').checks(0, 200);
    for (const expected of ['UU', 'dU']) {
      standing.check(0);
      const tag = standing.tagGiven;
      standing.step({ kind: 'timer', timer: 2 });
      standing.from(0, { kind: 'http-response', tag, status: 200, allow: null, body: null });
      expect(standing.up).toBe(expected);
    }
  });

  it('sends clients round robin to the servers that are up, and responds NO_SERVER if none is', () => {
    const standing = new Standing('http').checks(0, 200).checks(1, 200);
    expect({ first: standing.ask(CLIENT), second: standing.ask(OTHER), third: standing.ask(CLIENT) }).toEqual(
      { first: '→0 read', second: '→1 read', third: '→0 read' },
    );
    standing.checks(0, 429, 429);
    expect({ first: standing.ask(CLIENT), second: standing.ask(CLIENT) }).toEqual({
      first: '→1 read',
      second: '→1 read',
    });
    standing.checks(1, 429, 429);
    expect(standing.ask(CLIENT, 99)).toBe('→7 NO_SERVER (99)');
  });

  it("returns a response to the client that sent the request, with the client's original request number", () => {
    const standing = new Standing('http');
    standing.ask(CLIENT, 41);
    standing.ask(OTHER, 41);
    expect(standing.from(1, { kind: 'answer', tag: 2, index: 3, answer: null })).toEqual(['→8 answer (41)']);
    expect(standing.from(1, { kind: 'answer', tag: 2, index: 3, answer: null })).toEqual([]);
    expect(standing.from(0, { kind: 'answer', tag: 1, index: 3, answer: null })).toEqual(['→7 answer (41)']);
  });
});

it("forwards operators' requests, and returns the response", () => {
  const standing = new Standing('tcp');
  const wish = { verb: 'transfer-leadership', to: null } as const;
  expect(standing.from(CLIENT, { kind: 'operate', tag: 5, wish })).toEqual(['→0 operate']);
  const outcome = { kind: 'refused', refusal: { code: 'NO_LEADER', found: '', remedy: '' } } as const;
  expect(standing.from(0, { kind: 'operated', tag: 1, outcome })).toEqual(['→7 operated']);
});

describe('the load balancer in tcp mode (S3.4)', () => {
  const answered = (standing: Standing, tag: number): Standing => {
    standing.from(0, { kind: 'answer', tag, index: 1, answer: null });
    return standing;
  };

  it("keeps sending a client's requests to the server of its connection", () => {
    const standing = new Standing('tcp');
    expect(standing.ask(CLIENT)).toBe('→0 read');
    expect(answered(standing, 1).ask(CLIENT)).toBe('→0 read');
  });

  it('opens a new connection for a client that has given up waiting', () => {
    const standing = new Standing('tcp');
    expect({ first: standing.ask(CLIENT, 5), afterGivingUp: standing.ask(CLIENT, 5) }).toEqual({
      first: '→0 read',
      afterGivingUp: '→1 read',
    });
  });

  it('opens a new connection for a client that sends a different request after a refusal', () => {
    const standing = new Standing('tcp');
    const refused = (tag: number): Message => ({ kind: 'refused', tag, reason: 'NOT_LEADER', leader: 1 });
    standing.ask(CLIENT, 5);
    standing.from(0, refused(1));
    expect(standing.ask(CLIENT, 5)).toBe('→0 read');
    standing.from(0, refused(2));
    expect(standing.ask(CLIENT, 6)).toBe('→1 read');
  });

  it('keeps a connection even if its server is marked down', () => {
    const standing = new Standing('tcp').checks(0, 200);
    standing.ask(CLIENT, 5);
    standing.checks(0, 429).check(0);
    expect(standing.answer(0, 429)).toEqual([]);
    expect(standing.up).toBe('dU');
    expect(answered(standing, standing.connectionTag).ask(CLIENT, 6)).toBe('→0 read');
    expect(standing.ask(OTHER, 6)).toBe('→1 read');
  });

  it('closes the connections to a server that is marked down with on-marked-down shutdown-sessions', () => {
    const standing = new Standing('tcp', { shutdownSessions: true }).checks(0, 200);
    standing.ask(CLIENT, 5);
    standing.check(0);
    expect(standing.answer(0, 429)).toEqual([]);
    standing.check(0);
    expect(standing.answer(0, 429)).toEqual(['→7 CLOSED (5)']);
    expect(standing.ask(CLIENT, 5)).toBe('→1 read');
  });

  it('lets a request in progress continue in http mode', () => {
    const standing = new Standing('http').checks(0, 200);
    standing.ask(CLIENT, 5);
    standing.checks(0, 429).check(0);
    expect(standing.answer(0, 429)).toEqual([]);
    expect(standing.from(0, { kind: 'answer', tag: standing.connectionTag, index: 1, answer: null })).toEqual(
      ['→7 answer (5)'],
    );
  });
});

describe('the HAProxy configuration that is printed for the simulated balancer', () => {
  it('matches the golden text', () => {
    const servers = [
      { name: 'ctrl1', address: '192.0.2.1:1280' },
      { name: 'ctrl2', address: '192.0.2.2:1280' },
    ];
    expect(
      haproxyConfiguration(
        { ...BALANCER_PROFILES.standard, mode: 'tcp', connectTimeout: 5_000_000, shutdownSessions: true },
        servers,
      ),
    ).toMatchInlineSnapshot(`
      "backend controllers
        mode tcp
        balance roundrobin
        option httpchk GET /health-checks/controller/raft
        http-check expect status 200
        timeout connect 5000ms
        default-server inter 2000ms fall 3 rise 2 on-marked-down shutdown-sessions check check-ssl verify required ca-file /etc/haproxy/ca.pem
        server ctrl1 192.0.2.1:1280
        server ctrl2 192.0.2.2:1280
      "
    `);
    expect(
      haproxyConfiguration(
        { ...BALANCER_PROFILES.fast, fastinter: 100_000, downinter: 900_000, timeout: 300_000, mode: 'http' },
        servers,
      ),
    ).toMatchInlineSnapshot(`
      "backend controllers
        mode http
        balance roundrobin
        option httpchk GET /health-checks/controller/raft
        http-check expect status 200
        timeout check 300ms
        default-server inter 500ms fastinter 100ms downinter 900ms fall 2 rise 1 check check-ssl verify required ca-file /etc/haproxy/ca.pem
        server ctrl1 192.0.2.1:1280
        server ctrl2 192.0.2.2:1280
      "
    `);
  });
});

describe('a TCP-only health check', () => {
  it('passes once the connection is established, and sends no request', () => {
    const balancer = new Standing('tcp', { check: 'tcp', rise: 1 });
    expect(balancer.check(0)).toEqual([]);
    expect(balancer.timers).toEqual(['check ctrl1 in 500 ms']);
  });
});

describe('a balancer with two clients', () => {
  const read = (tag: number): Message => ({ kind: 'read', tag, query: { kind: 'get', key: 0 } });

  function connected(): Standing {
    const balancer = new Standing('tcp', { shutdownSessions: true });
    for (const client of [CLIENT, OTHER]) balancer.from(client, read(1));
    return balancer;
  }

  it('closes only the connections of the server that is marked down', () => {
    const balancer = connected();
    balancer.check(1);
    expect(balancer.answer(1, 429)).toEqual([expect.stringMatching(`^→${OTHER} `)]);
    expect(balancer.from(0, { kind: 'transferred', tag: 1 })).toEqual([
      expect.stringMatching(`^→${CLIENT} `),
    ]);
  });

  it('keeps a connection after a successful join', () => {
    const balancer = connected();
    expect(balancer.from(1, { kind: 'joined', tag: 2, outcome: { kind: 'joined' } } as Message)).toHaveLength(
      1,
    );
    expect(balancer.from(OTHER, read(2))).toEqual([expect.stringMatching('^→1 ')]);
  });

  it('ignores timeouts and responses without a check, and messages between members', () => {
    const balancer = connected();
    expect({
      timeout: balancer.step({ kind: 'timer', timer: 2 }),
      response: balancer.from(0, { kind: 'connected', tag: 0 }),
      memberMessage: balancer.from(0, { kind: 'timeout-now' } as Message),
    }).toEqual({ timeout: [], response: [], memberMessage: [] });
  });
});

it('round robin gives the old leader one more client after the new one is marked up, as HAProxy does', () => {
  const balancer = new Standing('http').checks(1, 429);
  expect(balancer.ask(CLIENT)).toBe('→0 read');
  balancer.checks(1, 200);
  expect([1, 2, 3].map(() => balancer.ask(CLIENT))).toEqual(['→0 read', '→1 read', '→0 read']);
});
