import { describe, expect, it } from 'vitest';
import { MINUTE, SECOND, createWorld } from '../../../sim/index.ts';
import type { Fault, RunResult } from '../../../sim/index.ts';
import type { OperatorView } from './operator-view.ts';
import { openScenario } from '../../runs/generate/testing/open-scenario.ts';
import type { GeneratedRun } from '../../runs/generate/generated-run.ts';
import { generateRun } from '../../runs/generate/generate-run.ts';
import { prepare } from '../../system/prepare.ts';
import { operatorWatch } from './operator-watch.ts';

interface Watched {
  readonly result: RunResult;
  readonly view: OperatorView;
}

/** Runs three controllers under the documented conditions, and returns the operator view. */
function watched(at: number, fault: Fault, duration = MINUTE): Watched {
  return watchedPlan({ faults: [{ at, fault }], requests: [] }, duration);
}

function watchedPlan(plan: GeneratedRun['plan'], duration: number): Watched {
  const generated = generateRun(openScenario('status-convergence'), 7, { nodes: 3, duration });
  const fixed = { ...generated, plan };
  const watching = operatorWatch(fixed);
  const world = createWorld({ ...prepare(fixed), watch: watching.watch });
  while (world.step());
  const result = world.result();
  const view = watching.result(result);
  if (view === null) throw new Error('the run has no view');
  return { result, view };
}

const isolation = { kind: 'isolate', node: 'ctrl3', for: 20 * SECOND } as const;

