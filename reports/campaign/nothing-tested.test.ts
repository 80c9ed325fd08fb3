import { describe, expect, it } from 'vitest';
import { AttemptCounter } from '../../sim/index.ts';
import type { AttemptKind, Attempts } from '../../sim/index.ts';
import { EvidenceTally, evidenceOf } from './evidence.ts';
import { NOTHING_TESTED, withoutRepeatedRemarks, nothingTested } from './nothing-tested.ts';

function attempts(kind: AttemptKind, succeeded: number, failed: number): Attempts {
  const counter = new AttemptCounter(kind);
  counter.succeed(succeeded);
  for (let i = 0; i < failed; i += 1) counter.fail('ECONNREFUSED');
  return counter.attempts ?? { kind, tried: 0, succeeded: 0, failures: [] };
}

const program = (starts: number, ends: number) => {
  return { node: 'app', starts, ends, lastError: { message: 'Error: no', place: null } };
};

it("lists a program's exit before its consequences, so that a summary does not cut it off", () => {
  const remarks = ['server-error', 'unanswered', 'program-ended', NOTHING_TESTED].map((kind) => ({
    kind,
    text: '',
  }));
  const evidence = evidenceOf({ attempts: [attempts('requests', 1, 0)] });
  expect(withoutRepeatedRemarks(remarks, evidence).map(({ kind }) => kind)).toEqual([
    NOTHING_TESTED,
    'program-ended',
    'server-error',
    'unanswered',
  ]);
});

describe('runs count as having tested nothing', () => {
  it('if all requests, or all connections, have failed', () => {
    for (const kind of ['requests', 'connections', 'operations'] as const) {
      expect(nothingTested(evidenceOf({ attempts: [attempts(kind, 0, 50)] }))).toHaveLength(1);
      expect(nothingTested(evidenceOf({ attempts: [attempts(kind, 1, 50)] }))).toEqual([]);
    }
  });

  it('with a hint that it may be chance if there were few attempts', () => {
    const [, luck] = nothingTested(evidenceOf({ attempts: [attempts('requests', 0, 3)] }));
    expect(luck).toContain('may be chance');
  });

  it('if there is no workload and a program exits after every start', () => {
    expect(nothingTested(evidenceOf({ programs: [program(1, 1)] }))).toHaveLength(1);
    // The last one had not ended yet.
    expect(nothingTested(evidenceOf({ programs: [program(30, 29)] }))).toHaveLength(1);
    expect(nothingTested(evidenceOf({ programs: [program(2, 1)] }))).toEqual([]);
    expect(nothingTested(evidenceOf({ programs: [program(30, 20)] }))).toEqual([]);
    const working = [attempts('requests', 1, 0)];
    expect(nothingTested(evidenceOf({ programs: [program(1, 1)], attempts: working }))).toEqual([]);
  });

  it('only if none of them tested anything, in whichever way they are merged', () => {
    const [first, second, whole] = [new EvidenceTally(), new EvidenceTally(), new EvidenceTally()];
    const runs = [
      { attempts: [attempts('requests', 0, 30)], programs: [program(3, 3)] },
      { programs: [program(1, 0)] },
    ];
    runs.forEach((run, i) => {
      [first, second][i]?.add(run);
      whole.add(run);
    });
    first.append(second.evidence);
    expect(first.evidence).toEqual(whole.evidence);
    expect(nothingTested(first.evidence)).toHaveLength(1);
    first.add({ attempts: [attempts('requests', 1, 0)] });
    expect(nothingTested(first.evidence)).toEqual([]);
  });

  it('with a bounded number of distinct failure reasons, beyond which they are counted together', () => {
    const counter = new AttemptCounter('requests');
    for (let i = 0; i < 1000; i += 1) counter.fail(`reason ${i}`);
    expect(counter.attempts?.failures).toHaveLength(21);
    expect(counter.attempts?.failures[0]).toMatchObject({ reason: 'other reasons', times: 980 });
  });
});

describe('the explanation of why nothing was tested', () => {
  const failed = (reason: string, first = reason) => ({ reason, first, times: 5 });
  const ENDED = { ...program(2, 2), runs: 1, endedRuns: 1 };
  const EXIT = 'app exited at each of 2 starts, last with: Error: no';

  it('names three reasons, and hints at connections to the own address', () => {
    const failures = [failed('a', 'detail'), failed('b', 'ECONNREFUSED 127.0.0.1'), failed('c'), failed('d')];
    const all = [{ ...attempts('requests', 0, 20), failures }, attempts('connections', 0, 1)];
    expect(nothingTested({ attempts: all, programs: [] })).toEqual([
      'none of 20 requests succeeded: 5 × a (first: detail), 5 × b, 5 × c and 1 other reason',
      expect.stringContaining('127.0.0.1 is the requesting node'),
    ]);
  });

  it('blames a program that never started, whatever the attempts, and adds what else it logged', () => {
    const neverStarted = { log: ['Uncaught Error: no', 'no', 'port in use'] };
    const programs = [
      { ...ENDED, neverStarted },
      { ...ENDED, runs: 2 },
    ];
    const explain = (succeeded: number) =>
      nothingTested({ attempts: [attempts('requests', succeeded, 2)], programs });
    expect(explain(1)).toEqual([EXIT, 'app logged: port in use']);
    expect(explain(0)).toEqual(['none of 2 requests succeeded: 2 × ECONNREFUSED', ...explain(1)]);
  });

  it.each([
    ['500', 0, false, true],
    ['1404', 0, false, true],
    ['4040', 0, false, true],
    ['404', 0, false, false],
    ['500', 1, false, false],
    ['500', 0, true, false],
  ])(
    'asks for a login after 401, %s and %i successes (logged in: %s): %s',
    (other, succeeded, hasAuthenticated, asks) => {
      const alike = [
        { what: 'GET /open', succeeded: 1, failures: [failed('404')] },
        { what: 'GET /a', succeeded, failures: [failed('401'), failed(other)] },
        { what: 'GET /b', succeeded: 0, failures: [failed('401')] },
      ];
      const all = [attempts('connections', 1, 0), { ...attempts('requests', 1, 0), alike, hasAuthenticated }];
      expect(nothingTested({ attempts: all, programs: [] })[0]).toBe(
        asks ? 'every protected request got 401, such as GET /a' : undefined,
      );
    },
  );

  it('is not repeated by the remarks', () => {
    const programs = [ENDED, { ...ENDED, node: 'job' }, { ...ENDED, node: 'db', runs: 2 }];
    const repeated = [NOTHING_TESTED, 'unanswered', 'program-ended'].map((kind) => ({
      kind,
      text: 'app exited with: Error: no',
    }));
    const kept = [
      { kind: 'program-ended', text: 'db exits' },
      { kind: 'other', text: 'app warns' },
    ];
    expect(withoutRepeatedRemarks([...repeated, ...kept], { attempts: [], programs })).toEqual(kept);
  });
});
