import { ACTOR, PEER } from '../../../../sim/index.ts';
import type { NodeRef } from '../../../../sim/index.ts';

/** A step of a protocol, at which something can go wrong. */
export interface Step {
  /** A key of `CLUSTER_STATES`. */
  readonly state: string;
  /** The participant that the protocol is about, such as the joining node. */
  readonly subject: NodeRef;
  /** The other participant, which is usually the leader. */
  readonly other: NodeRef;
}

/** A step that the subject takes. */
const bySubject = (state: string): Step => ({ state, subject: ACTOR, other: PEER });

/** A step that another node takes towards the subject. */
const toSubject = (state: string): Step => ({ state, subject: PEER, other: ACTOR });

/** A step that the subject takes alone. */
const alone = (state: string): Step => ({ state, subject: ACTOR, other: '@follower' });

/** The steps of a join in which the joining node has passed the state check, and is still blank. */
export const CHECKED_STEPS: readonly Step[] = [
  bySubject('join-finding-state'),
  toSubject('join-check-consistency'),
  bySubject('join-finding-consistency'),
  toSubject('join-reserve'),
  bySubject('join-reserved'),
  toSubject('addition-proposed'),
  toSubject('join-bind'),
];

/** The steps of a join in which the node belongs to the cluster. */
export const NEW_MEMBER_STEPS: readonly Step[] = [
  bySubject('join-bound'),
  toSubject('promotion-proposed'),
  toSubject('promotion-committed'),
];

/** The steps of each protocol, in order. A test checks that they cover the protocols' messages. */
export const PROTOCOLS = {
  join: [
    toSubject('join-check-network'),
    bySubject('join-finding-network'),
    toSubject('join-check-state'),
    ...CHECKED_STEPS,
    ...NEW_MEMBER_STEPS,
  ],
  removal: [toSubject('removal-proposed'), toSubject('removal-committed')],
  transfer: [
    toSubject('transfer-begun'),
    toSubject('timeout-now'),
    bySubject('vote-request'),
    toSubject('vote-response-granted'),
    alone('elected'),
  ],
  election: [
    bySubject('vote'),
    bySubject('vote-request'),
    toSubject('vote-response-granted'),
    alone('elected'),
  ],
  snapshot: [toSubject('snapshot'), alone('snapshot-installed')],
  bootstrap: [
    bySubject('hello'),
    toSubject('hello-answer'),
    bySubject('founding-prepare'),
    toSubject('founding-promise'),
    bySubject('founding-accept'),
    toSubject('founding-accepted'),
    toSubject('founding-outbid'),
    bySubject('founding-chosen'),
    toSubject('founding-chosen-ack'),
  ],
  /** The exchanges that no trial starts: forwarded requests, the repair of a failed join, and the online status. */
  other: [
    ...['join-ask', 'operate-ask', 'sync-request'].map(bySubject),
    ...['join-redirect', 'join-done', 'join-refused', 'sync-response'].map(toSubject),
    ...['operate-redirect', 'operate-done', 'operate-refused'].map(toSubject),
    ...['join-not-reserved', 'join-not-bound', 'join-standing'].map(bySubject),
    ...['join-release', 'join-removed'].map(toSubject),
  ],
} as const satisfies Readonly<Record<string, readonly Step[]>>;

/** The name of a protocol with several steps. */
export type Protocol = keyof typeof PROTOCOLS;
