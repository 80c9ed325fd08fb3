import type { ControllerState, LeaderlessEpisode } from '../../../../core/controller/index.ts';
import type { LeaderlessSettings } from '../../../../core/controller/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import { DEFAULTS } from '../../../input/file/defaults.ts';
import type { ControllerLayerSettings } from '../../../nodes/raft-cluster/system.ts';
import { asController } from '../../../nodes/raft-cluster/types.ts';
import type { ControllerFixture } from '../../testing/controllers.ts';

const SECOND = 1_000_000;

/** The warning thresholds in the tests. */
export const thresholds: LeaderlessSettings = {
  warnAfter: 10 * SECOND,
  criticalAfter: 30 * SECOND,
  settledAfter: 5 * SECOND,
};

/** The controller settings that the monitor is given in the tests. */
export const controllerSettings: ControllerLayerSettings = { ...DEFAULTS.controller, leaderless: thresholds };

/** Drives the first controller of a fixture: sets the leader that it knows, and makes it emit reports. */
export class WarningDriver {
  readonly fixture: ControllerFixture;

  constructor(fixture: ControllerFixture) {
    this.fixture = fixture;
  }

  pass(seconds: number): this {
    this.fixture.pass(seconds * SECOND);
    return this;
  }

  /** Makes the controller know a leader. */
  gainLeader(leader = 1): this {
    this.fixture.raft(0, { leader });
    return this;
  }

  /** Makes the controller know no leader. */
  loseLeader(): this {
    this.fixture.raft(0, { leader: -1 });
    return this;
  }

  /** Makes the controller report a level, with `since` as its time without a leader. */
  warn(level: 'warning' | 'critical', since: Micros): this {
    this.fixture.note(0, { kind: 'leaderless', level, timeSinceLeader: since });
    this.fixture.pass(0);
    return this;
  }

  /** Makes the controller report an ended episode and add it to its history. */
  reportEpisode(episode: LeaderlessEpisode): this {
    const state = this.state();
    const history = [...state.leaderless.history, episode];
    this.fixture.release(0, { ...state, leaderless: { ...state.leaderless, history } });
    this.fixture.note(0, { kind: 'leaderless-ended', episode });
    this.fixture.pass(0);
    return this;
  }

  private state(): ControllerState {
    const state = asController(this.fixture.world.state(0));
    if (state === undefined) throw new Error('the controller is down');
    return state;
  }
}
