import { HOUR, MILLISECOND } from '../../../sim/index.ts';
import { durations, single } from '../../../sim/format/yaml/quantity.ts';
import { address } from './address-schema.ts';
import { optional, record } from '../../../sim/format/yaml/record.ts';
import type { AnyField } from '../../../sim/format/yaml/record.ts';
import { count, text, booleanSchema } from '../../../sim/format/yaml/scalars.ts';
import { anything } from './value-schemas.ts';

/*
 * OpenZiti's settings that the simulation does not use. They are parsed and validated, so that a controller's
 * file can be used unchanged, but they have no effect.
 */

/** The schema of a duration among these settings. */
export const unusedDuration = single(durations, [MILLISECOND, 24 * HOUR]);
const path = text('a path', '\\S(.*\\S)?', 1000);

/** The keys of `raft` that have no effect in a simulation. */
export const UNUSED_RAFT_KEYS: readonly AnyField[] = [
  optional(
    'dataDir',
    path,
    'Where OpenZiti keeps log and snapshots. No effect: a simulated disk has no path.',
  ),
  optional(
    'applyTimeout',
    unusedDuration,
    'How long OpenZiti waits until a command is applied. No effect: clients have timeouts of their own. Default 5s.',
  ),
  optional(
    'commitTimeout',
    unusedDuration,
    'How soon followers hear of a commit when nothing else is sent. No effect: here a follower that waits for a commit hears of it at once. Default 50ms.',
  ),
  optional(
    'snapshotInterval',
    unusedDuration,
    'How often OpenZiti checks whether a snapshot is due. No effect: here that is checked whenever entries are applied. Default 2m.',
  ),
  optional('restartSelfOnSnapshot', booleanSchema, 'No effect: nothing has to restart for a snapshot here.'),
  optional(
    'restartSelf',
    booleanSchema,
    'No effect, and OpenZiti does not read it: see restartSelfOnSnapshot.',
  ),
  optional(
    'nonMemberGrace',
    unusedDuration,
    'How long OpenZiti lets an unknown peer stay connected. No effect: messages need no connection here. Default 1m.',
  ),
  optional('logLevel', text('a level such as INFO', '[A-Za-z]{1,20}'), 'No effect.'),
  optional('logFile', path, 'No effect.'),
  optional(
    'commandHandler',
    record('the queue of commands: { maxQueueSize }', [
      optional('maxQueueSize', count(1, 65_535), 'No effect: see maxPending. Default 250.'),
    ]),
    "OpenZiti's queue of commands, with the key `maxQueueSize`. No effect.",
  ),
  optional('rateLimiter', anything, "OpenZiti's limit on commands. No effect."),
  optional('dialer', anything, 'How OpenZiti dials peers. No effect: messages need no connection here.'),
  optional('peerDialer', anything, 'No effect, and OpenZiti does not read it: see dialer.'),
  optional(
    'advertiseAddress',
    address,
    'Where the others reach this controller, if ctrl.options does not say it. No effect.',
  ),
  optional('bindAddress', address, 'Where this controller listens for the others. No effect.'),
];

/** The keys of `ctrl` that have no effect in a simulation. */
export const UNUSED_CTRL_KEYS: readonly AnyField[] = [
  optional(
    'listener',
    text('where to listen, as in tls:0.0.0.0:1280', '\\S+'),
    'A real controller requires this address, and listens at it. No effect in a simulation.',
  ),
  optional('endpointsFile', path, 'No effect.'),
  optional('dialer', anything, 'How OpenZiti dials. No effect: messages need no connection here.'),
];

/** The keys of `ctrl.options` that have no effect in a simulation. */
export const UNUSED_CTRL_OPTIONS: readonly AnyField[] = [
  'connectTimeout',
  'connectTimeoutMs',
  'maxOutstandingConnects',
  'maxQueuedConnects',
  'newListener',
  'outQueueSize',
  'peerHeartbeats',
  'routerHeartbeats',
  'writeTimeout',
].map((key) => optional(key, anything, "OpenZiti's. No effect."));

/** The sections of a controller's file that have no effect in a simulation. */
export const UNUSED_SECTIONS: readonly AnyField[] = [
  optional('v', count(3, 3), "Version of OpenZiti's format."),
  optional(
    'events',
    anything,
    'Where OpenZiti sends events. Its handlers and subscriptions are checked, but not simulated.',
  ),
  optional(
    'additionalTrustDomains',
    anything,
    'Further trust domains whose certificates a real controller accepts from clients. Not simulated.',
  ),
  ...[
    'command',
    'commandRateLimiter',
    'connectEvents',
    'db',
    'diagnostics',
    'edge',
    'healthChecks',
    'identity',
    'metrics',
    'network',
    'profile',
    'routerDataModel',
    'tls',
    'trace',
    'trustDomain',
    'web',
  ].map((key) => optional(key, anything, "OpenZiti's. No effect.")),
];
