import type { NamedKey, Rule } from './openziti-rule.ts';
import { ifDefined } from '../../sim/format/yaml/given.ts';

/*
 * What OpenZiti 2.0 requires of the sections that Lockstep has no use for, key by key, in the order in which it reads them.
 * Keys that are not here are ignored, or may have any value.
 */

const MILLISECOND = 1e6;
const MINUTE = 60e9;

const text: Rule = { is: 'text' };
const number: Rule = { is: 'number' };
const duration: Rule = { is: 'duration' };
/** A duration that has to be a text. */
const written: Rule = { is: 'duration', text: true };
const section = (...keys: readonly NamedKey[]): Rule => ({ is: 'section', keys });
const optional = (...keys: readonly NamedKey[]): Rule => ({ is: 'section', keys, elseIgnored: true });
/** A key without which OpenZiti does not start; `unless` another is beside it. */
const needed = (name: string, rule: Rule, why: string, unless?: string): NamedKey => [
  name,
  { ...rule, needed: why, ...ifDefined('unless', unless) },
];
const numberFrom = (from: number, to?: number): Rule => ({ is: 'number', from, ...ifDefined('to', to) });
/** A number that has its default if anything else stands there. */
const bounded = (from: number, to: number): Rule => ({ is: 'number', from, to, elseDefault: true });
const hostAndPort: Rule = { is: 'host and port' };
const limiter = (from: number, to: number): Rule =>
  section(['minSize', numberFrom(from, to)], ['maxSize', numberFrom(from, to)]);

const identity = section(
  needed('cert', text, "the path of the controller's certificate"),
  ['server_cert', text],
  needed('key', text, 'the path of its key'),
  ['server_key', text],
  [
    'alt_server_certs',
    {
      is: 'list',
      of: section(needed('server_cert', text, 'the path of a certificate'), ['server_key', text]),
    },
  ],
  ['ca', text],
);

const network = optional(
  ['cycleSeconds', number],
  ['routeTimeoutSeconds', number],
  ['createCircuitRetries', numberFrom(0)],
  [
    'smart',
    optional(['rerouteFraction', { is: 'decimal' }], ['rerouteCap', number], ['minCostDelta', number]),
  ],
  [
    'routerMessaging',
    optional(['queueSize', numberFrom(0, 1_000_000)], ['maxWorkers', numberFrom(1, 10_000)]),
  ],
  ['hostMetrics', { is: 'section', keys: [['enabled', { is: 'truth' }]], orNothing: true }],
  ['pendingLinkTimeoutSeconds', number],
  ['minRouterCost', numberFrom(0, 65_535)],
  ['routerConnectChurnLimit', written],
  ['initialLinkLatency', written],
  ['metricsReportInterval', written],
  ['intervalAgeThreshold', written],
  ['routerConnectConcurrency', numberFrom(1, 10_000)],
  ['routerConnectSetupTimeout', { is: 'duration', text: true, from: 1 }],
);

/** Beside what a simulation has a use for, which is checked as that. */
const cluster = section(
  ['dataDir', text],
  ['snapshotThreshold', number],
  ['maxAppendEntries', number],
  ['trailingLogs', number],
  ['snapshotInterval', { is: 'duration', from: 5 * MILLISECOND }],
  ['commitTimeout', { is: 'duration', from: MILLISECOND }],
  ['logLevel', { is: 'word', words: ['trace', 'debug', 'info', 'warn', 'error', 'off'], anyCase: true }],
  ['applyTimeout', duration],
  ['nonMemberGrace', duration],
);

const heartbeats = optional(
  ['sendInterval', written],
  ['checkInterval', written],
  ['closeUnresponsiveTimeout', written],
);

/** `ctrl.options`, most of which openziti/channel 5.0.27 reads. */
const channel = optional(
  ['outQueueSize', { is: 'number', from: 0, orFloat: true }],
  ['connectTimeout', { is: 'duration', text: true, from: 30 * MILLISECOND, to: MINUTE }],
  ['writeTimeout', written],
  ['newListener', { is: 'address' }],
  ['routerHeartbeats', heartbeats],
  ['peerHeartbeats', heartbeats],
  ['connectTimeoutMs', { ...bounded(30, 60_000), overriddenBy: 'connectTimeout' }],
  ['maxOutstandingConnects', bounded(1, 1_000)],
  ['maxQueuedConnects', bounded(1, 5_000)],
);

