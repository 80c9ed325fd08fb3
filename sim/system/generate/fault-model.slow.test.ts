import { describe, expect, it } from 'vitest';
import { SECOND, always, defineSystem, run } from '../../index.ts';
import type { FaultLimits, SystemParts } from '../../index.ts';
import { runInOrder } from '../../search/testing/search-in-thread.ts';
import type { TestProcess } from '../../search/testing/search-in-thread.ts';

type Parts = Partial<SystemParts>;

const SEEDS = Array.from({ length: 60 }, (_, at) => at + 1);

/**
 * A process that saves periodically, so that faults which wait for a save are injected, and that needs two
 * seconds to recover.
 */
const worker: TestProcess<string, never, number> = {
  timers: ['work'],
  start(_self, disk, _incarnation, _now, out) {
    out.save(0);
    out.setTimer(0, 2 * SECOND, 2 * SECOND);
    return disk.kind === 'durable' ? 'recovering' : 'ready';
  },
  step(_state, _input, _now, out) {
    out.save(1);
    out.setTimer(0, SECOND, SECOND);
    return 'ready';
  },
};

const nodes = { a: worker, b: worker, c: worker, ann: { process: worker, group: 'client' } } as const;
const fine = [always('fine', () => true)];

function results(parts: Parts) {
  const system = defineSystem({ nodes, properties: fine, ...parts });
  return SEEDS.map((seed) => run(system.build(system.generate(seed), true)));
}

const failing = (parts: Parts): number => results(parts).filter(({ violation }) => violation !== null).length;

describe('atMost', () => {
  const members = ['a', 'b', 'c'];
  const two = (isFit: (state: unknown) => boolean) => [
    always(
      'two are fit',
      (world) => world.now < SECOND || members.filter((name) => isFit(world.state(name))).length >= 2,
    ),
  ];

  it('limits the number of members that are down at once', () => {
    const properties = two((state) => state !== undefined);
    // The process does not save at its start, so a running node always has a state.
    const disk = () => ({ disk: { latency: [0, 0] as const } });
    expect(failing({ properties, generate: disk })).toBeGreaterThan(3);
    expect(failing({ properties, generate: disk, atMost: { down: 1 } })).toBe(0);
  });

  it('counts members that are still recovering', () => {
    const parts: Parts = {
      properties: two((state) => state === 'ready'),
      faults: ['crash'],
      atMost: { down: 1 },
    };
    expect(failing(parts)).toBeGreaterThan(3);
    expect(failing({ ...parts, isRecovering: (state: string) => state === 'recovering' })).toBe(0);
  });

  it('limits crashes and lost disks in a run', () => {
    const most = (atMost: FaultLimits, kind: string): number =>
      Math.max(
        ...results({ faults: ['crash', 'diskWipe'], atMost }).map(({ counts }) => counts.faults[kind] ?? 0),
      );
    expect(most({ crashes: 2 }, 'crash')).toBe(2);
    expect(most({ lostDisks: 1 }, 'diskWipe')).toBe(1);
  });

  it('also applies to an explicit order of events', () => {
    const system = defineSystem({ nodes, properties: fine, atMost: { down: 1 } });
    const result = runInOrder(system, [
      { kind: 'crash', node: 'a' },
      { kind: 'crash', node: 'b' },
      { kind: 'timer', node: 'c', timer: 'work', crashAtSave: 1 },
    ]);
    expect(result.counts.crashes).toBe(1);
    expect(result.skippedSteps).toEqual([3]);
  });

  it.each([
    [{ atMost: { dwon: 1 } }, "atMost has no limit 'dwon'"],
    [{ atMost: { down: -1 } }, 'atMost.down must be a whole number'],
    [{ isRecovering: () => true }, 'isRecovering has no effect'],
    [{ faults: { except: ['carsh'] } }, "there is no kind of fault 'carsh'"],
    [{ faults: { without: ['crash'] } }, '{ except, also }'],
    [{ explore: { timers: { wrok: 1 } } }, "explore: there is no timer 'wrok'; available: work"],
    [{ explore: { crashes: 'many' } }, "explore: crashes must be a whole number from 0, or 'any'"],
  ])('rejects the invalid system options %j', (parts, message) => {
    expect(() => defineSystem({ nodes, properties: fine, ...parts } as never)).toThrow(message);
  });
});

describe('the kinds of fault', () => {
  const drawn = (parts: Parts) => {
    const system = defineSystem({ nodes, properties: fine, ...parts });
    return SEEDS.flatMap((seed) => system.generate(seed).plan.faults.map(({ fault }) => fault));
  };
  const stopsClient = (parts: Parts): boolean =>
    drawn(parts).some(
      (fault) => ['crash', 'diskFull'].includes(fault.kind) && 'node' in fault && fault.node === 'ann',
    );

  it('are the default kinds, adjusted by except and also', () => {
    const kinds = (faults: NonNullable<Parts['faults']>) =>
      new Set<string>(drawn({ faults }).map(({ kind }) => kind));
    const expected = [...kinds({}), 'diskWipe'].filter((kind) => kind !== 'pause');
    expect(kinds({ except: ['pause'], also: ['diskWipe'] })).toEqual(new Set(expected));
  });

  it('take a client down only if the system allows it', () => {
    expect(
      (
        [
          {},
          { faults: { also: ['clientCrash'] } },
          { atMost: { clientsDown: 1 } },
          { faults: ['crash'] },
        ] as const
      ).map(stopsClient),
    ).toEqual([false, true, true, true]);
  });
});

describe('a request', () => {
  /** The front end forwards the request id, and the back end responds twice. */
  const front: TestProcess<0, number> = {
    timers: [],
    start: () => 0,
    step(state, input, _now, out) {
      if (input.kind === 'request') out.send(1, input.id);
      return state;
    },
  };
  const back: TestProcess<0, number> = {
    ...front,
    step(state, input, _now, out) {
      if (input.kind === 'receive') for (const text of ['done', 'again']) out.respond(input.message, text);
      return state;
    },
  };
  const unanswered = always(
    'unanswered',
    ({ responses }) => responses.length === 0 || { seen: JSON.stringify(responses[0]) },
  );
  const system = defineSystem({ nodes: { front, back }, properties: [unanswered] });
  const asked = { kind: 'request', node: 'front', body: 1 } as const;
  const handedOn = { kind: 'deliver', node: 'back', from: 'front', message: 'message' } as const;

  it.each([[[]], [[{ kind: 'crash', node: 'front' } as const]]])(
    'gets exactly one response from the node that it was forwarded to, with the steps %j in between',
    (between) => {
      const { violation, counts } = runInOrder(system, [asked, ...between, handedOn]);
      expect(JSON.parse(violation?.seen ?? '')).toMatchObject({ node: 'front', response: 'done' });
      expect(counts.responses).toBe(1);
    },
  );
});
