import { describe, expect, it } from 'vitest';
import type { Outbox } from '../process/process.ts';
import { initialDurable } from '../raft/index.ts';
import { controller } from './controller.ts';
import { listControllers } from './list-controllers.ts';
import type { ControllerMessage, ControllerNote } from './message.ts';
import type { ControllerDurable, ControllerState } from './state.ts';
import { blankMembership } from './membership/membership-state.ts';
import { replicatedMachine } from './replicated/replicated.ts';
import { raftOptions, settings } from './testing/settings.ts';
import { discardingOutbox } from './testing/discarding-outbox.ts';
import { BEAT, LEADERLESS, REPAIR } from './timers.ts';
import { listMembers } from './viewing/index.ts';

const process = controller(settings);
const CHARTER = { cluster: 1, founders: [{ node: 0, incarnation: 1, address: settings.address }] };
const DECIDED = {
  promised: { round: 0, node: -1, incarnation: 0 },
  accepted: null,
  decided: CHARTER,
  untold: [],
};

/** Returns a controller that is the leader and only member of its cluster. */
function soleLeader(): ControllerState {
  const raft = initialDurable([{ id: 0, incarnation: 1, suffrage: 'voter' }], 1, replicatedMachine);
  const { joining } = blankMembership(1);
  const disk = {
    kind: 'durable',
    durable: { raft, membership: { founding: DECIDED, joining }, settled: 0 },
  } as const;
  const started = process.start(0, disk, 9, 0, discardingOutbox);
  return process.step(started, { kind: 'timer', timer: 0 }, raftOptions.heartbeatTimeout, discardingOutbox);
}

/** Sends one request to a controller, and returns its response and its next state. */
function forwarding(
  state: ControllerState,
  body: Parameters<typeof process.step>[1] & { kind: 'request' },
): { readonly next: ControllerState; readonly answers: readonly unknown[] } {
  const responses: unknown[] = [];
  const out: Outbox<unknown, unknown, unknown, unknown> = {
    ...discardingOutbox,
    respond: (_, response) => void responses.push(response),
  };
  return { next: process.step(state, body, raftOptions.heartbeatTimeout + 1, out), answers: responses };
}

/** A disk with two members in its snapshot, and the second one's removal in its log. */
function settledDisk(removed: boolean): { readonly disk: ControllerDurable } {
  const first = { id: 0, incarnation: 1, suffrage: 'voter' } as const;
  const raft = initialDurable([first, { id: 1, incarnation: 2, suffrage: 'voter' }], 1, replicatedMachine);
  const left = [{ id: 1, incarnation: 2 }];
  const entry = { kind: 'configuration', term: 1, members: [first], removed: left } as const;
  const log = { ...raft.log, entries: [entry], length: 1 };
  const { joining } = blankMembership(1);
  return {
    disk: { raft: { ...raft, log, removed }, membership: { founding: DECIDED, joining }, settled: 0 },
  };
}

