import { Activity } from './record/activity.ts';
import { Leadership } from './record/leadership.ts';
import { replicationIn } from '../tracking/steps/step.ts';
import type { Step } from '../tracking/steps/step.ts';
import { ClientRequests } from './speed/client-requests.ts';
import { checkControllerWork } from './speed/controller-work.ts';
import { Elections } from './speed/elections.ts';
import { checkFollowing } from './speed/following.ts';
import { Replication } from './speed/replication.ts';
import type { Verdicts } from './verdicts.ts';
import { Messages } from './waste/messages.ts';
import { checkSaves } from './waste/saves.ts';
import { Timers } from './waste/timers.ts';

/** Passes each step of one running member to the checks of speed and waste, and keeps the records that they share. */
export class MemberChecker {
  readonly activity: Activity;
  readonly requests: ClientRequests;
  /** The record of the member's leadership, or null unless it leads. */
  leadership: Leadership | null = null;
  private replication: Replication | null = null;
  private readonly verdicts: Verdicts;
  private readonly elections: Elections;
  private readonly messages: Messages;
  private readonly timers: Timers;

  /** `first` is the first step that the checker will see. */
  constructor(verdicts: Verdicts, first: Step) {
    this.verdicts = verdicts;
    this.activity = new Activity(first.at);
    this.requests = new ClientRequests(verdicts);
    this.elections = new Elections(verdicts, first.before.heardAt);
    this.messages = new Messages(verdicts);
    this.timers = new Timers(verdicts);
  }

  check(step: Step): void {
    const { before, after, was, is } = step;
    // Four in ten steps only take note of a peer's status heartbeat.
    const isQuiet = step.sent.length === 0 && step.saves.length === 0 && step.responses.length === 0;
    if (isQuiet && step.cause === 'heartbeat' && before === after && step.notes.length === 0) return;
    const { verdicts, leadership: earlier } = this;
    if (after.role.kind !== 'leader') {
      this.leadership = null;
      this.replication = null;
    } else if (earlier === null) {
      this.leadership = new Leadership(step);
      this.replication = new Replication(verdicts, this.leadership);
    }
    this.replication?.check(step);
    this.timers.check(step);
    const received = replicationIn(step);
    if (received !== undefined) checkFollowing(step, received, verdicts);
    this.elections.check(step, earlier);
    this.requests.check(step, this.leadership);
    if (was !== undefined && is !== undefined) checkControllerWork(step, was, is, verdicts);
    this.messages.check(step);
    if (step.saves.length > 0) checkSaves(step, verdicts);
    this.activity.add(step);
  }
}
