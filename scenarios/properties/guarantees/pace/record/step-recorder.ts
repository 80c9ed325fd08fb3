import type { Micros } from '../../../../../sim/index.ts';
import { asController, asMember } from '../../../../raft-cluster/types.ts';
import type { ClusterTypes } from '../../../../raft-cluster/types.ts';
import type { ClusterMonitor, Payload, View } from '../../../cluster.ts';
import { TIMERS } from '../../../conformance/steps/step.ts';
import { MESSAGE_KINDS } from '../waste/message-reasons.ts';
import type { Cause, Sent, Step } from './step.ts';

/** Checks the steps of one member, from its start until it stops or becomes another member. */
export interface StepChecker {
  check(step: Step): void;
}

const TIMER_CAUSES = TIMERS.map((timer) => `${timer} timer` as const);

/** The recording of one running member. */
interface Recording<C> {
  readonly step: Step;
  readonly checker: C;
  /** Whether `step` has begun, and has not been checked yet. */
  isOpen: boolean;
}

/**
 * Collects the effects of each step of each member. No hook marks the end of a step, but a member takes no input
 * before it has performed all effects of the previous one. So a step is checked at the next input. One that a crash
 * interrupts is never checked, and neither is a member's start.
 */
export class StepRecorder<C extends StepChecker> implements ClusterMonitor {
  readonly sendsOf = MESSAGE_KINDS;
  private readonly view: View;
  private readonly createChecker: (step: Step) => C;
  private readonly recordings: (Recording<C> | undefined)[];
  private readonly isMember: readonly boolean[];

  /** `createChecker` gets the first step that the checker will see, before its effects. */
  constructor(view: View, createChecker: (step: Step) => C) {
    this.view = view;
    this.createChecker = createChecker;
    this.isMember = Array.from({ length: view.nodeCount }, (_, node) => view.isMember(node));
    this.recordings = this.isMember.map(() => undefined);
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
    const step = this.recordings[from]?.step;
    step?.sent.push({ to, kind: payload.kind, message: payload, afterSaves: step.saves.length } as Sent);
  }

  onRespond(node: number, id: number, body: ClusterTypes['Response']): void {
    this.recordings[node]?.step.responses.push({ id, at: this.view.now, body });
  }

  onDurable(node: number, before: ClusterTypes['Durable'] | undefined, after: ClusterTypes['Durable']): void {
    this.recordings[node]?.step.saves.push({ before, after });
  }

  onNote(node: number): void {
    const step = this.recordings[node]?.step;
    if (step !== undefined) step.hasNotes = true;
  }

  onStop(node: number): void {
    this.recordings[node] = undefined;
  }

  /**
   * Returns a member's checker after it has seen all steps so far, or undefined if the member is down or in the
   * middle of a step.
   */
  upToDate(node: number): C | undefined {
    if (this.recordings[node] === undefined) return undefined;
    if (this.view.savingSince(node) >= 0 || this.view.isPaused(node)) return undefined;
    return this.finish(node)?.checker;
  }

  private begin(node: number, cause: Cause, input: Payload | null, from: number, request: number): void {
    if (this.isMember[node] !== true) return;
    const now = this.view.localClock(node);
    const recording = this.finish(node) ?? this.startRecording(node, now);
    if (recording === undefined) return;
    const { step } = recording;
    recording.isOpen = true;
    step.cause = cause;
    step.input = input;
    step.from = from;
    step.request = request;
    step.event = this.view.events;
    step.at = this.view.now;
    step.now = now;
    step.before = step.after;
    step.was = step.is;
    if (step.sent.length > 0) step.sent = [];
    if (step.responses.length > 0) step.responses = [];
    if (step.saves.length > 0) step.saves = [];
    step.hasNotes = false;
  }

  /** Checks a member's open step. Returns its recording, unless the step has restarted Raft as another member. */
  private finish(node: number): Recording<C> | undefined {
    const recording = this.recordings[node];
    if (recording?.isOpen !== true) return recording;
    recording.isOpen = false;
    const { step } = recording;
    const state = this.view.state(node);
    step.is = asController(state);
    const after = step.is?.raft ?? asMember(state);
    if (after === undefined || after.fixed !== step.before.fixed || step.is?.cluster !== step.was?.cluster) {
      this.recordings[node] = undefined;
      return undefined;
    }
    step.after = after;
    recording.checker.check(step);
    return recording;
  }

  private startRecording(node: number, now: Micros): Recording<C> | undefined {
    const state = this.view.state(node);
    const member = asMember(state);
    if (member === undefined) return undefined;
    const controller = asController(state);
    const step: Step = {
      node,
      cause: 'election timer',
      input: null,
      from: -1,
      request: -1,
      event: this.view.events,
      at: this.view.now,
      now,
      before: member,
      after: member,
      was: controller,
      is: controller,
      sent: [],
      responses: [],
      saves: [],
      hasNotes: false,
    };
    const recording = { step, checker: this.createChecker(step), isOpen: false };
    this.recordings[node] = recording;
    return recording;
  }
}
