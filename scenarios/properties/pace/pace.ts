import { MILLISECOND } from '../../../sim/index.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';
import { familyOf } from '../checker.ts';
import type { ClusterContext, Reporter, View } from '../cluster.ts';
import { StepRecorder } from '../tracking/steps/step-recorder.ts';
import { restartsRaft } from '../tracking/steps/step.ts';
import { MemberChecker } from './member-checker.ts';
import { Deadlines } from './progress/deadlines.ts';
import { LeaderWork } from './progress/leader-work.ts';
import { OwnWork } from './progress/own-work.ts';
import { PACE_PROPERTIES } from './properties.ts';
import { Verdicts } from './verdicts.ts';

/** The time between two samples. It is no multiple of a usual interval, so the samples meet every phase of a timer. */
const SAMPLE_INTERVAL = 317 * MILLISECOND;

/** Has each step of each member checked, and samples the unfinished work of all undisturbed members throughout the run. */
class PaceMonitor extends Verdicts {
  /** By node: the checker of its steps, until it stops or becomes another member. */
  private readonly checkers: (MemberChecker | undefined)[] = [];
  private readonly recorder = this.use(
    StepRecorder.of(this.view, (step) => {
      if (restartsRaft(step)) this.onStop(step.node);
      else (this.checkers[step.node] ??= new MemberChecker(this, step)).check(step);
    }),
  );
  private readonly deadlines = new Deadlines(this.context, this.view, this.report);
  private readonly leaderWork = new LeaderWork(this.context, this.view, this.deadlines);

  constructor(context: ClusterContext, view: View, report: Reporter) {
    super(context, view, report);
    this.waits.every(SAMPLE_INTERVAL, () => this.sample());
  }

  onStop(node: number): void {
    this.checkers[node] = undefined;
  }

  private sample(): void {
    const { view, deadlines } = this;
    deadlines.beginSample();
    for (let node = 0; node < view.nodeCount; node += 1) {
      const checker = this.recorder.catchUp(node) ? this.checkers[node] : undefined;
      const [state, controller] = [this.stateOf(node), asController(view.state(node))];
      if (checker === undefined || state === undefined || !deadlines.isCalm(node, node, view.now)) continue;
      this.checks['work-gets-done'].add();
      new OwnWork(node, deadlines).check(checker, state, controller);
      const { leadership, activity } = checker;
      // With a limited bandwidth, a message can take any time.
      if (leadership !== null && this.context.profile.network.bandwidth === undefined)
        this.leaderWork.check({ state, controller, leadership, busyAt: activity.busyAt });
    }
  }
}

/** The family of the guarantees about speed, waste and progress. */
export const pace = familyOf('pace', PACE_PROPERTIES, PaceMonitor);
