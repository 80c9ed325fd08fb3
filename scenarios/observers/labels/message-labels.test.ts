import { expect, it } from 'vitest';
import { clusterFormatters } from './cluster-labels.ts';

const formatters = clusterFormatters(['ctrl1', 'ctrl2']);
const ballot = { round: 2, node: 0 };
const finding = (fields: object) => ({ kind: 'join-finding', join: 12_345, finding: fields });

it.each<[string, object]>([
  ['hello (cluster none)', { kind: 'hello', cluster: 0 }],
  ['hello response (cluster …34567)', { kind: 'hello-answer', cluster: 1_234_567 }],
  ['bootstrap promise (ballot 2 of ctrl1)', { kind: 'founding-promise', ballot, accepted: null }],
  [
    'bootstrap promise (ballot 2 of ctrl1, has accepted ballot 1 of ctrl2)',
    { kind: 'founding-promise', ballot, accepted: { ballot: { round: 1, node: 1 } } },
  ],
  [
    'join done (entry 4, was already a member)',
    { kind: 'joined', outcome: { kind: 'joined', index: 4, repeated: true } },
  ],
  ['join refused (BUSY)', { kind: 'joined', outcome: { kind: 'refused', refusal: { code: 'BUSY' } } }],
  [
    'state finding (join 12345, blank, incarnation 3)',
    finding({ layer: 'state', cluster: 0, incarnation: 3 }),
  ],
  [
    'state finding (join 12345, in cluster 9, incarnation 3)',
    finding({ layer: 'state', cluster: 9, incarnation: 3 }),
  ],
  ['redirect to ctrl1 (term 2)', { kind: 'join-redirect', leader: 0, term: 2 }],
  ['redirect without a leader (term 2)', { kind: 'operate-redirect', leader: -1, term: 2 }],
  [
    'request to transfer leadership to anyone',
    { kind: 'operate-ask', term: -1, wish: { verb: 'transfer-leadership', to: null } },
  ],
  [
    'request to transfer leadership to ctrl2 (term 0)',
    { kind: 'operate-ask', term: 0, wish: { verb: 'transfer-leadership', to: 1 } },
  ],
  ['request done (entry 4, nothing changed)', { kind: 'operate-done', index: 4, unchanged: true }],
  ['request refused (BUSY)', { kind: 'operate-refused', refusal: { code: 'BUSY' } }],
  ['status heartbeat', { kind: 'heartbeat', view: null }],
  [
    'status heartbeat, as leader of term 2 sees all online',
    { kind: 'heartbeat', view: { term: 2, online: [true, undefined] } },
  ],
  [
    'response to a sync request, as leader of term 2 sees offline: ctrl2',
    { kind: 'sync-response', view: { term: 2, online: [true, false] } },
  ],
  ['connection closed', { kind: 'balancer-refusal', reason: 'CLOSED' }],
  ['no server is up', { kind: 'balancer-refusal', reason: 'NO_SERVER' }],
  ['do not respond, for 1.5 s', { kind: 'lie', lie: 'silent', for: 1_500_000 }],
  ['transfer leadership to anyone', { kind: 'operation', op: 'transfer', target: null }],
  [
    'join ctrl2 as learner',
    { kind: 'operation', op: 'verb', verb: { kind: 'join', node: 1, suffrage: 'learner' } },
  ],
  [
    'remove ctrl2',
    { kind: 'operation', op: 'verb', verb: { kind: 'operate', wish: { verb: 'remove', node: 1 } } },
  ],
  ['join ctrl2 as voter', { kind: 'join', node: 'ctrl2' }],
  ['join ctrl2 as voter at b', { kind: 'join', node: 1, suffrage: 'voter', address: 'b' }],
])('labels the message "%s"', (label, message) => {
  expect(formatters.message?.(message)).toBe(label);
});

it.each<[string, string | undefined, object]>([
  ['is bound to cluster 9', undefined, { kind: 'join-binding', event: 'bound', cluster: 9 }],
  ['is unbound from cluster 9', undefined, { kind: 'join-binding', event: 'unbound', cluster: 9 }],
  ['gives up binding ctrl2', undefined, { kind: 'join-given-up', node: 1, found: '' }],
  ['gives up binding ctrl2 ("silence")', undefined, { kind: 'join-given-up', node: 1, found: 'silence' }],
  ['ends the join of ctrl2 as joined', 'join', { kind: 'join-ended', node: 1, outcome: 'joined' }],
  ['ends the join of ctrl2 as refused', 'failed-join', { kind: 'join-ended', node: 1, outcome: 'refused' }],
  ['ends the join of ctrl2 as repeated', undefined, { kind: 'join-ended', node: 1, outcome: 'repeated' }],
  ['sees ctrl2 go offline', 'offline', { kind: 'local-status', node: 1, online: false }],
  ['knows leader ctrl1 in term 2', undefined, { kind: 'leader-known', leader: 0, term: 2 }],
  [
    'event members.changed at 4: ctrl2',
    undefined,
    { kind: 'cluster-event', event: { eventType: 'members.changed', index: 4, peers: [{ id: 1 }] } },
  ],
  [
    'event state.has_leader: ctrl1',
    undefined,
    { kind: 'cluster-event', event: { eventType: 'state.has_leader', leader: 0 } },
  ],
])('labels the note "%s", with the mark %s', (label, mark, note) => {
  expect(formatters.note?.(note)).toEqual(label);
  expect(formatters.mark?.(note)).toEqual(mark);
});
