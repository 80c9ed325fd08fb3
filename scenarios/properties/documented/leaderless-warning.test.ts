import { describe, expect, it } from 'vitest';
import type { LeaderlessEpisode } from '../../../core/controller/index.ts';
import { ControllerFixture, documented } from '../testing/controllers.ts';
import { leaderlessWarning } from '../observer/observed-families.ts';
import { controllerSettings, WarningDriver } from './testing/warning-driver.ts';

const SECOND = 1_000_000;

/** Starts three controllers that know no leader. The tests observe the first one. */
function started(): WarningDriver {
  const fixture = new ControllerFixture(leaderlessWarning(documented, controllerSettings), 3);
  fixture.startController(0);
  return new WarningDriver(fixture);
}

/** Returns the violation that would end the run, if any. */
const violated = (knowing: WarningDriver): readonly string[] =>
  knowing.fixture.pass(0).end().violated.slice(0, 1);

describe('the property warns-when-leaderless (S4.2)', () => {
  it('fails if a controller runs for a second past the threshold without a warning', () => {
    const silent = started().pass(10.999);
    expect(silent.fixture.violated).toEqual([]);
    expect(violated(silent.pass(0.01))).toEqual(['warns-when-leaderless']);
  });

  it('passes if the warning and the critical warning both come in time', () => {
    const warned = started()
      .pass(10.5)
      .warn('warning', 10.5 * SECOND)
      .pass(20)
      .warn('critical', 30.5 * SECOND)
      .pass(100);
    expect(violated(warned)).toEqual([]);
    expect(warned.fixture.measured.get('leaderlessWarningDelayMs')).toEqual([500]);
    expect(warned.fixture.exercised.get('warns-when-leaderless')).toBe(2);
  });

  it('fails if the critical warning is missing', () => {
    const warned = started()
      .pass(10.5)
      .warn('warning', 10.5 * SECOND);
    expect(violated(warned.pass(21))).toEqual(['warns-when-leaderless']);
  });

  it.each(['paused', 'blocked by its disk'])('exempts a controller that is %s', (how) => {
    const knowing = started().pass(9);
    const node = knowing.fixture.world.node(0);
    if (how === 'paused') node.paused = true;
    else node.savingSince = knowing.fixture.world.now;
    knowing.fixture.conditions();
    knowing.pass(60);
    node.paused = false;
    node.savingSince = -1;
    knowing.fixture.conditions();
    expect(knowing.fixture.violated).toEqual([]);
    expect(knowing.pass(0.9).fixture.violated).toEqual([]);
    expect(violated(knowing.pass(0.2))).toEqual(['warns-when-leaderless']);
  });

  it('starts a new episode at a restart', () => {
    const knowing = started().pass(9);
    knowing.fixture.stop(0);
    knowing.fixture.startController(0);
    expect(knowing.pass(10.9).fixture.violated).toEqual([]);
    expect(violated(knowing.pass(0.2))).toEqual(['warns-when-leaderless']);
  });
});

describe('the property warns-when-leaderless alone', () => {
  it.each([
    { fault: 'a missing second warning', act: () => started().gainLeader().pass(6).loseLeader().pass(11.1) },
    {
      fault: 'an early warning',
      act: () =>
        started()
          .pass(9)
          .warn('warning', 9 * SECOND),
    },
    {
      fault: 'a warning under a leader',
      act: () =>
        started()
          .gainLeader()
          .pass(11)
          .warn('warning', 11 * SECOND),
    },
  ])('fails for $fault', ({ act }) => {
    expect(act().fixture.violated).toContain('warns-when-leaderless');
  });
});

describe('the property rearms (S4.3)', () => {
  it('fails if a controller does not warn in a second episode', () => {
    const knowing = started().pass(3).gainLeader().pass(6);
    knowing.reportEpisode({ since: 0, length: 3 * SECOND, level: 'none' }).loseLeader();
    expect(knowing.pass(10.9).fixture.violated).toEqual([]);
    expect(violated(knowing.pass(0.2))).toEqual(['rearms']);
  });

  it('extends the deadline if a save delayed the loss of a short-lived leader', () => {
    const knowing = started().pass(3).gainLeader().pass(1);
    knowing.fixture.saving(0, knowing.fixture.controller(0).raft.durable);
    knowing.pass(2).loseLeader();
    expect(knowing.pass(6.9).fixture.violated).toEqual([]);
    expect(violated(knowing.pass(0.2))).toEqual(['flapping-does-not-silence']);
  });
});

describe('the property flapping-does-not-silence (S4.5)', () => {
  it('continues an episode that a short-lived leader interrupted', () => {
    const knowing = started().pass(8).gainLeader().pass(4.9).loseLeader();
    expect(knowing.pass(0.9).fixture.violated).toEqual([]);
    expect(violated(knowing.pass(0.2))).toEqual(['flapping-does-not-silence']);
  });

  it('does not count the time in which a leader was known', () => {
    const knowing = started()
      .pass(9)
      .gainLeader()
      .pass(4)
      .loseLeader()
      .pass(0.5)
      .gainLeader()
      .pass(4)
      .loseLeader();
    expect(knowing.pass(0.4).fixture.violated).toEqual([]);
    expect(violated(knowing.pass(0.2))).toEqual(['flapping-does-not-silence']);
  });
});

describe('the property never-warns-early (S4.3)', () => {
  it('fails on a warning exactly at the threshold, which must be exceeded', () => {
    expect(
      violated(
        started()
          .pass(10)
          .warn('warning', 10 * SECOND),
      ),
    ).toEqual(['never-warns-early']);
  });

  it('passes on a warning one microsecond after the threshold', () => {
    expect(violated(started().pass(10.000001).warn('warning', 10_000_001))).toEqual([]);
  });
});

