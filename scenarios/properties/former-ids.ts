/**
 * By property: the ids of deleted properties that select it. Most of those described single steps of one implementation,
 * and this property bounds their outcome.
 */
export const FORMER_IDS: Readonly<Record<string, readonly string[]>> = {
  'converges-in-3s': ['beats-reach-every-peer', 'echoes-prove-life', 'views-leave-at-once'],
  'stands-when-leader-is-silent': ['stands-at-its-timeout'],
  'election-timer-discipline': ['timers-as-configured'],
  'match-index-sound': ['responses-count-as-sent'],
  'appends-are-bounded': ['appends-tell-the-truth'],
  'removal-is-final': ['departed-are-left'],
  'proposed-joins-are-known': ['refused-entries-are-known'],
  'join-settles': ['voters-are-marked'],
  'founding-agrees': ['gossip-decides-nothing'],
  'searches-in-order': ['seeds-are-remembered', 'hints-are-followed'],
  'gossip-spreads': ['suspects-only-the-silent', 'the-dead-are-probed', 'probes-are-passed-on'],
  'preferred-leads': ['preferred-voters-are-watched'],
  'writes-are-prompt': ['appends-are-answered', 'entries-leave-at-once', 'steps-wait-for-nothing'],
  'reads-are-prompt': ['ready-reads-are-served'],
  'transfers-are-prompt': ['obeys-timeout-now'],
  'elections-are-prompt': ['votes-are-answered', 'steps-down-for-a-reason'],
  'controllers-are-prompt': ['finished-requests-end', 'successes-are-kept'],
  'no-needless-messages': ['searching-stops', 'steps-waste-nothing'],
  'no-needless-saves': ['compacts-as-configured', 'proposals-are-not-repeated'],
  'work-gets-done': [
    'heartbeats-reach-every-member',
    'timers-keep-running',
    'controller-timers-keep-running',
    'timers-meet-deadlines',
    'work-is-on-schedule',
  ],
};

/** The tiers that have taken the place of deleted ones. */
export const TIER_SUCCESSORS = [{ id: 'lemma', formerIds: ['conformance'] }] as const;
