import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { keyValueMachine } from '../../../../core/key-value/index.ts';
import { ANYTHING } from '../../../../sim/index.ts';
import type { ClusterTypes } from '../../../nodes/raft-cluster/types.ts';
import { MonitorFixture } from '../../testing/monitor-fixture.ts';
import { context } from '../../testing/builders.ts';
import { clientOperations } from './client-operations.ts';
import type { StoreInput, StoreOutput } from './store-model.ts';
import { storeModel } from './store-model.ts';

const ANN = 3;
const BOB = 4;
const BALANCER = 5;

/** Two clients and three members. Each request has its own tag. */
class Clients {
  readonly fixture: MonitorFixture;
  private tag = 0;

  constructor(names: readonly string[] = ['ann', 'bob']) {
    this.fixture = new MonitorFixture(clientOperations(context), 3, names).startAll();
  }

  asks(client: number, command: { kind: 'put'; key: number; value: number } | 'get'): number {
    this.tag += 1;
    const { tag } = this;
    this.fixture.send(
      client,
      0,
      command === 'get'
        ? { kind: 'read', tag, query: { kind: 'get', key: 0 } }
        : { kind: 'command', tag, session: client, sequence: tag, command },
    );
    return tag;
  }

  puts(client: number, value: number): number {
    return this.asks(client, { kind: 'put', key: 0, value });
  }

  gets(client: number): number {
    return this.asks(client, 'get');
  }

  hears(client: number, body: ClusterTypes['Response']): this {
    this.fixture.respond(client, 1, body);
    return this;
  }

  wrote(client: number, previous: number | null): this {
    return this.hears(client, {
      kind: 'outcome',
      status: 'written',
      index: 1,
      result: { kind: 'put', previous },
    });
  }

  read(client: number, value: number | null): this {
    return this.hears(client, { kind: 'outcome', status: 'read', index: 1, value });
  }

  get violated(): string[] {
    return this.fixture.end().violated;
  }
}

describe('the property linearizable', () => {
  it('fails if a read returns the value from before an acknowledged write', () => {
    const c = new Clients();
    c.puts(ANN, 7);
    c.wrote(ANN, null);
    c.gets(BOB);
    c.read(BOB, null);
    expect(c.violated).toEqual(['linearizable']);
    expect(c.fixture.violations[0]?.detail.message).toContain('get: found nothing');
    expect(c.fixture.violations[0]?.detail.evidence).toHaveLength(2);
  });

  it('does not count a request that a balancer forwards as a second operation, which could hide a stale read', () => {
    const { fixture } = new Clients(['ann', 'bob', 'balancer']);
    const puts = (value: number, tag: number): void => {
      const command = { kind: 'put', key: 0, value } as const;
      fixture.send(ANN, BALANCER, { kind: 'command', tag, session: 1, sequence: tag, command });
      fixture.send(BALANCER, 0, { kind: 'command', tag: tag + 100, session: 1, sequence: tag, command });
      const result = { kind: 'put', previous: value === 7 ? null : 7 } as const;
      fixture.respond(ANN, tag, { kind: 'outcome', status: 'written', index: tag, result });
    };
    puts(7, 1);
    puts(8, 2);
    fixture.send(BOB, BALANCER, { kind: 'read', tag: 1, query: { kind: 'get', key: 0 } });
    fixture.respond(BOB, 3, { kind: 'outcome', status: 'read', index: 2, value: 7 });
    expect(fixture.end().violated).toEqual(['linearizable']);
  });

  it('allows a read that overlaps a write to return either value', () => {
    for (const seen of [7, null]) {
      const c = new Clients();
      c.puts(ANN, 7);
      c.gets(BOB);
      c.wrote(ANN, null).read(BOB, seen);
      expect(c.violated).toEqual([]);
      expect(c.fixture.exercised.get('linearizable')).toBe(2);
    }
  });

  it('fails if two writes both report that the key had no value before', () => {
    const c = new Clients();
    c.puts(ANN, 7);
    c.puts(BOB, 8);
    c.wrote(ANN, null).wrote(BOB, null);
    expect(c.violated).toEqual(['linearizable']);
  });

  it('fails if a read returns the value of a write that definitely failed', () => {
    const c = new Clients();
    c.puts(ANN, 7);
    c.hears(ANN, { kind: 'outcome', status: 'failed', reason: 'STALE_SEQUENCE' });
    c.gets(BOB);
    c.read(BOB, 7);
    expect(c.violated).toEqual(['linearizable']);
  });

  it('allows a write with an unknown outcome to happen late or never, but not to be undone', () => {
    for (const [seen, violated] of [
      [[null, 7, 7], []],
      [[null, null], []],
      [[7, null], ['linearizable']],
    ] as const) {
      const c = new Clients();
      c.puts(ANN, 7);
      c.hears(ANN, { kind: 'outcome', status: 'unknown', reason: 'TIMEOUT' });
      for (const value of seen) {
        c.gets(BOB);
        c.read(BOB, value);
      }
      expect(c.violated).toEqual(violated);
    }
  });

  it('treats the outcome of an operation as unknown when its client goes down', () => {
    const c = new Clients();
    c.puts(ANN, 7);
    c.fixture.stop(ANN);
    c.gets(BOB);
    c.read(BOB, 7);
    expect(c.violated).toEqual([]);
  });

  it('treats a retry of a request as the same operation, which began when it was first sent', () => {
    const c = new Clients();
    const tag = c.gets(BOB);
    c.puts(ANN, 7);
    c.wrote(ANN, null);
    c.fixture.send(BOB, 1, { kind: 'read', tag, query: { kind: 'get', key: 0 } });
    c.read(BOB, null);
    expect(c.violated).toEqual([]);
  });

  it('does not end the operation in progress when an overloaded client refuses another one', () => {
    const c = new Clients();
    c.puts(ANN, 7);
    c.hears(ANN, { kind: 'outcome', status: 'failed', reason: 'OVERLOADED' }).wrote(ANN, null);
    c.gets(BOB);
    c.read(BOB, null);
    expect(c.violated).toEqual(['linearizable']);
  });

  it('checks a read even if a clock is beyond the drift bound, and names the clock', () => {
    const c = new Clients();
    c.fixture.world.node(2).ppm = -600;
    c.fixture.conditions();
    c.puts(ANN, 7);
    c.wrote(ANN, null);
    c.gets(BOB);
    c.read(BOB, null);
    expect(c.violated).toEqual(['linearizable']);
    expect(c.fixture.violations[0]?.detail.message).toContain('with `reads: read-index`');
  });
});

