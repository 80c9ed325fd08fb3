/** A seed of the default scenario that fails with a known bug. */
export interface Failure {
  readonly bug: string;
  readonly seed: number;
}

/** Failures of known bugs that at most three of the seeds 1 to 20 find. */
const RARE: readonly Failure[] = [
  { bug: 'answer-of-earlier-term-counted', seed: 12 },
  { bug: 'endpoint-body-by-role', seed: 7 },
  { bug: 'heartbeat-undoes-answer', seed: 17 },
  { bug: 'join-ignores-api', seed: 12 },
  { bug: 'join-takes-any-version', seed: 4 },
  { bug: 'leader-unnoticed-in-pause', seed: 8 },
  { bug: 'leader-unnoticed-in-pause', seed: 11 },
  { bug: 'missing-taken-for-removed', seed: 15 },
  { bug: 'older-major-version-joins', seed: 10 },
  { bug: 'removal-told-by-leader-alone', seed: 7 },
  { bug: 'removed-server-disrupts', seed: 7 },
  { bug: 'slow-joiner-never-promoted', seed: 6 },
  { bug: 'stale-vote-response-counted', seed: 7 },
  { bug: 'transfer-without-result', seed: 6 },
  { bug: 'vote-asked-of-lost-disk', seed: 17 },
];

/** The first failures of a random sample of the known bugs that one of the seeds 1 to 5 finds. */
const COMMON: readonly Failure[] = [
  { bug: 'alive-overrides-suspect', seed: 1 },
  { bug: 'join-repeat-ignores-address', seed: 1 },
  { bug: 'late-ack-answers-probe', seed: 1 },
  { bug: 'leader-commits-alone', seed: 1 },
  { bug: 'leadership-event-twice', seed: 1 },
  { bug: 'learner-keeps-its-leader', seed: 1 },
  { bug: 'lease-ignores-new-voters', seed: 1 },
  { bug: 'no-prevote', seed: 1 },
  { bug: 'peer-event-every-look', seed: 1 },
  { bug: 'prevote-ignores-log', seed: 3 },
  { bug: 'read-only-without-leader', seed: 1 },
  { bug: 'read-without-confirmation', seed: 1 },
  { bug: 'readd-same-id-wiped-disk', seed: 1 },
  { bug: 'readindex-ack-untagged', seed: 1 },
  { bug: 'stale-leader-untold', seed: 1 },
];

/** The failures of the benchmark. The list is fixed, so that figures from different commits are comparable. */
export const FAILURES: readonly Failure[] = [...RARE, ...COMMON];
