import { describe, expect, it } from 'vitest';
import { clientLines, clientTable } from './client-lines.ts';
import { plainPaint } from './paint.ts';

const SECOND = 1_000_000;
const nothing = { attempts: [], programs: [] };
const level = { asked: 72_197, served: 70_683, p50: 9_720, p99: 462_000 };

describe('the client lines of a report', () => {
  it('give the served fraction, never rounded up to 100 %, and the latency', () => {
    expect(clientLines(level, nothing)).toEqual([
      ['97.9 % of 72,197 requests served', 'latency p50 9.72 ms, p99 462 ms'],
    ]);
    expect(clientLines({ ...level, asked: 50, served: 50 }, nothing)).toEqual([
      ['all 50 requests served', 'latency p50 9.72 ms, max 462 ms'],
    ]);
    expect(clientLines({ asked: 100_000, served: 99_999 }, nothing)).toEqual([
      ['99.9 % of 100,000 requests served'],
    ]);
    expect(clientLines({ asked: 3, served: 0 }, nothing)).toEqual([['0 % of 3 requests served']]);
    expect(clientLines(undefined, nothing)).toEqual([]);
  });

  it('give the latencies of reads and writes, and the reason for unserved requests', () => {
    const [reads, writes] = [
      { asked: 7, served: 7, p50: 4_010, p99: 6_120 },
      { asked: 2, served: 1, p50: 820_000, p99: 820_000 },
    ];
    const failures = [{ reason: 'TIMEOUT', first: 'TIMEOUT', times: 1 }];
    const attempts = [{ kind: 'operations', tried: 9, succeeded: 8, failures } as const];
    expect(clientLines({ asked: 9, served: 8, reads, writes }, { ...nothing, attempts })).toEqual([
      ['88.8 % of 9 requests served, 1 × TIMEOUT', 'read latency p50 4.01 ms, max 6.12 ms; write 820 ms'],
    ]);
    expect(clientLines({ asked: 1, served: 1, p50: 4_010, p99: 4_010, reads }, nothing)).toEqual([
      ['1 request served', 'latency 4.01 ms'],
    ]);
  });

  it.each([
    [0, 'during a fault'],
    [23.5, 'the outage went on for 23.5 s after a fault had ended'],
  ])('name the fault before the longest outage, which outlasted that fault by %d s', (seconds, line) => {
    const fault = { name: 'crash db', at: 5 * SECOND, outlastedBy: seconds * SECOND };
    const longest = { from: 5 * SECOND, length: 24 * SECOND, fault };
    const outages = { times: 1, longest, all: [longest] };
    expect(clientLines({ asked: 1, served: 1, outages }, nothing).at(-1)).toEqual([line]);
  });

  it.each([
    [true, 'slowest recovery 23.5 s, after the end of a fault at 0:05'],
    [false, 'slowest recovery 23.5 s or longer, after the end of a fault at 0:05'],
  ])('give the slowest recovery, and name no fault (complete: %s)', (isComplete, line) => {
    const [at, length] = [5 * SECOND, 23.5 * SECOND];
    const longest = { from: at, length: 24 * SECOND, fault: { name: 'crash db', at, outlastedBy: length } };
    const recovery = { fault: 'crash db', at, from: 5.5 * SECOND, length, isComplete };
    const outages = { times: 1, longest, all: [longest] };
    expect(clientLines({ asked: 1, served: 1, outages, recovery }, nothing).slice(2)).toEqual([[line]]);
  });

  it('give the number of outages, their total length and the longest', () => {
    const outage = (minute: number, seconds: number) => ({
      from: minute * 60 * SECOND,
      length: seconds * SECOND,
    });
    const linesOf = (...all: ReturnType<typeof outage>[]) => {
      const [longest = outage(0, 0)] = all.toSorted((a, b) => b.length - a.length);
      return clientLines(
        { asked: 1, served: 1, outages: { times: all.length, longest, all } },
        nothing,
      ).slice(1);
    };
    expect(linesOf(outage(2, 9))).toEqual([['1 outage, 9 s from 2:00']]);
    expect(linesOf(outage(1, 2), outage(2, 9))).toEqual([
      ['2 outages, 11 s in total, longest 9 s from 2:00'],
    ]);
    expect(linesOf(outage(1, 5), outage(2, 1), outage(3, 9), outage(4, 3))).toEqual([
      ['4 outages, 18 s in total, longest 9 s from 3:00'],
    ]);
  });
});

it('lists the clients that fared worst first', () => {
  const clients = [
    { client: 'ann', asked: 10, served: 10, p50: 1_000, p99: 2_000 },
    { client: 'bob', asked: 10, served: 0 },
  ];
  expect(
    clientTable({ ...level, clients }, plainPaint)
      .slice(2)
      .map((line) => line.trim().split(/ +/)[0]),
  ).toEqual(['bob', 'ann']);
  expect(clientTable(level, plainPaint)).toEqual([]);
});