const api = section(
  needed('address', hostAndPort, 'where clients reach the controller, as in ctrl1.example:1280'),
  ['sessionTimeout', written],
  ['activityUpdateBatchSize', numberFrom(1, 10_000)],
  ['activityUpdateInterval', { is: 'duration', text: true, from: MILLISECOND, to: 10 * MINUTE }],
);

const signingCert = section(
  needed('cert', text, 'the path of the certificate that signs those of clients'),
  needed('key', text, 'the path of its key'),
  ['ca', text],
);

const enrollment = section(
  needed('signingCert', signingCert, 'write signingCert: { cert: PATH, key: PATH }'),
  needed('edgeIdentity', section(['duration', written]), 'write edgeIdentity: { duration: 180m }'),
  needed('edgeRouter', section(['duration', written]), 'write edgeRouter: { duration: 180m }'),
);

const edge: readonly NamedKey[] = [
  needed('api', api, 'write api: { address: ctrl1.example:1280 }'),
  [
    'oidc',
    section(
      ['accessTokenDuration', written],
      ['idTokenDuration', written],
      ['refreshTokenDuration', written],
      ['revocationMinTokenLifetime', written],
      ['revocationBucketInterval', written],
      ['revocationBucketMaxSize', number],
      ['revocationMaxQueued', number],
      ['revocationEnforcerFrequency', written],
    ),
  ],
  ['totp', { is: 'section', keys: [['hostname', { is: 'host' }]], orNothing: true }],
  needed('enrollment', enrollment, 'write enrollment: { signingCert, edgeIdentity, edgeRouter }'),
  ['authRateLimiter', limiter(5, 1_000)],
  ['identityStatusConfig', section()],
];

const bindPoint = section(
  needed('interface', hostAndPort, 'where to listen, as in 0.0.0.0:1280', 'identity'),
  needed('address', hostAndPort, 'where clients reach it, as in ctrl1.example:1280', 'identity'),
  ['newAddress', hostAndPort],
);

const timeout: Rule = { is: 'duration', text: true, from: 1 };
const tlsVersion: Rule = { is: 'word', words: ['TLS1.0', 'TLS1.1', 'TLS1.2', 'TLS1.3'] };

const listener = section(
  needed('name', text, 'what the listener is called'),
  needed(
    'apis',
    {
      is: 'list',
      atLeastOne: true,
      of: section(needed('binding', text, 'such as health-checks'), ['options', section()]),
    },
    'what is served, as in [{ binding: health-checks }]',
  ),
  needed('bindPoints', { is: 'list', atLeastOne: true, of: bindPoint }, 'where to listen'),
  [
    'identity',
    section(
      needed('cert', text, 'the path of a certificate'),
      needed('server_cert', text, 'the path of a certificate'),
      needed('key', text, 'the path of its key'),
      needed('ca', text, 'the path of the authorities that it trusts'),
    ),
  ],
  [
    'options',
    optional(
      ['readTimeout', timeout],
      ['idleTimeout', timeout],
      ['writeTimeout', timeout],
      ['minTLSVersion', tlsVersion],
      ['maxTLSVersion', tlsVersion],
    ),
  ],
);

/** A controller's file. What is missing at the top is said by `serverStart`. */
export const OPENZITI: Rule = section(
  ['v', numberFrom(3, 3)],
  ['identity', identity],
  ['network', network],
  ['cluster', cluster],
  ['db', text],
  ['additionalTrustDomains', { is: 'list', of: text, elseIgnored: true }],
  ['trace', optional(['path', text])],
  [
    'profile',
    optional(['memory', optional(['path', text], ['intervalMs', number])], ['cpu', optional(['path', text])]),
  ],
  ['ctrl', section(['listener', { is: 'address' }], ['options', channel])],
  [
    'healthChecks',
    optional([
      'boltCheck',
      optional(['interval', duration], ['timeout', duration], ['initialDelay', duration]),
    ]),
  ],
  ['commandRateLimiter', optional(['maxQueued', numberFrom(10, 2 ** 32 - 1)])],
  ['tls', optional(['handshakeTimeout', duration], ['rateLimiter', limiter(5, 10_000)])],
  ['routerDataModel', section(['logSize', numberFrom(0)], ['listenerBufferSize', numberFrom(0)])],
  ['edge', { is: 'section', keys: edge, orNothing: true }],
  ['web', { is: 'list', of: listener }],
);
