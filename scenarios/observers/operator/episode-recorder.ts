import type { ControllerState, LeaderlessEpisode } from '../../../core/controller/index.ts';
import type { Excerpt, SeenEpisode } from './operator-view.ts';
import type { View } from '../../properties/cluster.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';

/** The maximum number of episodes that are shown. */
const MAX_SHOWN = 5;

/** Records the leaderless episodes of all controllers, both finished and ongoing. */
export class EpisodeRecorder {
  private readonly view: View;
  /** The longest finished episodes. */
  private readonly past: SeenEpisode[] = [];
  private finishedCount = 0;

  constructor(view: View) {
    this.view = view;
  }

  /**
   * Records an episode that ended because a leader has been known for long enough. Its end is the time at
   * which that leader was first known.
   */
  onEnded(node: number, { since, length, level }: LeaderlessEpisode): void {
    const { view } = this;
    const ago = view.localClock(node) - (since + length);
    this.add({ node: view.name(node), ending: 'leader-known', at: view.now - ago, length, level });
  }

  /**
   * Ends the episode of a controller that stops in the given state, because it forgets that it had no leader.
   */
  onStop(node: number, state: ControllerState | undefined): void {
    const open = this.ongoingEpisodeOf(node, state);
    if (open !== undefined) this.add({ ...open, ending: 'stopped' });
  }

  /**
   * Ends the episode of a controller that has just learned of its removal, because it no longer needs a
   * leader.
   */
  onStep(node: number, was: ControllerState | undefined, now: ControllerState): void {
    if (was === undefined || was.leaderless === now.leaderless) return;
    if (now.leaderless.since >= 0 || was.leaderless.history !== now.leaderless.history) return;
    const open = this.ongoingEpisodeOf(node, was);
    if (open !== undefined) this.add({ ...open, ending: 'removed' });
  }

  /** Returns the episodes to show: the ongoing ones first and then the others, each sorted longest first. */
  excerpt(): Excerpt<SeenEpisode> {
    const { view } = this;
    const ongoing: SeenEpisode[] = [];
    for (let node = 0; node < view.nodeCount; node += 1) {
      const open = this.ongoingEpisodeOf(node, asController(view.state(node)));
      if (open !== undefined) ongoing.push(open);
    }
    ongoing.sort((a, b) => b.length - a.length);
    return {
      shown: [...ongoing, ...this.past].slice(0, MAX_SHOWN),
      total: ongoing.length + this.finishedCount,
    };
  }

  /** Returns the ongoing episode of a controller in the given state, or undefined if it knows a leader. */
  private ongoingEpisodeOf(node: number, state: ControllerState | undefined): SeenEpisode | undefined {
    if (state === undefined || state.leaderless.since < 0) return undefined;
    const { view } = this;
    const { since, leaderSeenAt, level } = state.leaderless;
    const length = view.localClock(node) - since;
    // Do not report an episode while a leader is known, even if it does not count as stable yet.
    if (leaderSeenAt >= 0 || length <= 0) return undefined;
    return { node: view.name(node), ending: 'ongoing', at: view.now, length, level };
  }

  private add(episode: SeenEpisode): void {
    this.finishedCount += 1;
    this.past.push(episode);
    this.past.sort((a, b) => b.length - a.length);
    this.past.length = Math.min(this.past.length, MAX_SHOWN);
  }
}
