import type { Headline } from '../../sim/index.ts';

/**
 * The four documented properties. A related property is a step of the argument for its headline: it is violated at once,
 * where the headline itself may need luck or time to be.
 */
export const HEADLINES: readonly Headline[] = [
  {
    title: 'single leader',
    property: 'one-leader-per-term',
    figure: '{checks} election(s), never two leaders',
    related: [
      // A voter votes once in a term, durably, and a majority of votes elects.
      ...[
        'vote-sound',
        'elected-by-majority',
        'term-vote-monotonic',
        'durable-before-send',
        'votes-count-once',
      ],
      ...[
        'candidacy-starts-alone',
        'campaigns-only-as-voter',
        'pre-vote-changes-nothing',
        'votes-are-answered',
      ],
      ...['votes-for-up-to-date', 'waits-after-vote', 'counts-only-members', 'configuration-discipline'],
      // Roles follow terms, and a leader that has been replaced or has lost its majority steps down.
      ...[
        'role-transitions',
        'follows-later-terms',
        'terms-rise-for-a-reason',
        'message-term',
        'leader-belief',
      ],
      ...['tells-stale-leaders', 'leader-steps-down', 'steps-down-for-a-reason', 'leadership-starts-afresh'],
      // A lease ends before another leader can be elected.
      ...['one-answer-200', 'lease-covered', 'lease-sound', 'vote-guard', 'contact-is-with-the-leader'],
      ...['responses-count-as-sent', 'endpoint-exact', 'obeys-timeout-now', 'transfer-ends'],
      // There is a leader.
      ...['leader-returns', 'leader-stays', 'stands-when-leader-is-silent'],
    ],
  },
  {
    title: 'status convergence',
    property: 'converges-in-3s',
    measure: 'checkedConvergenceMs',
    figure: '{checkedConvergenceMs.n} change(s), slowest {checkedConvergenceMs.max} (limit {limit})',
    related: [
      ...['lists-are-right', 'record-converges', 'dynamic-threshold', 'nobody-offline-when-slow'],
      ...['nobody-offline-when-calm', 'newest-word', 'heard-leader-counts', 'active-sync', 'status-audit'],
      ...['audit-reasons', 'beats-reach-every-peer', 'echoes-prove-life', 'peers-are-the-members'],
      ...['word-goes-with-its-leader', 'differences-are-proposed'],
    ],
  },
  {
    title: 'leaderless warning',
    property: 'warns-when-leaderless',
    measure: 'leaderlessWarningDelayMs',
    figure: '{leaderlessWarningMs.n} warning(s) after {leaderlessWarningMs.min}, none missed',
    related: [
      { property: 'never-warns-early', figure: 'none early' },
      ...[
        'rearms',
        'flapping-does-not-silence',
        'time-since-leader',
        'never-warns-under-a-leader',
        'warns-once',
      ],
      ...['episode-history', 'repairs-when-warned', 'leader-forgotten'],
    ],
  },
  {
    title: 'join validation',
    property: 'join-rejects-initialised',
    measure: 'joinRejectionMs',
    figure: '{joinRejectionMs.n} initialized node(s) rejected, {joinMs.n} blank node(s) joined',
    related: [
      ...['join-order', 'join-rejects-unreachable', 'join-rejects-misfits', 'join-atomic', 'join-settles'],
      ...[
        'join-bounded',
        'join-enters-as-learner',
        'joins-as-asked',
        'join-refusals-explained',
        'one-cluster-id',
      ],
      ...[
        'blank-ignores-raft',
        'asks-are-redirected',
        'late-answers-change-nothing',
        'verdicts-are-informed',
      ],
      ...[
        'tickets-are-new',
        'proposed-joins-are-known',
        'unfinished-joins-come-first',
        'deadlines-as-configured',
      ],
    ],
  },
];
