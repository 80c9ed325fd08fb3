import type { Headline } from '../../sim/index.ts';

/**
 * The main guarantees that a run's summary shows (headlines): the four documented properties, and then the two other
 * documented behaviours. Each has a main property, and related properties that check parts of its mechanism and usually
 * notice a bug first. Every other property is listed in
 * {@link WITHOUT_HEADLINE}.
 */
export const HEADLINES: readonly Headline[] = [
  {
    title: 'single leader',
    property: 'one-leader-per-term',
    compared: ['electionsWithoutFault'],
    figure: '{checks} election(s), never two leaders in one term',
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
      ...['leader-completeness', 'vote-kept-until-committed', 'ignores-other-incarnations'],
      ...['removed-members-are-silent', 'durable-quorum'],
      // Roles follow terms, and a leader that has been replaced or has lost its majority steps down.
      ...[
        'role-transitions',
        'follows-later-terms',
        'terms-rise-for-a-reason',
        'message-term',
        'leader-belief',
      ],
      ...['tells-stale-leaders', 'leader-steps-down', 'steps-down-for-a-reason', 'leadership-starts-afresh'],
      ...['heeds-only-members', 'answers-its-leader', 'leadership-events'],
      // A lease ends before another leader can be elected.
      ...['one-answer-200', 'lease-covered', 'lease-sound', 'vote-guard', 'contact-is-with-the-leader'],
      ...['responses-count-as-sent', 'obeys-timeout-now', 'transfer-ends'],
      ...['reads-by-lease', 'transfers-when-caught-up', 'transfer-moves-leadership'],
      // There is a leader.
      ...['leader-returns', 'leader-stays', 'stands-when-leader-is-silent', 'heartbeats-reach-every-member'],
      ...['timers-keep-running', 'timers-as-configured'],
    ],
  },
  {
    title: 'status convergence',
    property: 'converges-in-3s',
    measure: 'checkedConvergenceMs',
    measureIfExempt: 'statusConvergenceMs',
    compared: ['statusConvergenceMs', 'falselyOffline'],
    figure:
      '{checkedConvergenceMs.n} peer up/down change(s) seen in ≤ {checkedConvergenceMs.max} (limit {limit})',
    related: [
      ...['lists-are-right', 'record-converges', 'dynamic-threshold', 'nobody-offline-when-slow'],
      ...['nobody-offline-when-calm', 'newest-word', 'heard-leader-counts', 'active-sync', 'status-audit'],
      ...['audit-reasons', 'beats-reach-every-peer', 'echoes-prove-life', 'peers-are-the-members'],
      ...['word-goes-with-its-leader', 'differences-are-proposed', 'peer-events', 'views-leave-at-once'],
      'proposals-are-not-repeated',
    ],
  },
  {
    title: 'leaderless warning',
    property: 'warns-when-leaderless',
    measure: 'leaderlessWarningDelayMs',
    compared: ['leaderlessMs', 'leaderlessWarnings'],
    figure: '{leaderlessWarningMs.n} logged after {leaderlessWarningMs.min}, none missed',
    related: [
      { property: 'never-warns-early', figure: 'none early' },
      ...[
        'rearms',
        'flapping-does-not-silence',
        'time-since-leader',
        'never-warns-under-a-leader',
        'warns-once',
      ],
      ...['episode-history', 'repairs-when-warned', 'leader-forgotten', 'leader-events'],
    ],
  },
  {
    title: 'join validation',
    property: 'join-rejects-initialised',
    measure: 'joinRejectionMs',
    compared: [],
    figure: '{joinRejectionMs.n} node(s) with cluster data rejected, {joinMs.n} blank joined',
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
      ...['refused-entries-are-known', 'voters-are-marked', 'timers-meet-deadlines'],
      // A join ends with the promotion of the new member, or with its removal.
      ...['promoted-when-caught-up', 'removed-for-a-reason'],
    ],
  },
  {
    title: 'membership changes',
    property: 'membership-events',
    // The initial configuration is logged too, but is no change.
    situation: 'configuration-changed',
    figure: '{checks} log line(s), one per change and member that saw it',
    related: [
      ...['departed-are-left', 'changes-leave-a-quorum', 'removal-is-final', 'changes-are-not-forgotten'],
      ...['eviction-keeps-quorum', 'evicts', 'evictions-count-voters', 'replacement-without-downtime'],
      ...[
        'wish-is-committed',
        'wish-is-visible',
        'wish-answered',
        'lone-request-succeeds',
        'finished-requests-end',
        'successes-are-kept',
        'refused-wish-changes-nothing',
      ],
      ...['suffrage-is-asked-for', 'membership-remembered', 'listed-members'],
    ],
  },
  {
    title: 'leader endpoint',
    property: 'endpoint-exact',
    compared: ['balancerSwitchMs'],
    figure: '{checks} HTTP check(s), only the leader claims to lead',
  },
];

