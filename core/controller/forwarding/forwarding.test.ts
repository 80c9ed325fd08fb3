import { describe, expect, it } from 'vitest';
import { LIMITS } from '../limits.ts';
import {
  isAddressedTo,
  takeDueRequests,
  NO_FORWARDED_REQUESTS,
  onRedirect,
  findRefusedRequest,
  recordSuccess,
  withRequest,
} from './forwarding.ts';
import type { ForwardingState, ForwardingContext } from './forwarding.ts';

const settings = { timeout: 10_000, retryInterval: 1000 };

function context(changes: Partial<ForwardingContext>): ForwardingContext {
  return {
    now: 0,
    startIncarnation: 42,
    cluster: 7,
    leader: -1,
    term: 1,
    contacts: [],
    isMember: true,
    committedIndex: 1,
    ...changes,
  };
}

function asking(question = 'q'): ForwardingState<string> {
  const forwarding = withRequest<string>(NO_FORWARDED_REQUESTS, 1, 1, question, settings, context({}));
  if (forwarding === null) throw new Error('there is room');
  return forwarding;
}

const askOf = (forwarding: ForwardingState<string>): number => forwarding.pending[0]?.forwardId ?? -1;

describe('a node that forwards requests to the leader', () => {
  it('follows a change of leader, and then ignores refusals from the earlier leader', () => {
    const first = takeDueRequests(asking(), settings, context({ leader: 3, term: 5 }));
    expect(first.dispatches).toMatchObject([{ to: 3, term: 5, firstLeader: 3 }]);
    const forwardId = askOf(first.forwarding);
    expect(findRefusedRequest(first.forwarding, forwardId, 5)).toBeDefined();
    const second = takeDueRequests(first.forwarding, settings, context({ now: 1000, leader: 4, term: 6 }));
    expect(second.dispatches).toMatchObject([{ to: 4, term: 6, firstLeader: 3 }]);
    expect(findRefusedRequest(second.forwarding, forwardId, 5)).toBeUndefined();
    // The second leader does not know what the first did with the request, so its refusal is not definitive.
    expect(findRefusedRequest(second.forwarding, forwardId, 6)).toMatchObject({ firstTerm: 5 });
  });

  it('ignores a refusal once the leader has reported success', () => {
    const { forwarding } = takeDueRequests(asking(), settings, context({ leader: 3, term: 5 }));
    const forwardId = askOf(forwarding);
    expect(findRefusedRequest(recordSuccess(forwarding, forwardId, 9, false), forwardId, 5)).toBeUndefined();
  });

  it('never forwards to a leader of an earlier term or of another cluster', () => {
    const first = takeDueRequests(asking(), settings, context({ leader: 3, term: 5 }));
    const earlier = takeDueRequests(first.forwarding, settings, context({ now: 1000, leader: 2, term: 4 }));
    expect(earlier.dispatches).toEqual([]);
    const other = takeDueRequests(
      first.forwarding,
      settings,
      context({ now: 1000, leader: 2, term: 9, cluster: 8 }),
    );
    expect(other.dispatches).toEqual([]);
  });

  it('tries its contacts in turn while it knows no leader, and follows a redirect at once', () => {
    const contacts = [1, 2];
    const first = takeDueRequests(asking(), settings, context({ contacts, cluster: 0 }));
    expect(first.dispatches).toMatchObject([{ to: 1, term: -1 }]);
    const second = takeDueRequests(first.forwarding, settings, context({ now: 1000, contacts, cluster: 0 }));
    expect(second.dispatches).toMatchObject([{ to: 2, term: -1 }]);
    const hinted = onRedirect(
      second.forwarding,
      { ask: askOf(second.forwarding), leader: 4, term: 9, cluster: 7 },
      context({ now: 1500, cluster: 0 }),
    );
    const third = takeDueRequests(hinted, settings, context({ now: 1500, contacts, cluster: 0 }));
    expect(third.dispatches).toMatchObject([{ to: 4, term: 9, cluster: 7, firstLeader: 4 }]);
  });

  it('follows a redirect to the leader of a later term instead of its own known leader, so that requests never loop', () => {
    // Both leaders are the same node, which was re-elected and redirects requests addressed to its earlier
    // term.
    const own = { leader: 3, term: 5 };
    let forwarding = takeDueRequests(asking(), settings, context(own)).forwarding;
    for (const term of [8, 8, 8]) {
      forwarding = onRedirect(
        forwarding,
        { ask: askOf(forwarding), leader: 3, term, cluster: 7 },
        context({ now: 10 }),
      );
      forwarding = takeDueRequests(forwarding, settings, context({ ...own, now: 10 })).forwarding;
      expect(forwarding.pending[0]).toMatchObject({ sentTerm: 8, retryAt: 1010 });
    }
  });

  it('ignores a redirect to the leader of another cluster than its own', () => {
    const { forwarding } = takeDueRequests(asking(), settings, context({ contacts: [1] }));
    const redirect = { ask: askOf(forwarding), leader: 4, term: 9, cluster: 8 };
    expect(onRedirect(forwarding, redirect, context({ now: 10 }))).toEqual(forwarding);
  });

  it('is not the addressee of a request for the same term of another cluster', () => {
    expect(isAddressedTo(context({}), { term: 1, cluster: 7 })).toBe(true);
    expect(isAddressedTo(context({}), { term: 1, cluster: 8 })).toBe(false);
  });

  it('limits the number of pending requests, and gives each a unique id', () => {
    let forwarding: ForwardingState<string> | null = NO_FORWARDED_REQUESTS;
    for (let at = 0; at < LIMITS.forwardedRequests; at += 1) {
      if (forwarding !== null) forwarding = withRequest(forwarding, at, at, 'q', settings, context({}));
    }
    expect(new Set(forwarding?.pending.map(({ forwardId }) => forwardId)).size).toBe(
      LIMITS.forwardedRequests,
    );
    expect(forwarding === null ? 0 : withRequest(forwarding, 99, 99, 'q', settings, context({}))).toBeNull();
  });
});
