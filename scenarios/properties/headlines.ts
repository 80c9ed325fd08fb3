import type { Headline } from '../../sim/index.ts';
import type { DeclaredProperty, Subject } from './declaration.ts';
import { PACE_PROPERTIES } from './pace/properties.ts';
import { ACCEPTS_WORK } from './recovery/accepts-work.ts';

/** A line of a summary. The other properties with the same subject support it. */
interface ClusterHeadline extends Omit<Headline, 'related'> {
  readonly subject: Subject;
}

/** The lines of a summary: the four documented properties, and then the two other documented behaviours. */
export const HEADLINES: readonly ClusterHeadline[] = [
  {
    title: 'single leader',
    subject: 'single-leader',
    property: 'one-leader-per-term',
    compared: ['electionsWithoutFault'],
    figure: '{checks} leader(s) elected, never two in one term',
  },
  {
    title: 'status convergence',
    subject: 'status-convergence',
    property: 'converges-in-3s',
    measure: 'checkedConvergenceMs',
    measureIfExempt: 'statusConvergenceMs',
    compared: ['statusConvergenceMs', 'falselyOffline'],
    figure:
      '{checkedConvergenceMs.n} up/down change(s), stale for ≤ {checkedConvergenceMs.max} (limit {limit})',
  },
  {
    title: 'leaderless warning',
    subject: 'leaderless-warning',
    property: 'warns-when-leaderless',
    measure: 'leaderlessWarningDelayMs',
    compared: ['leaderlessMs', 'leaderlessWarnings'],
    figure:
      '{leaderlessWarningMs.n} logged after {leaderlessWarningMs.range} of knowing no lasting leader (threshold {leaderlessThresholdMs.range})',
  },
  {
    title: 'join validation',
    subject: 'join-validation',
    property: 'join-rejects-initialised',
    measure: 'joinRejectionMs',
    compared: [],
    figure: '{joinMs.n} join(s) accepted, {joinRejectionMs.n} refused for having cluster data',
  },
  {
    title: 'membership changes',
    subject: 'membership-changes',
    property: 'membership-events',
    // The initial configuration is logged too, but is no change.
    situation: 'configuration-changed',
    figure: 'logged once by each member that saw them ({checks} line(s))',
  },
  {
    title: 'leader endpoint',
    subject: 'leader-endpoint',
    property: 'endpoint-exact',
    compared: ['balancerSwitchMs'],
    figure: '{checks} health check(s), only the leader claimed to lead',
  },
];

/** The line that says what the acceptance phase has proved. Only a run with that phase has it. */
export const ACCEPTANCE_HEADLINE: Headline = {
  title: 'works after faults',
  property: ACCEPTS_WORK,
  figure:
    '{acceptanceWriteMs.n} write(s), {acceptanceTransferMs.n} transfer(s), {acceptanceJoinMs.n} join(s), {acceptanceRemovalMs.n} removal(s), {acceptanceFailoverMs.n} failover(s)',
};

/** The line that shows how fast the cluster is. Only a run that names its property has it. */
export const PACE_HEADLINE: Headline = {
  title: 'speed',
  property: 'writes-are-prompt',
  // A refusal and a leader's own entries are checks too, but show no speed.
  measure: 'writeMs',
  compared: ['writeMs'],
  figure: 'median write {writeMs.p50}, median failover {failoverWithMajorityMs.p50}',
  related: PACE_PROPERTIES.map(({ id }) => id).filter((id) => id !== 'writes-are-prompt'),
};

/** Returns the {@link HEADLINES}, each with the other properties of its subject. */
export function headlinesOf(properties: readonly DeclaredProperty[]): readonly Headline[] {
  return HEADLINES.map(({ subject, ...headline }) => ({
    ...headline,
    related: properties
      .filter((each) => each.subject === subject && each.id !== headline.property)
      .map(({ id }) => id),
  }));
}
