import { knownConfiguration } from '../../../../core/controller/index.ts';
import type { OperatorOutcome, OperatorVerb } from '../../../../core/controller/index.ts';
import { isMember } from '../../../../core/raft/index.ts';
import { asController, diskOf } from '../../../nodes/raft-cluster/types.ts';
import type { Configuration, Reporter, View } from '../../cluster.ts';
import { Leaders } from '../../tracking/leaders.ts';

type Done = Extract<OperatorOutcome, { kind: 'done' }>;

/** An operator's request that has no response yet, with the state of the cluster at its arrival. */
export interface PendingOperation {
  readonly node: number;
  readonly verb: OperatorVerb;
  /** The index of the latest committed configuration when the request arrived. */
  readonly indexAtRequest: number;
  /** The leader of the highest term when the request arrived, or -1. */
  readonly leaderAtRequest: number;
  /** The highest term that had had a leader when the request arrived, or -1. */
  readonly termAtRequest: number;
}

/**
 * Checks that a confirmed operator request was really carried out: wish-is-committed, wish-is-visible and
 * transfer-moves-leadership.
 */
export class ConfirmationCheck {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly configurations: CommittedConfigurations;
  private readonly leaders: Leaders;

  constructor(view: View, report: Reporter, configurations: CommittedConfigurations) {
    this.view = view;
    this.report = report;
    this.configurations = configurations;
    this.leaders = Leaders.of(view);
  }

  /** Checks an operator's request that a controller has confirmed. */
  onConfirmed(operation: PendingOperation, { index, unchanged }: Done): void {
    if (operation.verb.verb === 'transfer-leadership')
      this.checkTransfer(operation, operation.verb.to, unchanged);
    else this.checkChange(operation, index);
  }

  /** Counts a refusal, because a wrong node would have confirmed the request. */
  onRefused({ verb }: PendingOperation): void {
    this.report.exercise(
      verb.verb === 'transfer-leadership' ? 'transfer-moves-leadership' : 'wish-is-committed',
    );
  }

  private checkChange(operation: PendingOperation, index: number): void {
    const { node, verb, indexAtRequest } = operation;
    const { view, configurations } = this;
    this.report.exercise('wish-is-committed');
    const configuration = configurations.at(index);
    const expected = `a committed configuration at ${indexAtRequest} or later that shows: ${formatCommand(verb, view)}`;
    if (configuration === undefined) {
      this.violate('wish-is-committed', node, verb, expected, `none is committed at ${index}`);
    } else if (index < indexAtRequest || !fulfils(verb, configuration)) {
      this.violate('wish-is-committed', node, verb, expected, this.formatMembers(configuration));
    }
    const state = asController(view.state(node));
    if (state === undefined || !isMember(state.raft) || state.raft.durable.removed) return;
    this.report.exercise('wish-is-visible');
    // In the middle of a step, the disk determines what the controller will show, even after a crash.
    const disk = diskOf(view.durable(node));
    const kept = Math.max(disk?.settled ?? 0, disk?.raft.snapshot.configuration.index ?? 0);
    const shown = knownConfiguration(state);
    if (Math.max(shown.index, kept) >= index) return;
    const seen = this.formatMembers(shown);
    this.violate('wish-is-visible', node, verb, `the configuration at ${index}, or a later one`, seen);
  }

  private checkTransfer(operation: PendingOperation, to: number | null, unchanged: boolean): void {
    const { node, verb, leaderAtRequest, termAtRequest } = operation;
    // A transfer without a target is complete if the leader that the controller first knew has already
    // stepped down.
    if (to === null && unchanged) return;
    this.report.exercise('transfer-moves-leadership');
    const since = [...this.leaders.terms].filter(([term]) => term > termAtRequest);
    const has = to === null ? since.length > 0 : since.some(([, leader]) => leader === to);
    if (has || (unchanged && to === leaderAtRequest)) return;
    const expected = to === null ? 'another leader' : `${this.view.name(to)} as leader`;
    const newLeaders = since.map(([term, leader]) => `${this.view.name(leader)} in term ${term}`).join(', ');
    const seen = newLeaders === '' ? 'no new leader since the request' : newLeaders;
    this.violate('transfer-moves-leadership', node, verb, expected, seen);
  }

  private formatMembers({ index, members }: Configuration): string {
    const names = members.map(({ id, suffrage }) => {
      return suffrage === 'voter' ? this.view.name(id) : `${this.view.name(id)} (${suffrage})`;
    });
    return `${names.join(' ')} at ${index}`;
  }

  private violate(property: string, node: number, verb: OperatorVerb, expected: string, seen: string): void {
    const name = this.view.name(node);
    const message = `${name} confirms a request that was not executed: ${formatCommand(verb, this.view)}.`;
    this.report.violate(property, { node, message, expected, seen });
  }
}

function fulfils(verb: OperatorVerb, { members }: Configuration): boolean {
  switch (verb.verb) {
    case 'remove':
      return !members.some(({ id }) => id === verb.node);
    case 'set-suffrage':
      return members.some(({ id, suffrage }) => id === verb.node && suffrage === verb.suffrage);
    case 'transfer-leadership':
      return true;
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

/**
 * Records every committed configuration of a run: those that controllers start with, and each one that a node
 * logs as committed. States alone would miss some, because a step can commit several. The list grows only
 * with the number of changes.
 */
export class CommittedConfigurations {
  private readonly configurations: Configuration[] = [];

  /** The index of the latest committed configuration, or -1 before the first. */
  latest = -1;

  /** Records a committed configuration. Returns whether it was new. */
  record(configuration: Configuration): boolean {
    const { index, members } = configuration;
    if (members.length === 0 || this.at(index) !== undefined) return false;
    this.configurations.push(configuration);
    this.latest = Math.max(this.latest, index);
    return true;
  }

  /** Returns the committed configuration at exactly this index, or undefined. */
  at(index: number): Configuration | undefined {
    return index > this.latest ? undefined : this.configurations.find((each) => each.index === index);
  }
}
