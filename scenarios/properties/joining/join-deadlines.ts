import type { Micros } from '../../../sim/index.ts';
import { asMember } from '../../nodes/raft-cluster/types.ts';
import { Checker } from '../checker.ts';
import type { NodeState, Note, Payload, Request, Response } from '../cluster.ts';
import { Waits } from '../time/waits.ts';
import type { Wait } from '../time/waits.ts';
import { checkExplanation } from './join-checks.ts';
import { STEPS } from './join-progress.ts';

/**
 * Checks join-bounded: a request to join gets its response, and each step before the binding ends, within its timeout
 * by the node's own clock. Pauses and saves postpone that. A node that goes down is exempt, and a change of its role or
 * term ends its step. Also checks join-refusals-explained: a refusal has a finding and a hint, and some node has logged
 * it before.
 */
export class JoinDeadlines extends Checker {
  readonly stepsOf = ['raft'];
  readonly sendsOf = ['join-check'];
  /** The waits for the ends of steps, by leader. Those in `waits` are for responses, by request. */
  private readonly steps = new Waits(this.view, this.report, this.connectivity);
  /** By id: the join requests that have no response yet, with the true time of their arrival. */
  private readonly requests = new Map<number, { readonly node: number; readonly at: Micros }>();
  /** By leader: the number of the join whose step has begun last. */
  private readonly joins: number[] = [];
  /** By `node/outcome`: the true time at which a join of that node was last logged with that outcome. */
  private readonly loggedAt = new Map<string, Micros>();

  onRequest(node: number, id: number, body: Request): void {
    if (body.kind !== 'join') return;
    this.requests.set(id, { node: body.node, at: this.view.now });
    // The controller of the foreign cluster only responds to checks.
    if (this.view.isMember(node)) this.waits.start(this.expectResponse(node, id, body.node), id);
  }

  onRespond(responder: number, id: number, body: Response): void {
    const request = body.kind === 'joined' ? this.requests.get(id) : undefined;
    if (body.kind !== 'joined' || request === undefined) return;
    this.requests.delete(id);
    this.waits.cancel(id);
    this.report.exercise('join-bounded');
    if (body.outcome.kind !== 'refused') return;
    const [{ node, at }, { refusal }] = [request, body.outcome];
    const isLogged = (this.loggedAt.get(`${node}/${refusal.code}`) ?? -1) >= at;
    const deed = `refuses the join of ${this.name(node)} with ${refusal.code}, and no node has logged the reason`;
    checkExplanation(this, responder, deed, { ...refusal, node }, isLogged ? null : 'log line');
  }

  /** The first check of a join starts its first step. A retry keeps the deadline. */
  onSend(leader: number, _to: number, payload: Payload): void {
    if (payload.kind === 'join-check' && !(this.steps.has(leader) && this.joins[leader] === payload.join))
      this.steps.start(this.expectStepEnd(leader, payload.join, payload.layer), leader);
  }

  onNote(leader: number, note: Note): void {
    if (note.kind === 'join-ended') {
      this.loggedAt.set(`${note.node}/${note.outcome}`, this.view.now);
      if (this.joins[leader] === note.join) this.steps.cancel(leader);
    } else if (note.kind === 'join-audit') {
      if (this.steps.cancel(leader)) this.report.exercise('join-bounded');
      const next = STEPS[STEPS.indexOf(note.layer) + 1];
      if (note.outcome === 'passed' && next !== undefined && next !== 'binding')
        this.steps.start(this.expectStepEnd(leader, note.join, next), leader);
    }
  }

  onStep(node: number, before: NodeState | undefined, after: NodeState): void {
    if (!this.steps.has(node)) return;
    const [was, is] = [asMember(before), asMember(after)];
    if (was?.role.kind !== is?.role.kind || was?.durable.term !== is?.durable.term) this.steps.cancel(node);
  }

  private *expectResponse(node: number, request: number, target: number): Wait {
    const [since, { timeout }] = [this.view.now, this.controller.join];
    yield* this.waits.untilActed(node, timeout);
    const deed = `has not responded to the request to join ${this.name(target)}`;
    const expected = `a response within ${timeout} µs`;
    this.blame('join-bounded', node, deed, { others: [target], expected, seen: 'none', since, request });
  }

  private *expectStepEnd(node: number, join: number, step: string): Wait {
    const [since, { stepTimeout }] = [this.view.now, this.controller.join];
    this.joins[node] = join;
    yield* this.steps.untilActed(node, stepTimeout);
    const detail = { expected: `at most ${stepTimeout} µs`, seen: 'the step has not ended', since };
    this.blame('join-bounded', node, `is still in the ${step} step of a join`, detail);
  }
}
