import { asController, asMember } from '../../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../../nodes/raft-cluster/types.ts';
import type { ClusterMonitor, Payload, View } from '../../cluster.ts';
import { TIMERS } from '../../steps/step.ts';
import { MESSAGE_KINDS } from './message-kinds.ts';
import type { Cause, Sent, Step } from './step.ts';

const TIMER_CAUSES = TIMERS.map((timer) => `${timer} timer` as const);

const instances = new WeakMap<View, StepRecorder>();

/**
 * Collects the effects of each step of each member. No hook marks the end of a step, but a member takes no input
 * before it has performed all effects of the previous one. So a step is checked at the next input. One that a crash
 * interrupts is never checked, and neither is a member's start.
 */
export class StepRecorder implements ClusterMonitor {
  readonly sendsOf = MESSAGE_KINDS;
  private readonly view: View;
  private readonly listeners: ((step: Step) => void)[] = [];
  /** By node: its last step since its start, and whether that has not been checked yet. */
  private readonly steps: (Step | undefined)[];
  private readonly isOpen: boolean[];
  private readonly isMember: readonly boolean[];

  private constructor(view: View) {
    this.view = view;
    this.isMember = Array.from({ length: view.nodeCount }, (_, node) => view.isMember(node));
    this.steps = this.isMember.map(() => undefined);
    this.isOpen = this.isMember.map(() => false);
  }

  /** Returns the shared instance of a run, which calls `check` with each step. A monitor must list it in its `parts`. */
  static of(view: View, check: (step: Step) => void): StepRecorder {
    const known = instances.getOrInsertComputed(view, () => new StepRecorder(view));
    known.listeners.push(check);
    return known;
  }

  onDeliver(from: number, to: number, payload: Payload): void {
    this.begin(to, payload.kind, payload, from, -1);
  }

  onRequest(node: number, id: number, body: Payload): void {
    this.begin(node, body.kind, body, -1, id);
  }

  onTimer(node: number, timer: number): void {
    this.begin(node, TIMER_CAUSES[timer] ?? 'election timer', null, -1, -1);
  }

  onSend(from: number, to: number, payload: Payload): void {
    const step = this.steps[from];
    step?.sent.push({ to, kind: payload.kind, message: payload } as Sent);
  }

  onRespond(node: number, id: number, body: ClusterTypes['Response']): void {
    this.steps[node]?.responses.push({ id, at: this.view.now, event: this.view.events, body });
  }

  onDurable(node: number, before: ClusterTypes['Durable'] | undefined, after: ClusterTypes['Durable']): void {
    this.steps[node]?.saves.push({ before, after });
  }

  onNote(node: number, note: ClusterTypes['Note']): void {
    this.steps[node]?.notes.push(note);
  }

  onStop(node: number): void {
    this.steps[node] = undefined;
    this.isOpen[node] = false;
  }

  /** Has all steps of a member checked, and returns true, unless it is down or in the middle of a step. */
  catchUp(node: number): boolean {
    if (this.steps[node] === undefined) return false;
    if (this.view.savingSince(node) >= 0 || this.view.isPaused(node)) return false;
    this.finish(node);
    return true;
  }

  private begin(node: number, cause: Cause, input: Payload | null, from: number, request: number): void {
    if (this.isMember[node] !== true) return;
    this.finish(node);
    const step = (this.steps[node] ??= this.firstStep(node));
    if (step === undefined) return;
    this.isOpen[node] = true;
    step.cause = cause;
    step.input = input;
    step.from = from;
    step.request = request;
    step.event = this.view.events;
    step.at = this.view.now;
    step.now = this.view.localClock(node);
    step.before = step.after;
    step.was = step.is;
    if (step.sent.length > 0) step.sent = [];
    if (step.responses.length > 0) step.responses = [];
    if (step.saves.length > 0) step.saves = [];
    if (step.notes.length > 0) step.notes = [];
  }

  private finish(node: number): void {
    const step = this.steps[node];
    if (step === undefined || this.isOpen[node] !== true) return;
    this.isOpen[node] = false;
    const state = this.view.state(node);
    step.is = asController(state);
    step.after = step.is?.raft ?? asMember(state) ?? step.before;
    for (const check of this.listeners) check(step);
  }

  private firstStep(node: number): Step | undefined {
    const state = this.view.state(node);
    const [member, controller] = [asMember(state), asController(state)];
    return (
      member && {
        node,
        cause: 'election timer',
        input: null,
        from: -1,
        request: -1,
        event: 0,
        at: 0,
        now: 0,
        before: member,
        after: member,
        was: controller,
        is: controller,
        sent: [],
        responses: [],
        saves: [],
        notes: [],
      }
    );
  }
}
