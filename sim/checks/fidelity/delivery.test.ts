import { expect, it } from 'vitest';
import { checkLinkDelivery } from './delivery.ts';
import type { Delivery } from './delivery.ts';
import { linkWith } from './testing/link-with.ts';
import type { LinkChange } from './testing/link-with.ts';

const LINKS = {
  healthy: [],
  cut: [
    [100, { cut: true }],
    [105, { cut: true }],
    [200, {}],
  ],
  clogged: [
    [100, { clogged: true }],
    [105, { clogged: true }],
  ],
  unclogged: [
    [100, { clogged: true }],
    [200, {}],
  ],
  slow: [
    [100, { latency: [15, 20] }],
    [150, { latency: [15, 20] }],
  ],
  fast: [[100, { latency: [10, 12] }]],
  healed: [
    [50, { latency: [5, 90] }],
    [100, {}],
  ],
} satisfies Record<string, LinkChange[]>;
const PLAIN = { waited: false, queued: false, keepsOrder: false };
const [waited, keepsOrder] = [true, true];
type Times = [sentAt: number, now: number];

it.each<[keyof typeof LINKS, Times, Times, string, Partial<Delivery>?]>([
  ['healthy', [0, 10], [0, 9], 'too early'],
  ['healthy', [5, 25], [5, 26], 'too late'],
  ['healthy', [0, 99], [0, 9], 'too early', { waited }],
  ['healthy', [0, 99], [0, 9], 'too early', { queued: true }],
  ['slow', [100, 110], [101, 115], 'too early'],
  ['healed', [60, 65], [60, 64], 'too early'],
  ['healed', [100, 190], [101, 122], 'too late'],
  ['healed', [60, 120], [60, 121], 'too late', { keepsOrder }],
  ['fast', [101, 113], [101, 114], 'too late'],
  ['fast', [101, 121], [101, 122], 'too late', { keepsOrder }],
  ['cut', [100, 110], [101, 111], 'cut link'],
  ['cut', [200, 210], [199, 210], 'cut link'],
  ['cut', [85, 100], [85, 101], 'cut link'],
  ['cut', [90, 150], [91, 150], 'cut link', { waited }],
  ['clogged', [100, 110], [101, 111], 'clogged link'],
  ['clogged', [101, 111], [101, 102], 'too early', { waited }],
  ['unclogged', [200, 300], [201, 300], 'too late'],
])('on a %s link, accepts the send and arrival times %j, but not %j', (link, good, bad, message, options) => {
  const check = ([sentAt, now]: Times) =>
    checkLinkDelivery(linkWith(...LINKS[link]), { ...PLAIN, sentAt, now, ...options });
  expect(check(good)).toBeNull();
  expect(check(bad)?.message).toContain(message);
});

it('rejects a message that was overtaken only on a FIFO link', () => {
  const link = Object.assign(linkWith(), { lastSentAt: 5 });
  expect(checkLinkDelivery(link, { ...PLAIN, sentAt: 4, now: 20 })).toBeNull();
  expect(checkLinkDelivery(link, { ...PLAIN, sentAt: 5, now: 20, keepsOrder })).toBeNull();
  expect(checkLinkDelivery(link, { ...PLAIN, sentAt: 4, now: 20, keepsOrder })?.message).toContain(
    'overtook',
  );
});

it('counts a link as quiet from its last change on', () => {
  expect(Object.values<LinkChange[]>(LINKS).map((changes) => linkWith(...changes).quietSince)).toEqual([
    -1,
    200,
    Infinity,
    200,
    100,
    100,
    100,
  ]);
  expect(linkWith(...LINKS.unclogged).cloggedAt).toBe(100);
});
