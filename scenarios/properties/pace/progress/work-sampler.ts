import { MILLISECOND } from '../../../../sim/index.ts';
import { asController, asMember } from '../../../nodes/raft-cluster/types.ts';
import type { ClusterContext, ClusterMonitor } from '../../cluster.ts';
import { Connectivity } from '../../availability/connectivity.ts';
import { MemberChecker } from '../member-checker.ts';
import { StepRecorder } from '../../tracking/steps/step-recorder.ts';
import { restartsRaft } from '../../tracking/steps/step.ts';
import type { Verdicts } from '../verdicts.ts';
import { Deadlines } from './deadlines.ts';
import { LeaderWork } from './leader-work.ts';
import { OwnWork } from './own-work.ts';
import { Waits } from '../../time/waits.ts';

/** The time between two samples. It is no multiple of a usual interval, so the samples meet every phase of a timer. */
const SAMPLE_INTERVAL = 317 * MILLISECOND;

/** Has each step of each member checked, and samples the unfinished work of all running members throughout the run. */
export class WorkSampler implements ClusterMonitor {
  readonly parts: readonly ClusterMonitor[];
  private readonly verdicts: Verdicts;
  private readonly recorder: StepRecorder;
  /** By node: the checker of its steps, until it stops or becomes another member. */
  private readonly checkers: (MemberChecker | undefined)[] = [];
  private readonly deadlines: Deadlines;
  private readonly ownWork: readonly OwnWork[];
  /** Null if the bandwidth is limited, because a message can then take any time. */
  private readonly leaderWork: LeaderWork | null;

  constructor(context: ClusterContext, verdicts: Verdicts) {
    const { view, report } = verdicts;
    const connectivity = Connectivity.of(context, view);
    this.recorder = StepRecorder.of(view, (step) => {
      if (restartsRaft(step)) this.onStop(step.node);
      else (this.checkers[step.node] ??= new MemberChecker(verdicts, step)).check(step);
    });
    this.parts = [connectivity, this.recorder];
    this.verdicts = verdicts;
    this.deadlines = new Deadlines(context, verdicts, connectivity);
    this.ownWork = Array.from({ length: view.nodeCount }, (_, node) => new OwnWork(node, this.deadlines));
    const isBounded = context.profile.network.bandwidth === undefined;
    this.leaderWork = isBounded ? new LeaderWork(context, view, this.deadlines) : null;
    new Waits(view, report, connectivity).every(SAMPLE_INTERVAL, () => this.sample());
  }

  onStop(node: number): void {
    this.checkers[node] = undefined;
  }

  private sample(): void {
    const { view, checks } = this.verdicts;
    this.deadlines.beginSample();
    for (let node = 0; node < view.nodeCount; node += 1) {
      const checker = this.recorder.catchUp(node) ? this.checkers[node] : undefined;
      if (checker === undefined || !this.deadlines.isCalm(node, node, view.now)) continue;
      const controller = asController(view.state(node));
      const state = controller?.raft ?? asMember(view.state(node));
      if (state === undefined) continue;
      checks['work-gets-done'].add();
      this.ownWork[node]?.check(checker, state, controller);
      const { leadership, activity } = checker;
      if (leadership !== null)
        this.leaderWork?.check({ state, controller, leadership, busyAt: activity.busyAt });
    }
  }
}
