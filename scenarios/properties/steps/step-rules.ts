import type { ClusterFamily, ClusterContext } from '../cluster.ts';
import { BOOTSTRAP_RULES } from '../discovery/bootstrap-rules.ts';
import { JOIN_RULES } from '../joining/join-rules.ts';
import { MEMBERSHIP_RULES } from '../membership/membership-rules.ts';
import { STATUS_RULES } from '../status/status-rules.ts';
import { DISCOVERY_RULES } from '../discovery/discovery-rules.ts';
import { ELECTION_RULES } from '../leadership/election-rules.ts';
import { GOSSIP_RULES } from '../discovery/gossip-rules.ts';
import { CONTROLLER_NOTE_RULES, RAFT_NOTE_RULES } from '../reporting/note-rules.ts';
import { REPLICATION_RULES } from '../replication/replication-rules.ts';
import { StepMonitor } from './step-monitor.ts';
import { TERM_RULES } from '../leadership/term-rules.ts';
import { DEADLINE_RULES } from '../joining/deadline-rules.ts';
import type { RaftStep, Rule } from './step.ts';

/** All rules about single steps. If a step violates two rules, the earlier one is reported. */
export const STEP_RULES = {
  raft: [...TERM_RULES, ...ELECTION_RULES, ...REPLICATION_RULES, ...RAFT_NOTE_RULES],
  controller: [
    ...GOSSIP_RULES,
    ...STATUS_RULES,
    ...JOIN_RULES,
    ...BOOTSTRAP_RULES,
    ...MEMBERSHIP_RULES,
    ...DISCOVERY_RULES,
    ...DEADLINE_RULES,
    ...CONTROLLER_NOTE_RULES,
  ],
} as const;

/** Returns a rule, and for its opportunity a second one that only counts. */
function withOpportunity<S extends RaftStep>(rule: Rule<S>): readonly Rule<S>[] {
  const { opportunity, only: _, ...anyStep } = rule;
  return opportunity === undefined ? [rule] : [rule, { ...anyStep, ...opportunity, check: () => null }];
}

/**
 * Returns the family of properties that constrain a single step of a member, regardless of what happens
 * later.
 */
export function stepRules(context: Pick<ClusterContext, 'controller'>): ClusterFamily {
  const { raft } = STEP_RULES;
  const controller = context.controller === undefined ? [] : STEP_RULES.controller;
  return {
    name: 'steps',
    properties: [...raft, ...controller].map(({ info }) => info),
    monitor(view, report, selected) {
      const chosen = <S extends RaftStep>(rules: readonly Rule<S>[]): Rule<S>[] =>
        rules.filter(({ id }) => selected.has(id)).flatMap(withOpportunity);
      return new StepMonitor({ raft: chosen(raft), controller: chosen(controller) }, view, report);
    },
  };
}