describe('the operators’ view of a run', () => {
  const { result, view } = watched(30 * SECOND, isolation);

  it('does not affect the run', () => {
    const generated = generateRun(openScenario('status-convergence'), 7, { nodes: 3, duration: MINUTE });
    const unwatched = createWorld(
      prepare({
        ...generated,
        plan: { faults: [{ at: 30 * SECOND, fault: isolation }], requests: [] },
      }),
    );
    while (unwatched.step());
    expect(unwatched.result()).toEqual(result);
  });

  it('samples the controller lists before the first fault, when they are most wrong, after they have converged, and at the end', () => {
    expect(view.moments.map(({ title }) => title)).toEqual([
      'before the first fault',
      'at its worst, after: isolate ctrl3 for 20 s',
      'all lists have converged',
      'in the end',
    ]);
    const [before, worst, followed, end] = view.moments;
    expect(before).toMatchObject({ at: 30 * SECOND, wrong: 0 });
    expect(worst?.wrong).toBeGreaterThan(0);
    expect(followed?.wrong).toBe(0);
    expect((followed?.at ?? 0) - 30 * SECOND).toBeLessThanOrEqual(3 * SECOND);
    expect(end?.lists).toHaveLength(1);
    const marked = worst?.lists.flatMap(({ observers, rows }) =>
      rows.filter((row) => row.verdict === 'wrong').flatMap(() => observers),
    );
    expect(marked).toHaveLength(worst?.wrong ?? 0);
  });

  it('shows when each controller last connected, as the observer saw it', () => {
    const [before, , , end] = view.moments;
    const times = (moment: typeof before): (number | undefined)[] =>
      moment?.lists[0]?.rows.map(({ lastConnected }) => lastConnected) ?? [];
    const [own, second, third] = times(before);
    expect(own).toBe(0);
    for (const at of [second, third]) expect(at).toBeGreaterThan(0);
    // The isolation of the third one lasts from 30 to 50 s.
    expect(times(end).slice(0, 2)).toEqual([own, second]);
    expect(times(end)[2]).toBeGreaterThan(50 * SECOND);
  });

  it('shows the lists before the first fault even if that fault takes a controller down', () => {
    for (const fault of [
      { kind: 'crash', node: 'ctrl3', for: 5 * SECOND },
      { kind: 'diskWipe', node: 'ctrl3', for: 5 * SECOND },
      { kind: 'pause', node: 'ctrl3', for: 5 * SECOND },
    ] as const) {
      const [before] = watched(30 * SECOND, fault).view.moments;
      expect(before).toMatchObject({
        title: 'before the first fault',
        at: 30 * SECOND,
        wrong: 0,
        unjudged: 0,
      });
      expect(before?.lists.map(({ observers }) => observers)).toEqual([['ctrl1', 'ctrl2', 'ctrl3']]);
    }
  });

  it('does not count a listed status as correct if the true one is unknown, and waits for the first non-empty list', () => {
    const slow = { kind: 'diskSlow', node: 'ctrl3', latency: [SECOND, 2 * SECOND] } as const;
    const isolated = { at: 40 * SECOND, fault: { ...isolation, node: 'ctrl2' } };
    const both = [{ at: 30 * SECOND, fault: slow }, isolated];
    const open = watchedPlan({ faults: both, requests: [] }, MINUTE).view.moments[1];
    expect(open?.wrong).toBeGreaterThan(0);
    expect(open?.unjudged).toBeGreaterThan(0);
    const marked = open?.lists.flatMap(({ observers, rows }) =>
      rows.filter(({ verdict }) => verdict === 'unjudged').flatMap(() => observers),
    );
    expect(marked).toHaveLength(open?.unjudged ?? 0);
    const faults = ['ctrl1', 'ctrl2', 'ctrl3'].map((node) => {
      return { at: 30 * SECOND, fault: { kind: 'crash', node, for: 10 * SECOND } as const };
    });
    const { moments } = watchedPlan({ faults, requests: [] }, MINUTE).view;
    const followed = moments.find(({ title }) => title === 'all lists have converged');
    expect(followed).toMatchObject({ wrong: 0 });
    expect(followed?.lists.length).toBeGreaterThan(0);
  });

  it.each([false, true])(
    'checks a controller again once its slow save has ended (by a crash: %s)',
    (crashes) => {
      const slow = {
        kind: 'diskSlow',
        node: 'ctrl3',
        latency: [8 * SECOND, 8 * SECOND],
        for: 6 * SECOND,
      } as const;
      const faults = [
        { at: 10 * SECOND, fault: slow },
        ...(crashes
          ? [{ at: 17 * SECOND, fault: { kind: 'crash', node: 'ctrl3', for: SECOND } as const }]
          : []),
      ];
      // The change of status makes the controller save.
      const cause = { at: 9 * SECOND, fault: { ...isolation, node: 'ctrl2', for: 4 * SECOND } };
      const { moments } = watchedPlan({ faults: [cause, ...faults], requests: [] }, 30 * SECOND).view;
      expect(moments.at(-1)).toMatchObject({ wrong: 0, unjudged: 0 });
    },
  );

  it('separates lists that differ: an isolated controller sees no other (S1.1)', () => {
    const followed = view.moments[2];
    expect(followed?.lists.map(({ observers }) => observers)).toEqual([['ctrl1', 'ctrl2'], ['ctrl3']]);
    const onlineOf = (list: number): boolean[] =>
      followed?.lists[list]?.rows.map(({ online }) => online) ?? [];
    expect(onlineOf(0)).toEqual([true, true, false]);
    expect(onlineOf(1)).toEqual([false, false, true]);
  });

  it('records each status change once, and counts those that are not shown (S1.4)', () => {
    const { shown, total } = view.audit;
    expect(new Set(shown.map(({ number }) => number)).size).toBe(shown.length);
    expect(total).toBeGreaterThanOrEqual(shown.length);
    expect(Object.values(view.causes).reduce((sum, each) => sum + each, 0)).toBe(total);
    expect(shown.some(({ node, after }) => node === 'ctrl3' && after === 'offline')).toBe(true);
    expect(view.events['members.changed']).toBeGreaterThan(0);
  });

  it('shows that the measures were within their bounds if their properties were checked', () => {
    const bound = (name: string): number | null | undefined =>
      view.bounds.find(({ measure }) => measure === name)?.bound;
    expect(bound('checkedConvergenceMs')).toBe(3_000);
    expect(bound('leaderlessWarningDelayMs')).toBeNull();
    expect(result.verdict).toBe('passed');
  });

  it("shows the log's warnings of a controller that has been leaderless for too long (S4.2)", () => {
    const long = watched(30 * SECOND, { kind: 'isolate', node: 'ctrl3', for: 2 * MINUTE }, 3 * MINUTE);
    expect(long.view.warnings.total).toBe(1);
    expect(long.view.warnings.shown[0]?.line).toMatch(
      /^\[ +\d+\.\d{3}\] WARNING raft: \{timeSinceLeader=\[1m0\.000001s\]\} cluster running without leader for longer than configured threshold$/,
    );
    expect(long.view.episodes.shown[0]).toMatchObject({ node: 'ctrl3', level: 'warning' });
  });
});
