import { knownConfiguration } from '../../../core/controller/index.ts';
import type { OperatorOutcome, OperatorVerb } from '../../../core/controller/index.ts';
import { isMember } from '../../../core/raft/index.ts';
import { asController, diskOf } from '../../raft-cluster/types.ts';
import type { Configuration, Reporter, View } from '../cluster.ts';

type Done = Extract<OperatorOutcome, { kind: 'done' }>;

/** A verb that waits for its answer. */
export interface Question {
  readonly node: number;
  readonly verb: OperatorVerb;
  /** Index of the latest committed configuration then. */
  readonly latestThen: number;
  /** The leader of the highest term then; -1 for none. */
  readonly leaderThen: number;
  /** The highest term then that had a leader; -1 for none. */
  readonly termThen: number;
}

/** wish-is-committed, wish-is-visible and transfer-moves-leadership: whether acknowledged requests are carried out. */
export class Acknowledged {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly configurations: CommittedConfigurations;
  /** By term, who has led it. */
  private readonly leaders = new Map<number, number>();
  /** The highest term that has had a leader; -1 for none. */
  highestTerm = -1;

  constructor(view: View, report: Reporter, configurations: CommittedConfigurations) {
    this.view = view;
    this.report = report;
    this.configurations = configurations;
  }

  /** The leader of the highest term so far; -1 for none. */
  get leader(): number {
    return this.leaders.get(this.highestTerm) ?? -1;
  }

  /**
   * A controller leads this term, as it says itself, or as a follower of it says: a new leader sends its first entry before
   * it has saved it. Where it crashes first, a follower that was paused may be the only one to say so, when later terms
   * have had their leaders. -1 for none.
   */
  leads(node: number, term: number): void {
    if (node < 0 || this.leaders.has(term)) return;
    this.leaders.set(term, node);
    this.highestTerm = Math.max(this.highestTerm, term);
  }

  /** An operator's request is acknowledged. */
  told(question: Question, { index, unchanged }: Done): void {
    if (question.verb.verb === 'transfer-leadership') this.transferred(question, question.verb.to, unchanged);
    else this.changed(question, index);
  }

  private changed(question: Question, index: number): void {
    const { node, verb, latestThen } = question;
    const { view, configurations } = this;
    this.report.exercise('wish-is-committed');
    const configuration = configurations.at(index);
    const expected = `a committed configuration at ${latestThen} or later that shows: ${wordOf(verb, view)}`;
    if (configuration === undefined) {
      this.wrong('wish-is-committed', node, verb, expected, `none is committed at ${index}`);
    } else if (index < latestThen || !fulfils(verb, configuration)) {
      this.wrong('wish-is-committed', node, verb, expected, this.membersIn(configuration));
    }
    const state = asController(view.state(node));
    if (state === undefined || !isMember(state.raft) || state.raft.durable.removed) return;
    this.report.exercise('wish-is-visible');
    // In the middle of a step it is the disk that tells what will be shown, even after a crash.
    const disk = diskOf(view.durable(node));
    const kept = Math.max(disk?.settled ?? 0, disk?.raft.snapshot.configuration.index ?? 0);
    const shown = knownConfiguration(state);
    if (Math.max(shown.index, kept) >= index) return;
    const seen = this.membersIn(shown);
    this.wrong('wish-is-visible', node, verb, `the configuration at ${index}, or a later one`, seen);
  }

  private transferred(question: Question, to: number | null, unchanged: boolean): void {
    const { node, verb, leaderThen, termThen } = question;
    // Without a target, it is done when the leader that the controller first knew has stepped down.
    if (to === null && unchanged) return;
    this.report.exercise('transfer-moves-leadership');
    const since = [...this.leaders].filter(([term]) => term > termThen);
    const has = to === null ? since.length > 0 : since.some(([, leader]) => leader === to);
    if (has || (unchanged && to === leaderThen)) return;
    const expected = to === null ? 'another leader' : `${this.view.name(to)} as leader`;
    const came = since.map(([term, leader]) => `${this.view.name(leader)} in term ${term}`).join(', ');
    const seen = came === '' ? 'no new leader since the request' : came;
    this.wrong('transfer-moves-leadership', node, verb, expected, seen);
  }

  private membersIn({ index, members }: Configuration): string {
    const told = members.map(({ id, suffrage }) => {
      return suffrage === 'voter' ? this.view.name(id) : `${this.view.name(id)} (${suffrage})`;
    });
    return `${told.join(' ')} at ${index}`;
  }

  private wrong(property: string, node: number, verb: OperatorVerb, expected: string, seen: string): void {
    const name = this.view.name(node);
    const message = `${name} confirms a request that was not executed: ${wordOf(verb, this.view)}.`;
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

/** A verb in words. */
export function wordOf(verb: OperatorVerb, view: View): string {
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
 * Every configuration that was ever committed, by history: what was committed when a controller started, and then each
 * one that a node reports as committed. A step may commit several, and is released after the last. Grows with the number
 * of changes alone.
 */
export class CommittedConfigurations {
  private readonly configurations: Configuration[] = [];

  /** The index of the latest one; -1 before the first. */
  latest = -1;

  /** A controller knows it to be committed. Says whether that is news. */
  learn(configuration: Configuration): boolean {
    const { index, members } = configuration;
    if (members.length === 0 || this.at(index) !== undefined) return false;
    this.configurations.push(configuration);
    this.latest = Math.max(this.latest, index);
    return true;
  }

  /** The one at exactly this index. */
  at(index: number): Configuration | undefined {
    return index > this.latest ? undefined : this.configurations.find((each) => each.index === index);
  }
}
