import { describe, expect, it } from 'vitest';
import { asLeader, context, options } from '../../testing/builders.ts';
import { stateOf } from '../../testing/election.ts';
import { MonitorFixture } from '../../testing/monitor-fixture.ts';
import { responseTimeouts } from './response-timeouts.ts';

const BOUND = 2 * options.electionTimeout;
const READ = { kind: 'read', tag: 1, query: { kind: 'get', key: 0 } } as const;

describe('the property no-request-is-dropped', () => {
  const started = () => new MonitorFixture(responseTimeouts(context)).startAll();
  const requested = (fixture = started()) => (fixture.request(0, READ, 3), fixture);

  it('fails at the timeout, although a link changes meanwhile', () => {
    const fixture = requested().pass(BOUND - 1);
    fixture.world.setLink(0, 1, { cut: true });
    expect(fixture.conditions().violated).toEqual([]);
    expect(fixture.pass(1).violated).toEqual(['no-request-is-dropped']);
  });

  it('accepts a refusal', () => {
    const fixture = started();
    fixture.respond(0, fixture.request(0, READ, 3), {
      kind: 'refused',
      tag: 1,
      reason: 'NOT_LEADER',
      leader: null,
    });
    expect(fixture.pass(2 * BOUND).violated).toEqual([]);
  });

  it('forgets the requests of a node that stops', () => {
    expect(
      requested()
        .stop(0)
        .pass(2 * BOUND).violated,
    ).toEqual([]);
  });

  it('counts from the end of a leadership', () => {
    const fixture = started();
    const follower = stateOf(fixture, 0);
    requested(fixture.release(0, asLeader(follower, []))).pass(2.5 * BOUND);
    fixture.release(0, follower).note(0, { kind: 'leadership-lost', term: 1, reason: 'higher-term' });
    expect(fixture.pass(BOUND - 1).violated).toEqual([]);
    expect(fixture.pass(1).violated).toEqual(['no-request-is-dropped']);
  });

  it('waits for a paused member', () => {
    const fixture = requested();
    fixture.world.node(0).paused = true;
    expect(fixture.conditions().pass(2 * BOUND).violated).toEqual([]);
  });
});