/**
 * The ids of the properties that support none of the main guarantees in {@link HEADLINES}, grouped by
 * subject. Coverage properties (`sometimes`) cannot be violated, and are not listed.
 */
export const WITHOUT_HEADLINE = {
  /** The properties about the replicated log, and about what clients see of it. */
  replication: [
    ...['log-matching', 'terms-monotone-along-log', 'leader-append-only', 'truncation-discipline'],
    ...['match-index-sound', 'match-monotonic', 'index-order', 'bounded-windows', 'bounded-resends'],
    ...['state-machine-safety', 'commit-own-term', 'commit-applied-monotonic', 'state-digest', 'catches-up'],
    ...['snapshot-fold', 'snapshot-sessions', 'snapshot-configuration', 'snapshots-take-effect'],
    ...['appends-are-answered', 'appends-take-effect', 'appends-tell-the-truth', 'entries-leave-at-once'],
    ...['lost-messages-are-sent-again', 'refusals-move-back', 'compacts-as-configured'],
    ...['exactly-once', 'acknowledged-is-durable', 'refused-has-no-effect', 'refuses-for-a-reason'],
    ...['read-index-sound', 'reads-return-the-state', 'reads-wait-for-a-new-round', 'ready-reads-are-served'],
    ...['answered', 'read-your-writes', 'linearizable'],
  ],
  /** The properties about how controllers find each other and bootstrap a cluster. */
  discovery: [
    ...['forms', 'founding-agrees', 'founders-are-blank', 'proposer-reports-to-itself'],
    ...['searches-in-order', 'seeds-are-remembered', 'gossip-spreads', 'gossip-buries', 'newer-rumours-win'],
    ...['searching-stops', 'contacts-are-shared', 'hints-are-followed'],
    ...['suspects-get-time', 'suspects-only-the-silent', 'the-dead-are-probed', 'probes-are-passed-on'],
  ],
  /** The properties about the handover to a preferred leader. */
  preference: ['hands-over-to-preferred', 'preferred-leads', 'preferred-voters-are-watched'],
  /** The properties about the other events and lists that operators read. */
  reporting: [
    'events-are-changes',
    'mode-events',
    'listed-fields',
    'notes-match-the-state',
    'controller-notes-match-the-state',
  ],
  /**
   * The rules that apply to several mechanisms. Each violation names, in `protects`, the property that it
   * puts at risk.
   */
  shared: ['gossip-decides-nothing', 'questions-are-answered', 'controller-timers-keep-running', 'no-storm'],
  /** The properties about the cluster as a whole, which a bug in any mechanism can violate. */
  cluster: ['no-crash', 'recovers', 'serves'],
  /** The properties about the simulator and its load balancer, which are not under test. */
  simulator: ['world-fidelity', 'balancer-follows', 'balancer-counts'],
} as const satisfies Readonly<Record<string, readonly string[]>>;
