import { expect, it } from 'vitest';
import { PeerStream } from './peer-stream.ts';

/** A response that acknowledges entry 4, and is older than the append of entry 5. */
const OLDER = { success: true, index: 4, sentAt: 10, round: 1 } as never;

/** Returns a stream on which entry 5 is in flight. */
function replicating(): PeerStream {
  const stream = new PeerStream(1);
  stream.isProbing = false;
  stream.onAppend({ prevIndex: 4, entries: [{}], commit: 0, sentAt: 20 } as never);
  stream.onResponse(OLDER, 30);
  return stream;
}

it('counts a repetition for an older response as hasty, unless it takes the place of a snapshot', () => {
  const afterSnapshot = replicating();
  afterSnapshot.onSnapshot(5, 25);
  expect({
    inPipeline: replicating().onResend(4, OLDER),
    afterSnapshot: afterSnapshot.onResend(4, OLDER),
  }).toEqual({ inPipeline: 1, afterSnapshot: 0 });
});

it('counts a snapshot as hasty only if it repeats one that is newer than the response, even after a rejection', () => {
  const hastyAfter = (sentAt: number | null): number => {
    const stream = replicating();
    if (sentAt !== null) stream.onSnapshot(5, sentAt);
    stream.onResponse({ ...(OLDER as object), success: false } as never, 40);
    return stream.onSnapshotFor(5, OLDER);
  };

  expect({ first: hastyAfter(null), afterOlder: hastyAfter(5), afterNewer: hastyAfter(25) }).toEqual({
    first: 0,
    afterOlder: 0,
    afterNewer: 1,
  });
});

it('takes a rejection at the acknowledged index for news only if it is about an append in flight', () => {
  const isNews = (sentAt: number): boolean =>
    replicating().onResponse({ ...(OLDER as object), success: false, sentAt } as never, 40);

  expect({ inFlight: isNews(20), older: isNews(19) }).toEqual({ inFlight: true, older: false });
});
