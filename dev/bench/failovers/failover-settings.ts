/** What is the same for real controllers and for simulated ones: the timeouts of Raft, and HAProxy's checks. */
const TIMEOUT = '1s';
const INTER = '500ms';
const FALL = 2;
const RISE = 1;

/** Settings of Raft, as lines of YAML. */
export const RAFT: readonly string[] = ['electionTimeout', 'heartbeatTimeout', 'leaderLeaseTimeout'].map(
  (name) => `${name}: ${TIMEOUT}`,
);

/** The settings of the simulated balancer. */
export const CHECKS = `inter: ${INTER}, fall: ${FALL}, rise: ${RISE}`;

/** The same for HAProxy. Without `redispatch`, it tries a server that refuses connections four times, with a second between. */
export const HAPROXY_LINES: readonly string[] = [
  'option redispatch 1',
  `default-server inter ${INTER} fall ${FALL} rise ${RISE} on-marked-down shutdown-sessions`,
];
