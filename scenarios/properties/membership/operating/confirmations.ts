import { knownConfiguration } from '../../../../core/controller/index.ts';
import type { OperatorVerb } from '../../../../core/controller/index.ts';
import { isMember } from '../../../../core/raft/index.ts';
import { asController, diskOf } from '../../../nodes/raft-cluster/types.ts';
import { Checker } from '../../checker.ts';
import type { Configuration, Request, Response, View } from '../../cluster.ts';
import type { Wait } from '../../time/waits.ts';
import { Leaders } from '../../tracking/leaders.ts';
import { describeMembers, memberOf } from '../../tracking/log-reading.ts';
import { CommittedConfigurations } from './committed-configurations.ts';

/** An operator's request that has no response yet, with the state of the cluster at its arrival. */
interface Pending {
  readonly node: number;
  readonly verb: OperatorVerb;
  /** The index of the latest committed configuration, and the highest term that had had a leader, or -1. */
  readonly index: number;
  readonly term: number;
}

/**
 * Checks the responses to operators' requests:
 *
 * - wish-answered: each arrives within its timeout, unless the node goes down. Pauses and saves postpone that.
 * - wish-is-committed: a confirmed change is in a committed configuration that is no older than the request.
 * - wish-is-visible: the confirming controller shows that configuration or a later one, unless it is no member.
 * - transfer-moves-leadership: after a confirmed transfer, its target, or any node if it names none, has won a later
 *   term. One that is confirmed as unchanged is exempt if it names the last leader or no target.
 */
export class Confirmations extends Checker {
  private readonly committed = this.shared(CommittedConfigurations).byIndex;
  private readonly leaders = this.use(Leaders.of(this.view));
  private readonly pending = new Map<number, Pending>();

  onRequest(node: number, id: number, body: Request): void {
    if (body.kind !== 'operate') return;
    const index = Math.max(-1, ...this.committed.keys());
    this.pending.set(id, { node, verb: body.wish, index, term: this.leaders.highestTerm });
    if (this.view.isMember(node)) this.waits.start(this.expectResponse(node, id, body.wish), id);
  }

  onRespond(_node: number, id: number, body: Response): void {
    const request = body.kind === 'operated' ? this.pending.get(id) : undefined;
    if (body.kind !== 'operated' || request === undefined) return;
    this.pending.delete(id);
    this.waits.cancel(id);
    this.report.exercise('wish-answered');
    const [{ verb }, { outcome }] = [request, body];
    const isTransfer = verb.verb === 'transfer-leadership';
    // A refusal counts too, because a wrong node would have confirmed the request.
    if (outcome.kind !== 'done')
      this.report.exercise(isTransfer ? 'transfer-moves-leadership' : 'wish-is-committed');
    else if (isTransfer) this.checkTransfer(request, verb.to, outcome.unchanged);
    else this.checkChange(request, verb, outcome.index);
  }

  private *expectResponse(node: number, request: number, verb: OperatorVerb): Wait {
    const [since, { timeout }] = [this.view.now, this.controller.operate];
    yield* this.waits.untilActed(node, timeout);
    const deed = `has not responded to an operator's request: ${formatCommand(verb, this.view)}`;
    const expected = `a response within ${timeout} µs`;
    this.blame('wish-answered', node, deed, { expected, seen: 'none', since, request });
  }

  private checkChange(request: Pending, verb: Extract<OperatorVerb, { node: number }>, index: number): void {
    const { view } = this;
    const format = (each: Configuration): string => `${describeMembers(each.members, view)} at ${each.index}`;
    this.report.exercise('wish-is-committed');
    const configuration = this.committed.get(index);
    const suffrage = verb.verb === 'remove' ? undefined : verb.suffrage;
    const expected = `a committed configuration at ${request.index} or later that shows: ${formatCommand(verb, view)}`;
    if (configuration === undefined)
      this.fail('wish-is-committed', request, expected, `none is committed at ${index}`);
    else if (index < request.index || memberOf(configuration, verb.node)?.suffrage !== suffrage)
      this.fail('wish-is-committed', request, expected, format(configuration));
    const state = asController(view.state(request.node));
    if (state === undefined || !isMember(state.raft) || state.raft.durable.removed) return;
    this.report.exercise('wish-is-visible');
    // In the middle of a step, the disk determines what the controller will show, even after a crash.
    const disk = diskOf(view.durable(request.node));
    const shown = knownConfiguration(state);
    if (Math.max(shown.index, disk?.settled ?? 0, disk?.raft.snapshot.configuration.index ?? 0) < index)
      this.fail('wish-is-visible', request, `the configuration at ${index}, or a later one`, format(shown));
  }

  private checkTransfer(request: Pending, to: number | null, unchanged: boolean): void {
    // A transfer without a target is complete if the leader that the controller first knew has already stepped down.
    if (to === null && unchanged) return;
    this.report.exercise('transfer-moves-leadership');
    const { terms } = this.leaders;
    const since = [...terms].filter(([term]) => term > request.term);
    if (since.some(([, leader]) => to === null || leader === to)) return;
    if (unchanged && to === terms.get(request.term)) return;
    const expected = to === null ? 'another leader' : `${this.name(to)} as leader`;
    const seen = since.map(([term, leader]) => `${this.name(leader)} in term ${term}`).join(', ');
    this.fail('transfer-moves-leadership', request, expected, seen || 'no new leader since the request');
  }

  private fail(property: string, { node, verb }: Pending, expected: string, seen: string): void {
    const deed = `confirms a request that was not executed: ${formatCommand(verb, this.view)}`;
    this.blame(property, node, deed, { expected, seen });
  }
}

/** Formats an operator's command, such as `remove ctrl2`. */
export function formatCommand(verb: OperatorVerb, view: View): string {
  switch (verb.verb) {
    case 'remove':
      return `remove ${view.name(verb.node)}`;
    case 'set-suffrage':
      return `make ${view.name(verb.node)} a ${verb.suffrage}`;
    case 'transfer-leadership':
      return verb.to === null ? 'transfer leadership' : `transfer leadership to ${view.name(verb.to)}`;
  }
}
