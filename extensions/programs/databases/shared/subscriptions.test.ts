import { expect, it } from 'vitest';
import { subscriptionsOf, trackSubscription } from './subscriptions.ts';

it.each([
  ['  LISTEN a', '  unlisten a'],
  ['subscribe a', 'unsubscribe'],
  ['psubscribe a', 'punsubscribe'],
  ...['blpop', 'bzmpop', 'bzpopmin', 'xread', 'xreadgroup'].map((name) => [name, 'unsubscribe']),
])('keeps %j for its client until the same session sends %j', (begin, end) => {
  const nodes: string[] = [];
  const [one, other] = [{ client: 1 }, { client: 1 }];
  const send = (session: object, statement: string) =>
    trackSubscription({ nodes, self: 0, event: 5 }, Object.assign(session, { statement }));
  const listed = (self = 1, startedIn = 4) =>
    subscriptionsOf({ nodes, self, startedIn }).map(({ statement }) => statement);
  send(one, end);
  expect(listed()).toEqual([]);
  for (const statement of [begin, begin, 'select listen', 'select unlisten']) send(one, statement);
  send(other, end);
  send(other, 'listen b');
  expect({ ofClient: listed(), ofOtherNode: listed(2), afterRestart: listed(1, 5) }).toEqual({
    ofClient: [begin, 'listen b'],
    ofOtherNode: [],
    afterRestart: [],
  });
  send(one, end);
  expect(listed()).toEqual(['listen b']);
});