describe('the property never-warns-under-a-leader', () => {
  it('fails on a warning while a leader is known, however briefly', () => {
    const knowing = started()
      .pass(10.5)
      .gainLeader()
      .pass(0.1)
      .warn('warning', 10.6 * SECOND);
    expect(violated(knowing)).toEqual(['never-warns-under-a-leader']);
  });

  it('fails on a warning from a controller that knows that it was removed', () => {
    const knowing = started();
    const { durable } = knowing.fixture.controller(0).raft;
    knowing.fixture.raft(0, { durable: { ...durable, removed: true } });
    expect(knowing.pass(60).fixture.violated).toEqual([]);
    expect(violated(knowing.warn('warning', 60 * SECOND))).toEqual(['never-warns-under-a-leader']);
  });
});

describe('the property warns-once (S4.3)', () => {
  it('fails on a second warning in one episode, even after a leader has flapped', () => {
    const knowing = started()
      .pass(10.5)
      .warn('warning', 10.5 * SECOND);
    knowing
      .gainLeader()
      .pass(1)
      .loseLeader()
      .pass(1)
      .warn('warning', 12.5 * SECOND);
    expect(violated(knowing)).toEqual(['warns-once']);
  });

  it('fails on a critical warning without a preceding warning', () => {
    const late = started().pass(9).gainLeader().pass(1);
    late.fixture.world.node(0).paused = true;
    late.fixture.conditions();
    expect(
      violated(
        late
          .loseLeader()
          .pass(30)
          .warn('critical', 40 * SECOND),
      ),
    ).toEqual(['warns-once']);
  });
});

describe('the property time-since-leader (S4.2)', () => {
  it('fails if the reported time is wrong by more than a millisecond', () => {
    expect(
      violated(
        started()
          .pass(10.5)
          .warn('warning', 10.499 * SECOND),
      ),
    ).toEqual([]);
    expect(
      violated(
        started()
          .pass(10.5)
          .warn('warning', 10.4989 * SECOND),
      ),
    ).toEqual(['time-since-leader']);
  });
});

describe('a leaderless episode', () => {
  it('starts when the step that lost the leader began, not when its save completed', () => {
    const lost = (): WarningDriver => {
      const knowing = started().gainLeader().pass(6).reportEpisode({ since: 0, length: 0, level: 'none' });
      knowing.fixture.saving(0, knowing.fixture.controller(0).raft.durable);
      return knowing.pass(0.05).loseLeader().pass(10.5);
    };
    expect(violated(lost().warn('warning', 10.55 * SECOND))).toEqual([]);
    expect(violated(lost().warn('warning', 10.5 * SECOND))).toEqual(['time-since-leader']);
  });

  it('does not make a warning overdue before its timer fires, which starts only after the save of the step that lost the leader', () => {
    const knowing = started().gainLeader().pass(6).reportEpisode({ since: 0, length: 0, level: 'none' });
    knowing.fixture.saving(0, knowing.fixture.controller(0).raft.durable);
    knowing.pass(2).loseLeader();
    expect(knowing.pass(10.9).fixture.violated).toEqual([]);
    expect(violated(knowing.pass(0.2))).toEqual(['rearms']);
  });
});

describe('the property episode-history (S4.5)', () => {
  const ended = (): WarningDriver => started().pass(3).gainLeader().pass(6);

  it.each([
    { since: 0, length: 3 * SECOND, level: 'warning' as const },
    { since: 0, length: 9 * SECOND, level: 'none' as const },
    { since: 1, length: 3 * SECOND, level: 'none' as const },
  ])('fails if an episode is reported wrongly: %j', (episode) => {
    expect(violated(ended().reportEpisode(episode))).toContain('episode-history');
  });

  it('fails if an episode is reported as ended before the leader has stayed long enough', () => {
    const early = started()
      .pass(3)
      .gainLeader()
      .pass(4.9)
      .reportEpisode({ since: 0, length: 3 * SECOND, level: 'none' });
    expect(violated(early)).toContain('episode-history');
  });

  it('fails if an ended episode is never reported', () => {
    expect(violated(ended().loseLeader())).toContain('episode-history');
  });

  it('dates the end to the first contact with the leader that stayed, not with an earlier one', () => {
    const knowing = started().pass(3).gainLeader(1).pass(2).gainLeader(2).pass(3.5);
    knowing.reportEpisode({ since: 0, length: 3 * SECOND, level: 'none' }).loseLeader();
    expect(violated(knowing)).toEqual([]);
  });

  it.each(['is under way', 'has ended'])(
    'fails if a removed controller forgets its past episodes while the latest one %s',
    (how) => {
      const removed = (history: readonly LeaderlessEpisode[]): readonly string[] => {
        const episode = { since: 0, length: 3 * SECOND, level: 'none' as const };
        const knowing = ended().reportEpisode(episode);
        if (how === 'is under way') knowing.loseLeader().pass(4);
        const state = knowing.fixture.controller(0);
        const { raft, leaderless } = state;
        knowing.fixture.release(0, {
          ...state,
          raft: { ...raft, durable: { ...raft.durable, removed: true } },
          leaderless: { ...leaderless, since: -1, history },
        });
        return violated(knowing);
      };
      expect(removed([{ since: 0, length: 3 * SECOND, level: 'none' }])).toEqual([]);
      expect(removed([])).toEqual(['episode-history']);
    },
  );
});
