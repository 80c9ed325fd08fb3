import type { ClusterFamily, ClusterContext } from '../../cluster.ts';
import { CONTROLLER_RULES } from './controller-rules.ts';
import { DISCOVERY_RULES } from './discovery-rules.ts';
import { ELECTION_RULES } from './election-rules.ts';
import { GOSSIP_RULES } from './gossip-rules.ts';
import { CONTROLLER_NOTE_RULES, RAFT_NOTE_RULES } from './note-rules.ts';
import { CONTROLLER_PROGRESS_RULES, RAFT_PROGRESS_RULES } from './progress-rules.ts';
import { REPLICATION_RULES } from './replication-rules.ts';
import { StepMonitor } from './step-monitor.ts';
import { TERM_RULES } from './term-rules.ts';
import { CONTROLLER_TIMER_RULES, RAFT_TIMER_RULES } from './timer-rules.ts';
import type { RaftStep, Rule } from './step.ts';

/** All rules about single steps. If a step violates two rules, the earlier one is reported. */
export const STEP_RULES = {
  raft: [
    ...inFile('term-rules.ts', TERM_RULES),
    ...inFile('election-rules.ts', ELECTION_RULES),
    ...inFile('replication-rules.ts', REPLICATION_RULES),
    ...inFile('timer-rules.ts', RAFT_TIMER_RULES),
    ...inFile('progress-rules.ts', RAFT_PROGRESS_RULES),
    ...inFile('note-rules.ts', RAFT_NOTE_RULES),
  ],
  controller: [
    ...inFile('gossip-rules.ts', GOSSIP_RULES),
    ...inFile('controller-rules.ts', CONTROLLER_RULES),
    ...inFile('discovery-rules.ts', DISCOVERY_RULES),
    ...inFile('timer-rules.ts', CONTROLLER_TIMER_RULES),
    ...inFile('progress-rules.ts', CONTROLLER_PROGRESS_RULES),
    ...inFile('note-rules.ts', CONTROLLER_NOTE_RULES),
  ],
} as const;

function inFile<S>(name: string, rules: readonly Rule<S>[]): readonly Rule<S>[] {
  const ruleFile = `scenarios/properties/conformance/steps/${name}`;
  return rules.map((rule) => ({ ...rule, info: { ...rule.info, ruleFile } }));
}

/** Returns a rule, and for its opportunity a second one that only counts. */
function withOpportunity<S extends RaftStep>(rule: Rule<S>): readonly Rule<S>[] {
  return rule.opportunity === null
    ? [rule]
    : [rule, { ...rule, ...rule.opportunity, only: null, check: () => null }];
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
    monitor: (view, report, selected) => {
      const isSelected = ({ info }: { readonly info: { readonly id: string } }): boolean =>
        selected.has(info.id);
      return new StepMonitor(
        {
          raft: raft.filter(isSelected).flatMap(withOpportunity),
          controller: controller.filter(isSelected).flatMap(withOpportunity),
        },
        view,
        report,
      );
    },
  };
}