describe('a controller', () => {
  it('refuses a raw Raft membership change, which would bypass join validation (S2.4)', () => {
    const leader = soleLeader();
    expect(leader.raft.role.kind).toBe('leader');
    const change = { kind: 'add', id: 5, incarnation: 6, as: 'staging' } as const;
    for (const body of [
      { kind: 'change', tag: 3, change } as const,
      { kind: 'transfer', tag: 3, target: null } as const,
    ]) {
      const { next, answers: responses } = forwarding(leader, { kind: 'request', id: 7, body });
      expect(next).toBe(leader);
      expect(responses).toEqual([{ kind: 'refused', tag: 3, reason: 'INVALID_CHANGE', leader: 0 }]);
    }
  });

  it('stops monitoring peers and searches for a cluster at once when it becomes uninitialized again', () => {
    const members = [
      { id: 0, incarnation: 1, suffrage: 'voter' },
      { id: 1, incarnation: 50, suffrage: 'learner' },
    ] as const;
    const joined = { cluster: 1, ticket: 50, index: 1, contacts: [0], voted: false };
    const membership = {
      founding: null,
      joining: { incarnation: 4, serial: 1, reservation: null, ...joined },
    };
    const disk = {
      kind: 'durable',
      durable: { raft: initialDurable(members, 50, replicatedMachine), membership, settled: 0 },
    } as const;
    const seeded = controller({ ...settings, discovery: { ...settings.discovery, seeds: [2] } });
    const learner = seeded.start(1, disk, 9, 0, discardingOutbox);
    expect(learner.status.peers.flatMap((peer) => peer?.incarnation ?? [])).toEqual([1]);
    const greeted: number[] = [];
    const out: Outbox<{ readonly kind: string }, unknown, unknown, unknown> = {
      ...discardingOutbox,
      send: (to, { kind }) => void (kind === 'hello' && greeted.push(to)),
    };
    const removed = { kind: 'join-removed', cluster: 1, ticket: 50 } as const;
    const blank = seeded.step(learner, { kind: 'receive', from: 0, message: removed }, 1000, out);
    expect(blank.cluster).toBe(0);
    expect(blank.status.peers).toEqual([]);
    expect(greeted.sort()).toEqual([0, 2]);
  });

  it('reports a new member as disconnected only if it never responds, and takes its connection state from gossip again after its removal', () => {
    const events: string[] = [];
    let ticket = 0;
    const out: Outbox<ControllerMessage, unknown, unknown, ControllerNote> = {
      ...discardingOutbox,
      send: (_, message) => {
        if (message.kind === 'join-reserved') ticket = message.ticket;
      },
      note: (note) => {
        if (note.kind === 'cluster-event' && /^peer/.test(note.event.eventType))
          events.push(note.event.eventType);
      },
    };
    let state = process.start(1, { kind: 'blank' }, 4, 0, out);
    let now = 1000;
    const receive = (message: ControllerMessage): void => {
      state = process.step(state, { kind: 'receive', from: 0, message }, now, out);
    };
    const alive = { node: 0, address: 'tls:ctrl1.example:1280', incarnation: 1, cluster: 1 };
    const updates = [{ ...alive, standing: 'alive', refutation: 0 } as const];
    receive({ kind: 'join-reserve', cluster: 1, join: 7 });
    receive({ kind: 'join-bind', cluster: 1, ticket, index: 2, members: [0] });
    receive({ kind: 'gossip-ping', deployment: 'test', sequence: 1, rumours: updates, relay: null });
    expect(events).toEqual(['peer.connected']);
    const unheard = { echo: -1, latest: -1, held: -1, preferred: false, view: null };
    receive({ kind: 'heartbeat', incarnation: 1, to: ticket, sentAt: 0, ...unheard });
    const beat = (at: number): void => {
      state = process.step(state, { kind: 'timer', timer: BEAT }, at, out);
    };
    beat(1000 + settings.heartbeat.baseTimeout - 1);
    expect(events).toEqual(['peer.connected']);
    now = 1000 + settings.heartbeat.baseTimeout;
    beat(now);
    expect(events).toEqual(['peer.connected', 'peer.disconnected']);
    receive({ kind: 'join-removed', cluster: 1, ticket });
    expect(events).toEqual(['peer.connected', 'peer.disconnected', 'peer.connected']);
  });

  it('reconciles the status records in every run of its periodic repair task (S1.4)', () => {
    const members = [
      { id: 0, incarnation: 1, suffrage: 'voter' },
      { id: 1, incarnation: 2, suffrage: 'voter' },
    ] as const;
    const { joining } = blankMembership(1);
    const durable = {
      raft: initialDurable(members, 1, replicatedMachine),
      membership: { founding: DECIDED, joining },
      settled: 0,
    };
    const sent: ControllerMessage[] = [];
    const timers: number[] = [];
    const out: Outbox<ControllerMessage, unknown, unknown, ControllerNote> = {
      ...discardingOutbox,
      send: (_, message) => void sent.push(message),
      setTimer: (timer) => void timers.push(timer),
    };
    let state = process.start(0, { kind: 'durable', durable }, 9, 0, discardingOutbox);
    const append = { kind: 'append', term: 1, to: 1, round: 1, sentAt: 0, entries: [], commit: 1 } as const;
    state = process.step(
      state,
      { kind: 'receive', from: 1, message: { ...append, prevIndex: 1, prevTerm: 1 } },
      1,
      discardingOutbox,
    );
    const heard = { echo: 500, latest: 500, held: 0, preferred: false, view: null };
    const message = { kind: 'heartbeat', incarnation: 2, to: 1, sentAt: 0, ...heard } as const;
    state = process.step(state, { kind: 'receive', from: 1, message }, 1000, out);
    // There is no replicated record for a member that is online, so a sync request is sent at once and in
    // every repair run.
    expect(sent).toMatchObject([{ kind: 'sync-request', nodes: [1], periodic: false }]);
    for (let turn = 1; turn <= 2; turn += 1) {
      sent.length = timers.length = 0;
      const now = turn * settings.stateSyncInterval;
      state = process.step(state, { kind: 'timer', timer: REPAIR }, now, out);
      expect(sent).toMatchObject([{ kind: 'sync-request', nodes: [1], periodic: true }]);
      expect(timers).toContain(REPAIR);
    }
  });

  it('contacts all members at once when it warns that there is no leader (S4.5)', () => {
    const members = [0, 1, 2].map((id) => ({ id, incarnation: id + 1, suffrage: 'voter' as const }));
    const { joining } = blankMembership(1);
    const durable = {
      raft: initialDurable(members, 1, replicatedMachine),
      membership: { founding: DECIDED, joining },
      settled: 0,
    };
    const done: string[] = [];
    const out: Outbox<ControllerMessage, unknown, unknown, ControllerNote> = {
      ...discardingOutbox,
      send: (to, { kind }) => void done.push(`${kind} to ${to}`),
      note: (note) => void (note.kind === 'leaderless' && done.push(note.level)),
    };
    const started = process.start(0, { kind: 'durable', durable }, 9, 0, discardingOutbox);
    const late = settings.leaderless.warnAfter + 1;
    process.step(started, { kind: 'timer', timer: LEADERLESS }, late, out);
    expect(done).toEqual(['warning', 'hello to 1', 'hello to 2']);
  });

  it('does not pass Raft messages to Raft while it is uninitialized', () => {
    const blank = process.start(0, { kind: 'blank' }, 4, 0, discardingOutbox);
    const message = {
      kind: 'append',
      term: 5,
      to: 4,
      round: 1,
      sentAt: 0,
      prevIndex: 0,
      prevTerm: 0,
      entries: [],
      commit: 0,
    } as const;
    expect(process.step(blank, { kind: 'receive', from: 1, message }, 1, discardingOutbox)).toBe(blank);
  });

  it('OpenZiti #3501: lists the latest known members after a restart, although Raft has forgotten the commit index', () => {
    const { disk } = settledDisk(false);
    const restarted = process.start(
      0,
      { kind: 'durable', durable: { ...disk, settled: 2 } },
      9,
      0,
      discardingOutbox,
    );
    expect(restarted.raft.commit).toBe(1);
    expect(listControllers(restarted).map(({ id }) => id)).toEqual([0]);
    expect(listMembers(restarted).map(({ id }) => id)).toEqual([0]);
    expect(restarted.view?.index).toBe(2);
    const unsettled = process.start(0, { kind: 'durable', durable: disk }, 9, 0, discardingOutbox);
    expect(listControllers(unsettled).map(({ id }) => id)).toEqual([0, 1]);
  });

  it('OpenZiti #2906: lists and reports no members once it knows of its own removal', () => {
    const { disk } = settledDisk(true);
    const events: unknown[] = [];
    const out = { ...discardingOutbox, note: (note: unknown): void => void events.push(note) };
    const restarted = process.start(0, { kind: 'durable', durable: { ...disk, settled: 2 } }, 9, 0, out);
    expect(listControllers(restarted)).toEqual([]);
    expect(listMembers(restarted)).toEqual([]);
    expect(events).toMatchObject([{ kind: 'cluster-event', event: { eventType: 'state.is_leaderless' } }]);
  });

  it('saves the index of a committed configuration before any message reveals the commit, unless the snapshot already holds that configuration', () => {
    const done: string[] = [];
    const out: Outbox<unknown, ControllerDurable, unknown, ControllerNote> = {
      ...discardingOutbox,
      save: ({ settled }) => void done.push(`keeps ${settled}`),
      note: (note) => {
        if (note.kind !== 'cluster-event' || note.event.eventType !== 'members.changed') return;
        done.push(`tells ${note.event.index ?? -1}`);
      },
    };
    const { disk } = settledDisk(false);
    const follower = process.start(0, { kind: 'durable', durable: disk }, 9, 0, out);
    const append = {
      kind: 'append',
      term: 1,
      to: 1,
      round: 1,
      sentAt: 0,
      prevIndex: 2,
      prevTerm: 1,
      entries: [],
      commit: 2,
    } as const;
    process.step(follower, { kind: 'receive', from: 1, message: append }, 1, out);
    expect(done).toEqual(['tells 1', 'keeps 2', 'tells 2']);
  });

  it('monitors a member whose addition commits while its removal is already in the log', () => {
    const { disk } = settledDisk(false);
    const { members } = disk.raft.snapshot.configuration;
    const third = { id: 2, incarnation: 3, suffrage: 'learner' } as const;
    const entries = [
      { kind: 'configuration', term: 1, members: [...members, third], removed: [] },
      { kind: 'configuration', term: 1, members, removed: [{ id: 2, incarnation: 3 }] },
    ] as const;
    const durable = { ...disk, raft: { ...disk.raft, log: { ...disk.raft.log, entries, length: 2 } } };
    const restarted = process.start(0, { kind: 'durable', durable }, 9, 0, discardingOutbox);
    const message = {
      kind: 'append',
      term: 1,
      to: 1,
      round: 1,
      sentAt: 0,
      prevIndex: 3,
      prevTerm: 1,
      entries: [],
      commit: 2,
    } as const;

    const follower = process.step(restarted, { kind: 'receive', from: 1, message }, 1, discardingOutbox);

    expect(listControllers(follower).map(({ id }) => id)).toEqual([0, 1, 2]);
    expect(follower.status.peers[2]?.incarnation).toBe(3);
  });

  it("saves its disk's incarnation in the very first save after its first start", () => {
    const images: unknown[] = [];
    process.start(0, { kind: 'blank' }, 4, 0, {
      ...discardingOutbox,
      save: (image) => void images.push(image),
    });
    expect(images).toMatchObject([{ raft: { incarnation: 4 }, membership: { joining: { incarnation: 4 } } }]);
  });
});

