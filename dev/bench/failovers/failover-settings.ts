/**
 * The Raft timeout. It and the health-check settings below are shared by the real and the simulated
 * controllers.
 */
const TIMEOUT = '1s';
const INTER = '500ms';
const FALL = 2;
const RISE = 1;

/** The Raft settings, as lines of YAML. */
export const RAFT: readonly string[] = ['electionTimeout', 'heartbeatTimeout', 'leaderLeaseTimeout'].map(
  (name) => `${name}: ${TIMEOUT}`,
);

/** The health-check settings of the simulated balancer, as YAML. */
export const CHECKS = `inter: ${INTER}, fall: ${FALL}, rise: ${RISE}`;

/**
 * The equivalent health-check settings for HAProxy. Without `redispatch`, it tries a server that refuses
 * connections four times, one second apart.
 */
export const HAPROXY_LINES: readonly string[] = [
  'option redispatch 1',
  `default-server inter ${INTER} fall ${FALL} rise ${RISE} on-marked-down shutdown-sessions`,
];
