import type { NamedKey, ValueRule } from './openziti-rule.ts';
import { ifDefined } from '../../../sim/format/yaml/if-defined.ts';

/*
 * The requirements of OpenZiti 2.0 and of 2.1.0-pre2 and later for the sections that Lockstep does not use, key by key, in the order in which
 * it reads them. The sections of its own code list every key, and those that its libraries read may have further ones.
 */

const MILLISECOND = 1e6;
const MINUTE = 60e9;

const text: ValueRule = { is: 'text' };
const number: ValueRule = { is: 'number' };
const duration: ValueRule = { is: 'duration' };
/** A duration that must be a string. */
const durationString: ValueRule = { is: 'duration', text: true };
/** A duration for which OpenZiti uses the default if the value is no string. */
const durationIfString: ValueRule = { is: 'duration', elseDefault: true };
type Section = Extract<ValueRule, { is: 'section' }>;
const section = (...keys: readonly NamedKey[]): Section => ({ is: 'section', keys, knownKeys: 'listed' });
const optional = (...keys: readonly NamedKey[]): Section => ({ ...section(...keys), elseIgnored: true });
/** Marks a section in which OpenZiti may read keys that have no rule. */
const open = ({ knownKeys: _, ...rule }: Section): Section => rule;
/** Marks a section whose unknown keys Lockstep's own schema reports. */
const inSchema = (rule: Section): Section => ({ ...rule, knownKeys: 'schema' });
/** Defines keys that may have any value. */
const anyValue = (...names: readonly string[]): NamedKey[] => names.map((name) => [name, { is: 'anything' }]);
/** Defines a key without which OpenZiti does not start, except if its sibling `unless` is present. */
const requiredKey = (name: string, rule: ValueRule, why: string, unless?: string): NamedKey => [
  name,
  { ...rule, needed: why, ...ifDefined('unless', unless) },
];
const numberFrom = (from: number, to?: number): ValueRule => ({ is: 'number', from, ...ifDefined('to', to) });
/** Defines a bounded integer for which OpenZiti uses the default if the value has another type. */
const bounded = (from: number, to: number): ValueRule => ({ is: 'number', from, to, elseDefault: true });
const hostAndPort: ValueRule = { is: 'host and port' };

/** The keys of a rate limiter whose window has these bounds. */
const limiter = (from: number, to?: number, defaultMax = 250): readonly NamedKey[] => [
  ...anyValue('enabled'),
  ['maxSize', numberFrom(from, to)],
  ['minSize', { ...numberFrom(from, to), atMost: { sibling: 'maxSize', defaults: [5, defaultMax] } }],
  ['timeout', duration],
];

/** The further keys of a rate limiter that adapts its window to the share of successes. */
const adaptation: readonly NamedKey[] = [
  ['successThreshold', { is: 'decimal', accepts: (share) => share >= 0 && share <= 1, range: '0.0 to 1.0' }],
  ['increaseFactor', { is: 'decimal', accepts: (factor) => factor >= 1, range: 'at least 1.0' }],
  [
    'decreaseFactor',
    {
      is: 'decimal',
      accepts: (factor) => factor > 0 && factor < 1,
      range: 'more than 0.0 and less than 1.0',
    },
  ],
  ['increaseCheckInterval', numberFrom(1)],
  ['decreaseCheckInterval', numberFrom(1)],
];

const commandLimiter = section(...anyValue('enabled'), ['maxQueued', numberFrom(10, 2 ** 32 - 1)]);

/** The keys that the dialers of peers and of routers share. */
const retries: readonly NamedKey[] = [
  ['minRetryInterval', durationIfString],
  ['maxRetryInterval', durationIfString],
  ...anyValue('retryBackoffFactor'),
  ['fastFailureWindow', durationIfString],
];

const routerDialer = optional(
  ...anyValue('enabled', 'groups'),
  ['dialDelay', durationIfString],
  ...retries,
  ['queueSize', numberFrom(1, 2 ** 32 - 1)],
  ['maxWorkers', numberFrom(1, 2 ** 32 - 1)],
);

const alternativeCertificates: NamedKey = [
  'alt_server_certs',
  {
    is: 'list',
    of: open(section(requiredKey('server_cert', text, 'the path of a certificate'), ['server_key', text])),
  },
];

const identity = section(
  requiredKey('cert', text, "the path of the controller's certificate"),
  ['server_cert', text],
  requiredKey('key', text, 'the path of its key'),
  ['server_key', text],
  alternativeCertificates,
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
  ['hostMetrics', { ...section(['enabled', { is: 'truth' }]), orNothing: true }],
  ['pendingLinkTimeoutSeconds', number],
  ['minRouterCost', numberFrom(0, 65_535)],
  ['routerConnectChurnLimit', durationString],
  ['initialLinkLatency', durationString],
  ['metricsReportInterval', durationString],
  ['intervalAgeThreshold', durationString],
  ['routerConnectConcurrency', numberFrom(1, 10_000)],
  ['routerConnectSetupTimeout', { is: 'duration', text: true, from: 1 }],
);

/**
 * OpenZiti's rules for the values in the `cluster` section. Lockstep's own schema also validates the keys
 * that the simulation uses.
 */