describe('a session', () => {
  const responsesTo = (cluster: number): readonly unknown[] => {
    const opened = forwarding(soleLeader(), {
      kind: 'request',
      id: 1,
      body: { kind: 'open-session', tag: 1 },
    });
    const session = opened.next.raft.commit;
    expect(opened.answers).toEqual([{ kind: 'session', tag: 1, session, cluster: CHARTER.cluster }]);
    const command = { kind: 'put', key: 1, value: 1 } as const;
    const body = { kind: 'command', tag: 2, session, sequence: 1, command, cluster } as const;
    return forwarding(opened.next, { kind: 'request', id: 2, body }).answers;
  };

  it('is valid in the cluster that has opened it', () => {
    expect(responsesTo(CHARTER.cluster)).toMatchObject([{ kind: 'result' }]);
  });

  it('is refused by another cluster that has a session with the same id', () => {
    expect(responsesTo(CHARTER.cluster + 1)).toMatchObject([{ kind: 'refused', reason: 'SESSION_EXPIRED' }]);
  });
});

describe('an initial member that restarts', () => {
  /** Returns the disks that an `init` saves, in order. */
  function savesOfInit(): readonly ControllerDurable[] {
    const saves: ControllerDurable[] = [];
    const blank = process.start(0, { kind: 'blank' }, 1, 0, discardingOutbox);
    const out = { ...discardingOutbox, save: (durable: ControllerDurable) => void saves.push(durable) };
    process.step(blank, { kind: 'request', id: 1, body: { kind: 'init' } }, 1, out);
    return saves;
  }

  const raftAfterStart = (durable: ControllerDurable) =>
    process.start(0, { kind: 'durable', durable }, 9, 2, discardingOutbox).raft;

  it('is a voter of its cluster, whichever save of its initialization was the last', () => {
    const members = [{ id: 0, incarnation: 1, suffrage: 'voter' }];
    expect(savesOfInit().map((disk) => raftAfterStart(disk).configuration.members)).toEqual([
      members,
      members,
    ]);
  });

  it('keeps a vote that it has cast without a Raft configuration', () => {
    const [disk] = savesOfInit();
    const voted = { ...disk, raft: { ...disk.raft, term: 3, vote: 1 } };
    expect(raftAfterStart(voted).durable).toMatchObject({ term: 3, vote: 1 });
  });
});
