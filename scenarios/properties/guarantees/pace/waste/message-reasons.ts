import type { ControllerMessage } from '../../../../../core/controller/index.ts';
import type { Cause } from '../../../tracking/steps/step.ts';

/** The inputs after which a controller may search for other nodes. */
const SEARCH: readonly Cause[] = ['discovery timer', 'leaderless timer'];

/**
 * For each kind of message: the inputs that may cause it, or `any` if it follows from a change of state. Those of
 * the second sort, and the most frequent of the first, are limited further by `messages.ts` and `replication.ts`.
 */
export const REASONS: Readonly<Record<ControllerMessage['kind'], readonly Cause[] | 'any'>> = {
  append: 'any',
  snapshot: 'any',
  'append-response': ['append', 'snapshot'],
  vote: ['election timer', 'heartbeat timer', 'vote-response', 'timeout-now'],
  'vote-response': ['vote'],
  'timeout-now': 'any',
  forward: ['command', 'read', 'open-session'],
  'forward-response': 'any',
  heartbeat: 'any',
  'sync-request': 'any',
  'sync-response': ['sync-request'],
  hello: [...SEARCH, 'hello-answer', 'lookup-answer'],
  'hello-answer': ['hello'],
  lookup: SEARCH,
  'lookup-answer': [],
  register: SEARCH,
  'founding-prepare': ['founding timer'],
  'founding-promise': ['founding-prepare'],
  'founding-accept': ['founding-promise', 'founding timer'],
  'founding-accepted': ['founding-accept'],
  'founding-outbid': ['founding-prepare', 'founding-accept'],
  'founding-chosen': [
    'founding-prepare',
    'founding-accept',
    'founding-accepted',
    'founding timer',
    'hello',
    'hello-answer',
  ],
  'founding-chosen-ack': ['founding-chosen'],
  'gossip-ping': ['gossip timer', 'gossip-ping-request'],
  'gossip-ack': ['gossip-ping', 'gossip-ping-request', 'gossip-ack'],
  'gossip-ping-request': ['gossip timer'],
  'join-ask': 'any',
  'join-redirect': ['join-ask'],
  'join-done': 'any',
  'join-refused': 'any',
  'join-check': 'any',
  'join-finding': ['join-check'],
  'join-reserve': 'any',
  'join-reserved': ['join-reserve'],
  'join-not-reserved': ['join-reserve'],
  'join-release': 'any',
  'join-bind': 'any',
  'join-bound': ['join-bind'],
  'join-not-bound': ['join-bind'],
  'join-standing': 'any',
  'join-removed': ['join-standing'],
  'operate-ask': 'any',
  'operate-redirect': ['operate-ask'],
  'operate-done': 'any',
  'operate-refused': 'any',
};

/** The kinds that a message may cause to go to other nodes than its sender. All others are responses. */
export const PASSED_ON: ReadonlySet<string> = new Set<ControllerMessage['kind']>([
  'vote',
  'hello',
  'lookup',
  'register',
  'founding-accept',
  'founding-chosen',
  'gossip-ping',
  'gossip-ack',
]);

/** The kinds of message that members send to each other and to discovery services. */
export const MESSAGE_KINDS: readonly string[] = Object.keys(REASONS);
