import { describe, expect, it } from 'vitest';
import { SECOND } from '../../../../sim/index.ts';
import type { HostOutbox, Input, Outbox } from '../../../../sim/index.ts';
import { BALANCER_PROFILES } from '../../../nodes/balancer/balancer-settings.ts';
import { balancerProcess } from '../../../nodes/balancer/balancer.ts';
import { asBalancer } from '../../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../../nodes/raft-cluster/types.ts';
import { NodeNames } from '../field-format.ts';
import { ClusterNarrator } from './cluster-narrator.ts';

type Logged = Parameters<ClusterNarrator['entries']>[0];

const NAMES = ['ctrl1', 'ctrl2'];
const ignore = (): void => undefined;

/** The story of a real balancer with `rise 2` and `fall 3`. Each check and each note takes a second. */
class Story {
  readonly narrator = new ClusterNarrator(new NodeNames(NAMES));
  readonly lines: string[] = [];
  now = 0;
  private readonly process = balancerProcess(
    { servers: [0, 1], settings: { ...BALANCER_PROFILES.standard, rise: 2, fall: 3 } },
    NAMES,
  );
  private readonly out: Outbox<ClusterTypes> & Pick<HostOutbox<ClusterTypes>, 'tell'> = {
    send: ignore,
    save: ignore,
    setTimer: ignore,
    clearTimer: ignore,
    respond: ignore,
    note: ignore,
    halt: ignore,
    tell: (action) => this.log('balancer', action().did as Logged),
  };
  private state = this.process.start(2, { kind: 'blank' }, 1, 0, this.out);

  note(node: string, note: Logged): this {
    this.now += SECOND;
    this.log(node, note);
    return this;
  }

  /** Checks ctrl1. It is `down` if it accepts no connection, and `silent` if it does not respond. */
  checks(...results: readonly (200 | 429 | 'down' | 'silent')[]): this {
    for (const status of results) {
      this.now += SECOND;
      this.step({ kind: 'timer', timer: 0 });
      const tag = asBalancer(this.state)?.tag ?? 0;
      if (status !== 'down') this.step({ kind: 'receive', from: 0, message: { kind: 'connected', tag } });
      if (typeof status === 'string') this.step({ kind: 'timer', timer: NAMES.length });
      else
        this.step({
          kind: 'receive',
          from: 0,
          message: { kind: 'http-response', tag, status, allow: null, body: null },
        });
    }
    return this;
  }

  private step(input: Input<ClusterTypes>): void {
    this.state = this.process.step(this.state, input, this.now, this.out);
  }

  private log(node: string, logged: Logged): void {
    for (const entry of this.narrator.entries(logged, node, this.now))
      this.lines.push(`${entry.node ?? node} ${entry.text}`);
  }
}

const GAINED = { kind: 'leadership-gained', term: 2 } as const;

describe("a balancer's mark", () => {
  it.each([
    [[429], 'down after 1 failed check: status 429 (not the leader)'],
    [[429, 200, 429, 200, 200], 'up after 2 passed checks, the first at 0:04.000: status 200'],
    [
      [200, 429, 200, 200, 'silent', 'down', 'down'],
      'down after 3 failed checks, the first at 0:05.000: response timeout, connect timeout',
    ],
  ] as const)('names the checks that have caused it: %j', (results, text) => {
    expect(new Story().checks(...results).lines.at(-1)).toBe(`balancer marked ctrl1 ${text}`);
  });
});

describe("a balancer's outage", () => {
  it("lasts from the leader's crash until the next leader is marked up", () => {
    const story = new Story().note('ctrl2', GAINED).checks(429);
    story.narrator.onReset('ctrl2', story.now);
    story.note('ctrl1', GAINED).checks(200, 200);
    expect(story.lines.at(-1)).toBe(
      'balancer ended an outage of 3 s: no leader was marked up since 0:02.000',
    );
  });

  it('ends with the election of a server that is still marked up', () => {
    expect(new Story().note('ctrl1', GAINED).lines.at(-1)).toMatch(/^balancer ended an outage of 1 s/);
  });

  it.each([
    [
      'the leader steps down',
      (story: Story) => story.note('ctrl1', { kind: 'leadership-lost', term: 2, reason: 'check-quorum' }),
    ],
    ['the leader is marked down', (story: Story) => story.checks('down')],
    ['the balancer goes down', (story: Story) => story.narrator.onReset('balancer', 2 * SECOND)],
  ])('begins when %s, and is told if the run ends first', (_, begin) => {
    const story = new Story().note('ctrl1', GAINED);
    expect(story.narrator.unfinished(story.now)).toEqual([]);
    begin(story);
    expect(story.narrator.unfinished(9 * SECOND)).toEqual([
      { node: 'balancer', text: 'was still in an outage of 7 s: no leader was marked up since 0:02.000' },
    ]);
  });

  it('does not exist without a balancer', () => {
    const narrator = new ClusterNarrator(new NodeNames(NAMES));
    narrator.onReset('ctrl1', 0);
    expect(narrator.unfinished(SECOND)).toEqual([]);
  });
});

it('a node has the role of the leader until it goes down', () => {
  const { narrator } = new Story().note('ctrl1', GAINED);
  expect(narrator.roleOf('ctrl1')).toBe('the leader');
  narrator.onReset('ctrl1', SECOND);
  expect(narrator.roleOf('ctrl1')).toBeUndefined();
});