const cluster = section(
  ['dataDir', text],
  ['snapshotThreshold', number],
  ['maxAppendEntries', number],
  ['trailingLogs', number],
  ['snapshotInterval', { is: 'duration', from: 5 * MILLISECOND }],
  ['commitTimeout', { is: 'duration', from: MILLISECOND }],
  ['logLevel', { is: 'word', choices: ['trace', 'debug', 'info', 'warn', 'error', 'off'], anyCase: true }],
  ['commandHandler', inSchema(section(['maxQueueSize', number]))],
  ['applyTimeout', duration],
  ['rateLimiter', optional(...limiter(1), ...adaptation)],
  [
    'dialer',
    optional(
      ...retries,
      ['dialTimeout', durationIfString],
      ['scanInterval', durationIfString],
      ['queueCheckInterval', durationIfString],
    ),
  ],
  ['nonMemberGrace', durationIfString],
);

const heartbeats = optional(
  ['sendInterval', durationString],
  ['checkInterval', durationString],
  ['closeUnresponsiveTimeout', durationString],
);

/**
 * OpenZiti's rules for the values in `ctrl.options`, most of which the library openziti/channel 5.0.27 reads.
 */
const channel = optional(
  ['outQueueSize', { is: 'number', from: 0, orFloat: true }],
  ['connectTimeout', { is: 'duration', text: true, from: 30 * MILLISECOND, to: MINUTE }],
  ['writeTimeout', durationString],
  ['newListener', { is: 'address' }],
  ['routerHeartbeats', open(heartbeats)],
  ['peerHeartbeats', open(heartbeats)],
  ['connectTimeoutMs', { ...bounded(30, 60_000), overriddenBy: 'connectTimeout' }],
  ['maxOutstandingConnects', bounded(1, 1_000)],
  ['maxQueuedConnects', bounded(1, 5_000)],
);

const api = section(
  requiredKey('address', hostAndPort, 'where clients reach the controller, as in ctrl1.example:1280'),
  ['sessionTimeout', durationString],
  ['activityUpdateBatchSize', numberFrom(1, 10_000)],
  ['activityUpdateInterval', { is: 'duration', text: true, from: MILLISECOND, to: 10 * MINUTE }],
  ...anyValue('disableOidcAutoBinding'),
);

const signingCert = section(
  requiredKey('cert', text, 'the path of the certificate that signs those of clients'),
  requiredKey('key', text, 'the path of its key'),
  ['ca', text],
);

const enrollment = section(
  requiredKey('signingCert', signingCert, 'write signingCert: { cert: PATH, key: PATH }'),
  requiredKey(
    'edgeIdentity',
    section(['duration', durationString]),
    'write edgeIdentity: { duration: 180m }',
  ),
  requiredKey('edgeRouter', section(['duration', durationString]), 'write edgeRouter: { duration: 180m }'),
);

const edge: readonly NamedKey[] = [
  requiredKey('api', api, 'write api: { address: ctrl1.example:1280 }'),
  [
    'oidc',
    section(
      ['accessTokenDuration', durationString],
      ['idTokenDuration', durationString],
      ['refreshTokenDuration', durationString],
      ['revocationMinTokenLifetime', durationString],
      ['revocationBucketInterval', durationString],
      ['revocationBucketMaxSize', number],
      ['revocationMaxQueued', number],
      ['revocationEnforcerFrequency', durationString],
    ),
  ],
  ['totp', { ...section(['hostname', { is: 'host' }]), orNothing: true }],
  requiredKey('enrollment', enrollment, 'write enrollment: { signingCert, edgeIdentity, edgeRouter }'),
  ['authRateLimiter', section(...limiter(5, 1_000))],
  ['identityStatusConfig', section(...anyValue('scanInterval', 'unknownTimeout', 'source'))],
  ['externalJwtSigners', open(optional())],
  ...anyValue('disablePostureChecks'),
];

const bindPoint = section(
  requiredKey('interface', hostAndPort, 'where to listen, as in 0.0.0.0:1280', 'identity'),
  requiredKey('address', hostAndPort, 'where clients reach it, as in ctrl1.example:1280', 'identity'),
  ['newAddress', hostAndPort],
);

const timeout: ValueRule = { is: 'duration', text: true, from: 1 };
const tlsVersion: ValueRule = { is: 'word', choices: ['TLS1.0', 'TLS1.1', 'TLS1.2', 'TLS1.3'] };

/** The APIs that a controller can serve. */
const binding: ValueRule = {
  is: 'word',
  choices: [
    'edge-client',
    'edge-management',
    'edge-oidc',
    'fabric',
    'health-checks',
    'metrics',
    'spa',
    'zac',
  ],
};

