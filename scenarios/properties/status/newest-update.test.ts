import { describe, expect, it } from 'vitest';
import type { LeaderView } from '../../../core/controller/index.ts';
import type { Input } from '../../../sim/index.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { ControllerFixture } from '../testing/controllers.ts';
import { documented } from '../testing/controllers.ts';
import { startedControllers, heartbeat, reportOf } from './testing/status-fixture.ts';

describe('the property newest-word', () => {
  const word = (term: number): LeaderView => ({ term, online: [true, true, true] });
  const bare = (): ControllerFixture => startedControllers(documented, 'dynamic-threshold', 'active-sync');
  /** Controller 0 receives a status update from controller 1, and then uses the given view. */
  const told = (
    fixture: ControllerFixture,
    sentAt: number,
    view: LeaderView | null,
    by: LeaderView | null,
  ): ControllerFixture => {
    const input: Input<ClusterTypes> = {
      kind: 'receive',
      from: 1,
      message: heartbeat(1, 0, { sentAt, view }),
    };
    return fixture.status(0, { leaderReport: by === null ? null : reportOf(1, by) }, input);
  };

  it("passes if a controller uses the leader's status update that was sent last, in any order of arrival, and counts those that arrived late", () => {
    const [older, newer] = [word(1), word(2)];
    const fixture = told(told(bare(), 20, newer, newer), 10, older, newer).end();
    expect(fixture.violated).toEqual([]);
    expect(fixture.exercised.get('newest-word')).toBe(1);
  });

  it('fails if a controller uses a status update that was sent before one that it already has, whether in a sync response or a heartbeat', () => {
    const [older, newer] = [word(1), word(2)];
    expect(told(told(bare(), 20, newer, newer), 10, older, older).violated).toEqual(['newest-word']);
    const fixture = told(bare(), 20, newer, newer);
    const message = { kind: 'sync-response', sentAt: 10, view: older } as const;
    fixture.status(0, { leaderReport: reportOf(1, older) }, { kind: 'receive', from: 1, message });
    expect(fixture.violated).toEqual(['newest-word']);
  });

  it('fails if an update is still used after its leader has sent a newer heartbeat without one', () => {
    const view = word(1);
    expect(told(told(bare(), 10, view, view), 20, null, view).violated).toEqual(['newest-word']);
    expect(told(told(bare(), 10, view, view), 20, null, null).violated).toEqual([]);
  });

  it('tracks each sender separately, and forgets all updates at a restart', () => {
    const [older, newer] = [word(1), word(2)];
    const fixture = told(bare(), 20, newer, newer);
    fixture.stop(0).startController(0);
    expect(told(fixture, 10, older, older).violated).toEqual([]);
  });
});