const input: fc.Arbitrary<StoreInput> = fc.oneof(
  fc.record({ op: fc.constant('get' as const), key: fc.constant(0) }),
  fc.record({ op: fc.constant('put' as const), key: fc.constant(0), value: fc.nat(3) }),
  fc.record({
    op: fc.constant('cas' as const),
    key: fc.constant(0),
    expected: fc.option(fc.nat(3)),
    value: fc.nat(3),
  }),
);

/** Returns the real state machine's result for an operation, and the value afterwards. */
function served(
  value: number | null,
  asked: StoreInput,
): { readonly output: StoreOutput; after: number | null } {
  if (asked.op === 'get') return { output: { found: value, swapped: false }, after: value };
  const command =
    asked.op === 'put'
      ? { kind: 'put' as const, key: 0, value: asked.value }
      : { kind: 'cas' as const, key: 0, expected: asked.expected, value: asked.value };
  const { state, result } = keyValueMachine.apply([value], command);
  const swapped = result.kind === 'cas' && result.swapped;
  return { output: { found: result.previous, swapped }, after: state[0] ?? null };
}

describe('the model of the store', () => {
  it('allows exactly the results of the real state machine', async () => {
    await fc.assert(
      fc.property(
        fc.option(fc.nat(3)),
        input,
        fc.option(fc.nat(3)),
        fc.boolean(),
        (value, asked, found, swapped) => {
          const { output, after } = served(value, asked);
          expect(storeModel.step(value, asked, output)).toBe(after);
          expect(storeModel.step(value, asked, undefined)).toBe(after);
          const other = { found, swapped };
          const same = found === output.found && (asked.op !== 'cas' || swapped === output.swapped);
          if (!same) expect(storeModel.step(value, asked, other)).toBeUndefined();
        },
      ),
      { seed: 1 },
    );
  });

  it('allows a result in an unknown state if some value would allow it', async () => {
    await fc.assert(
      fc.property(fc.option(fc.nat(3)), input, (value, asked) => {
        const { output, after } = served(value, asked);
        expect([after, ANYTHING]).toContain(storeModel.step(ANYTHING, asked, output));
      }),
      { seed: 1 },
    );
  });

  it('identifies the operations that only read', async () => {
    await fc.assert(
      fc.property(fc.option(fc.nat(3)), input, (value, asked) => {
        const { output, after } = served(value, asked);
        if (storeModel.observes?.(asked, output) === true) expect(after).toBe(value);
      }),
      { seed: 1 },
    );
  });
});

it.each([
  [null, true, undefined],
  [5, false, undefined],
  [null, false, 'ann cas nothing→7: no, found nothing'],
  [5, true, 'ann cas 5→7: found nothing'],
])(
  'checks a compare-and-set of an empty key that expects %s and reports swapped: %s',
  (expected, swapped, seen) => {
    const c = new Clients();
    const command = { kind: 'cas', key: 0, expected, value: 7 } as const;
    c.fixture.send(ANN, 0, { kind: 'open-session', tag: 1 });
    c.fixture.send(ANN, 0, { kind: 'command', tag: 2, session: 1, sequence: 1, command });
    c.hears(ANN, {
      kind: 'outcome',
      status: 'written',
      index: 1,
      result: { kind: 'cas', previous: null, swapped },
    });
    expect(c.fixture.violations[0]?.detail.seen).toBe(seen);
    expect(c.fixture.exercised.has('linearizable')).toBe(seen === undefined);
  },
);
