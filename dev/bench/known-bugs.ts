import { CHAOS_BUGS } from './chaos-bugs.ts';

/** The documented bugs that `swarm` finds, except six that almost every seed finds. */
const SWARM_BUGS = [
  'accept-lower-term-append',
  'append-instead-of-snapshot-at-boundary',
  'append-without-skip',
  'apply-twice',
  'checkquorum-counts-learners',
  'commit-index-regress',
  'commit-loop-breaks-on-old-term',
  'commit-old-term',
  'config-not-rolled-back',
  'identical-election-timeouts',
  'install-older-snapshot',
  'lease-starts-at-ack',
  'lease-survives-transfer',
  'no-checkquorum',
  'no-noop',
  'no-up-to-date-check',
  'prevote-counted-as-vote',
  'read-without-confirmation',
  'readindex-before-own-commit',
  'retry-applied-twice',
  'single-change-without-own-term-commit',
  'snapshot-keeps-conflicting-suffix',
  'stale-vote-response-counted',
  'timer-not-reset-on-vote',
  'transfer-flag-stuck',
  'truncate-on-match',
  'two-changes-in-flight',
  'up-to-date-index-only',
  'vote-reset-on-same-term-stepdown',
  'vote-twice-same-term',
];

/**
 * The known bugs that `npm run bench -- --bugs` measures for each scenario. The lists are fixed, so that figures
 * from different commits are comparable.
 */
export const MEASURED_BUGS = { swarm: SWARM_BUGS, chaos: CHAOS_BUGS } as const;

/** A scenario whose time to find a bug can be measured. */
export type MeasuredScenario = keyof typeof MEASURED_BUGS;
