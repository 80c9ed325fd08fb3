import { describe, expect, it } from 'vitest';
import type { LeaderView, StatusState } from '../../../../core/controller/index.ts';
import type { Reporter } from '../../cluster.ts';
import { connectedControllers } from './testing/status-fixture.ts';
import { OneWayLeader } from './one-way-leader.ts';

describe('the property heard-leader-counts', () => {
  const says = (...online: LeaderView['online']): StatusState['leaderReport'] => ({
    from: 2,
    view: { term: 1, online },
  });
  /** Returns the result for controller 0, which sees all others, with this status update from node 2. */
  const judged = (
    leaderReport: StatusState['leaderReport'],
    listed?: (told: boolean | undefined, id: number) => boolean,
  ): { readonly violated: string[]; readonly counted: number } => {
    const fixture = connectedControllers().status(0, { leaderReport });
    const violated: string[] = [];
    let counted = 0;
    const report: Reporter = {
      exercise: (_property, times = 1) => (counted += times),
      violate: (property) => violated.push(property),
      measure: () => undefined,
      share: () => undefined,
      wakeAt: () => undefined,
    };
    const lies =
      listed &&
      ((_status: StatusState, _self: number, id: number) => listed(leaderReport?.view.online[id], id));
    const reach = new OneWayLeader(fixture.world, report, lies);
    reach.check(0, fixture.controller(0).status);
    return { violated, counted };
  };

  it('passes if a node that the leader reports as offline lists its own observations instead, and counts as exercised', () => {
    expect(judged(says(false, true, false))).toEqual({ violated: [], counted: 1 });
    expect(judged(says(undefined, false, true))).toEqual({ violated: [], counted: 1 });
  });

  it('fails if a node lists itself or another as offline because of a leader that does not hear it', () => {
    const heeds = (told: boolean | undefined): boolean => told === true;
    expect(judged(says(false, true, true), heeds).violated).toEqual(['heard-leader-counts']);
    const heedsOfOthers = (told: boolean | undefined, id: number): boolean => id === 0 || told === true;
    expect(judged(says(false, false, true), heedsOfOthers).violated).toEqual(['heard-leader-counts']);
  });

  it('is not checked if the leader hears the node, or if there is no status update', () => {
    const heeds = (told: boolean | undefined): boolean => told === true;
    expect(judged(says(true, false, true), heeds)).toEqual({ violated: [], counted: 0 });
    expect(judged(null)).toEqual({ violated: [], counted: 0 });
  });
});
