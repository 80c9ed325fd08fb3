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
