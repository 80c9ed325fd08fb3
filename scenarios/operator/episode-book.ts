import type { ControllerState, LeaderlessEpisode } from '../../core/controller/index.ts';
import type { Excerpt, SeenEpisode } from './operator-view.ts';
import type { View } from '../properties/cluster.ts';
import { asController } from '../raft-cluster/types.ts';

/** Most episodes that are shown. */
const SHOWN = 5;

/** The leaderless episodes of all controllers: those that are over, however they ended, and those that are not. */
export class EpisodeBook {
  private readonly view: View;
  /** The longest of those that are over. */
  private readonly past: SeenEpisode[] = [];
  private over = 0;

  constructor(view: View) {
    this.view = view;
  }

  /** The controller has known a leader for long enough: the episode ended when that leader was first known. */
  ended(node: number, { since, length, level }: LeaderlessEpisode): void {
    const { view } = this;
    const ago = view.localClock(node) - (since + length);
    this.add({ node: view.name(node), ending: 'leader-known', at: view.now - ago, length, level });
  }

  /** A controller stops in this state, and forgets that it had no leader. */
  stopped(node: number, state: ControllerState | undefined): void {
    const open = this.open(node, state);
    if (open !== undefined) this.add({ ...open, ending: 'stopped' });
  }

  /** A controller that learns that it was removed has no leader to miss any more. */
  stepped(node: number, was: ControllerState | undefined, now: ControllerState): void {
    if (was === undefined || was.leaderless === now.leaderless) return;
    if (now.leaderless.since >= 0 || was.leaderless.history !== now.leaderless.history) return;
    const open = this.open(node, was);
    if (open !== undefined) this.add({ ...open, ending: 'removed' });
  }

  /** The ongoing episodes first, then the others; each part the longest first. */
  excerpt(): Excerpt<SeenEpisode> {
    const { view } = this;
    const ongoing: SeenEpisode[] = [];
    for (let node = 0; node < view.nodeCount; node += 1) {
      const open = this.open(node, asController(view.state(node)));
      if (open !== undefined) ongoing.push(open);
    }
    ongoing.sort((a, b) => b.length - a.length);
    return { shown: [...ongoing, ...this.past].slice(0, SHOWN), total: ongoing.length + this.over };
  }

  /** The episode that a controller in this state is in; undefined where a leader is known. */
  private open(node: number, state: ControllerState | undefined): SeenEpisode | undefined {
    if (state === undefined || state.leaderless.since < 0) return undefined;
    const { view } = this;
    const { since, leaderSeenAt, level } = state.leaderless;
    const length = view.localClock(node) - since;
    // A leader that is known, if not for long enough yet, is no reason to report that there is none.
    if (leaderSeenAt >= 0 || length <= 0) return undefined;
    return { node: view.name(node), ending: 'ongoing', at: view.now, length, level };
  }

  private add(episode: SeenEpisode): void {
    this.over += 1;
    this.past.push(episode);
    this.past.sort((a, b) => b.length - a.length);
    this.past.length = Math.min(this.past.length, SHOWN);
  }
}
