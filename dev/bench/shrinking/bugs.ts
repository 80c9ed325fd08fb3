/** Known bugs that few default seeds find. */
const RARE = [
  'answer-of-earlier-term-counted',
  'endpoint-body-by-role',
  'heartbeat-undoes-answer',
  'join-ignores-api',
  'join-takes-any-version',
  'leader-unnoticed-in-pause',
  'missing-taken-for-removed',
  'older-major-version-joins',
  'removal-told-by-leader-alone',
  'removed-server-disrupts',
  'slow-joiner-never-promoted',
  'stale-vote-response-counted',
  'transfer-without-result',
  'vote-asked-of-lost-disk',
];

/** A random sample of the known bugs that most default seeds find. */
const COMMON = [
  'alive-overrides-suspect',
  'join-repeat-ignores-address',
  'leader-commits-alone',
  'leadership-event-twice',
  'learner-keeps-its-leader',
  'lease-ignores-new-voters',
  'no-prevote',
  'peer-event-every-look',
  'prevote-ignores-log',
  'read-only-without-leader',
  'read-without-confirmation',
  'readd-same-id-wiped-disk',
  'readindex-ack-untagged',
  'stale-leader-untold',
];

/** The known bugs of the benchmark. The list is fixed, so that figures from different commits are comparable. */
export const BUGS: readonly string[] = [...RARE, ...COMMON];
