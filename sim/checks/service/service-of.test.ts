import { describe, expect, it } from 'vitest';
import { SECOND } from '../../primitives/clock/micros.ts';
import type { ClientWait } from '../../index.ts';
import { serviceOf } from './service-of.ts';

const [ANN, BOB] = [0, 1];
const wait = (client: number, from: number, took: number, fields: Partial<ClientWait> = {}): ClientWait => {
  return { client, what: '', from, after: 0, until: from + took, isServed: took < Infinity, ...fields };
};
const levelOf = (waits: readonly ClientWait[], end = 100 * SECOND) =>
  serviceOf(waits, end, (client) => (client === ANN ? 'ann' : 'bob'));

describe('the service level', () => {
  it('is null if clients sent no requests', () => {
    expect(levelOf([])).toBeNull();
  });

  it('counts the served operations, with their p50 and p99 latencies', () => {
    const quick = Array.from({ length: 200 }, (_, i) => wait(ANN, i, 200 - i));
    expect(levelOf([...quick, wait(ANN, 5, 9, { isServed: false })])).toEqual({
      asked: 201,
      served: 200,
      p50: 100,
      p99: 198,
      slowest: { client: 'ann', from: 0, took: 200 },
    });
  });

  it('separates reads and writes if the system labels them, and clients if there are several', () => {
    const level = levelOf([wait(ANN, 0, 7, { what: 'read' }), wait(BOB, 0, Infinity, { what: 'write' })]);
    expect(level).toMatchObject({
      reads: { asked: 1, served: 1, p50: 7, p99: 7 },
      writes: { asked: 1, served: 0 },
      clients: [
        { client: 'ann', served: 1 },
        { client: 'bob', served: 0 },
      ],
      worst: { clients: ['bob'], within: 7, late: 1, lateOfOthers: 0 },
    });
  });

  it('names no worst client if all got the same service', () => {
    expect(levelOf([wait(ANN, 0, 7), wait(BOB, 3, 7)])).not.toHaveProperty('worst');
  });

  it('lists every outage of at least one second', () => {
    const level = levelOf([
      wait(ANN, 0, SECOND - 1),
      wait(ANN, 10 * SECOND, 3 * SECOND),
      wait(BOB, 50 * SECOND, SECOND),
      wait(ANN, 98 * SECOND, Infinity),
    ]);
    const [first, ...others] = [
      { from: 10 * SECOND, length: 3 * SECOND },
      { from: 50 * SECOND, length: SECOND },
      { from: 98 * SECOND, length: 2 * SECOND },
    ];
    expect(level?.outages).toEqual({ times: 3, longest: first, all: [first, ...others] });
  });
});

it('lists the clients in order, and finds the one with the highest share beyond the p99 latency', () => {
  const level = levelOf([
    wait(BOB, 0, 1),
    wait(BOB, 5, 9),
    ...Array.from({ length: 98 }, () => wait(ANN, 0, 1)),
  ]);
  expect(level).toMatchObject({
    clients: [{ client: 'ann' }, { client: 'bob' }],
    slowest: { took: 9 },
    worst: { clients: ['bob'], within: 1, late: 0.5, lateOfOthers: 0 },
  });
});

it('relates the longest outage and the recovery to a fault', () => {
  expect(
    serviceOf([wait(ANN, 0, SECOND), wait(ANN, 2 * SECOND, 3 * SECOND)], 9 * SECOND, String, [
      { name: 'cut', from: 2 * SECOND, until: 4 * SECOND },
    ]),
  ).toMatchObject({ outages: { longest: { fault: { name: 'cut' } } }, recovery: { length: SECOND } });
});