const listener = section(
  requiredKey('name', text, 'what the listener is called'),
  requiredKey(
    'apis',
    {
      is: 'list',
      atLeastOne: true,
      of: open(
        section(requiredKey('binding', binding, 'such as health-checks'), ['options', open(section())]),
      ),
    },
    'what is served, as in [{ binding: health-checks }]',
  ),
  requiredKey('bindPoints', { is: 'list', atLeastOne: true, of: open(bindPoint) }, 'where to listen'),
  [
    'identity',
    open(
      section(
        requiredKey('cert', text, 'the path of a certificate'),
        requiredKey('server_cert', text, 'the path of a certificate'),
        requiredKey('key', text, 'the path of its key'),
        alternativeCertificates,
        requiredKey('ca', text, 'the path of the authorities that it trusts'),
      ),
    ),
  ],
  [
    'options',
    open(
      optional(
        ['readTimeout', timeout],
        ['idleTimeout', timeout],
        ['writeTimeout', timeout],
        ['minTLSVersion', tlsVersion],
        ['maxTLSVersion', tlsVersion],
      ),
    ),
  ],
);

/** Limits a key of an event handler to some types of handler. */
const ofHandlers = (values: readonly string[], [name, rule]: NamedKey): NamedKey => [
  name,
  { ...rule, onlyIf: { sibling: 'type', values } },
];

const eventHandler = section(
  requiredKey('type', { is: 'word', choices: ['file', 'stdout', 'amqp', 'servicebus'] }, 'such as file'),
  ofHandlers(['file'], requiredKey('path', text, 'the file to which the events are written')),
  ofHandlers(
    ['file', 'stdout'],
    requiredKey('format', { is: 'word', choices: ['json'], anyCase: true }, 'write format: json'),
  ),
);

/** The types of event, and then their older names. An unknown type only gets a warning in OpenZiti's log. */
const EVENT_TYPES = [
  'alert apiSession authentication circuit cluster connect entityChange entityCount link metrics router sdk',
  'service session terminator usage',
  'edge.apiSessions edge.authentications edge.entityCounts edge.sessions fabric.circuits fabric.links',
  'fabric.routers fabric.terminators fabric.usage services',
].flatMap((line) => line.split(' '));

const subscription = section(
  requiredKey('type', { is: 'known word', choices: EVENT_TYPES }, 'such as cluster'),
);

const events: ValueRule = {
  is: 'entries',
  of: open(
    optional(
      requiredKey('handler', open(eventHandler), 'write handler: { type: stdout, format: json }'),
      requiredKey(
        'subscriptions',
        { is: 'list', of: open(subscription) },
        'write subscriptions: [{ type: cluster }]',
      ),
    ),
  ),
};

/** Defines a key of `slowHandlers` whose value must also be positive if that feature is enabled. */
const positiveIfEnabled = (name: string, is: 'number' | 'duration'): NamedKey[] => [
  [name, is === 'number' ? number : durationString],
  [name, { is, from: 1, elseDefault: true, onlyIf: { sibling: 'enabled', values: ['true'] } }],
];

const slowHandlers = section(
  ['enabled', { is: 'truth' }],
  ...['warnThreshold', 'warnInterval', 'stackDumpThreshold', 'stackDumpInterval'].flatMap((name) =>
    positiveIfEnabled(name, 'duration'),
  ),
  ...['maxStackDumps', 'minGoroutineGroup', 'maxStackDumpBytes'].flatMap((name) =>
    positiveIfEnabled(name, 'number'),
  ),
  ['stackDumpDir', text],
);

/** OpenZiti's rules for a whole controller file. `serverStart` reports missing top-level keys. */
export const OPENZITI: ValueRule = inSchema(
  section(
    ['v', numberFrom(3, 3)],
    ['identity', open(identity)],
    ['network', network],
    ['cluster', inSchema(cluster)],
    ['db', text],
    ['additionalTrustDomains', { is: 'list', of: text, elseIgnored: true }],
    ['trace', optional(['path', text])],
    [
      'profile',
      optional(
        ['memory', optional(['path', text], ['intervalMs', number])],
        ['cpu', optional(['path', text])],
      ),
    ],
    [
      'ctrl',
      inSchema(
        section(['listener', { is: 'address' }], ['options', inSchema(channel)], ['dialer', routerDialer]),
      ),
    ],
    [
      'healthChecks',
      optional([
        'boltCheck',
        optional(['interval', duration], ['timeout', duration], ['initialDelay', duration]),
      ]),
    ],
    [
      'command',
      section(
        [
          'background',
          section(
            ...anyValue('enabled', 'dropWhenFull'),
            ['queueSize', numberFrom(10, 2 ** 30 - 1)],
            ['delayThreshold', duration],
          ),
        ],
        ['rateLimiter', commandLimiter],
      ),
    ],
    ['commandRateLimiter', { ...commandLimiter, overriddenBy: 'command.rateLimiter' }],
    [
      'tls',
      optional(
        ['handshakeTimeout', duration],
        ['rateLimiter', section(...limiter(5, 10_000, 2_500), ...adaptation)],
      ),
    ],
    ['routerDataModel', section(['logSize', numberFrom(0)], ['listenerBufferSize', numberFrom(0)])],
    ['diagnostics', { ...section(['slowHandlers', { ...slowHandlers, orNothing: true }]), orNothing: true }],
    ['edge', { ...section(...edge), orNothing: true }],
    ['web', { is: 'list', of: open(listener) }],
    ['events', events],
  ),
);
