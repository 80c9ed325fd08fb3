import { MILLISECOND, SECOND, always, defineSystem, run } from 'lockstep';
import type { NodeDefinition, PropertyFamily, RunResult, Violation } from 'lockstep';
import { RAFT_DEFAULTS, initialDurable, isLeader, keyValueMachine, raft } from 'lockstep/raft';
import type {
  Durable,
  KeyValue,
  Machine,
  RaftMessage,
  RaftNote,
  RaftRequest,
  RaftResponse,
  RaftState,
} from 'lockstep/raft';
import { expect, it } from 'vitest';

interface Cluster {
  readonly State: RaftState<KeyValue>;
  readonly Durable: Durable<KeyValue>;
  readonly Message: RaftMessage<KeyValue>;
  readonly Request: RaftRequest<KeyValue>;
  readonly Response: RaftResponse<KeyValue>;
  readonly Note: RaftNote;
}

const NAMES = ['a', 'b', 'c'];
const MEMBERS = NAMES.map((_, id) => ({ id, incarnation: id + 1, suffrage: 'voter' as const }));

/**
 * Runs a three-node cluster that gets these requests, one every two seconds, and whose leader then crashes.
 */
function cluster(requests: readonly RaftRequest<KeyValue>[], answers: RaftResponse<KeyValue>[]): RunResult {
  const process = raft({ ...RAFT_DEFAULTS, reads: 'read-index' }, keyValueMachine);
  const listening: PropertyFamily<Cluster> = {
    name: 'listening',
    properties: [{ id: 'answers', sentence: 'Members answer.', requirements: [], kind: 'always' }],
    monitor: (_, report) => ({
      onRespond(_node, _id, body) {
        report.exercise('answers');
        answers.push(body);
      },
    }),
  };
  return run({
    seed: 1,
    system: {
      nodes: NAMES.map((name, id) => {
        const durable = initialDurable(MEMBERS, id + 1, keyValueMachine);
        return { name, group: 'member', process, disk: { kind: 'durable', durable }, autostart: true };
      }),
      messageKinds: ['any'],
      kindOf: () => 0,
      digestOf: () => 1,
      resolve: (_symbol, view) =>
        NAMES.map((_, id) => id).filter(
          (id) => view.isUp(id) && isLeader(view.state(id) as Cluster['State']),
        ),
      translate(_node, body, view) {
        const node = NAMES.findIndex(
          (_, id) => view.isUp(id) && isLeader(view.state(id) as Cluster['State']),
        );
        return node < 0 ? null : { node, body: body as Cluster['Request'] };
      },
    },
    profile: {
      network: { latency: [MILLISECOND, 5 * MILLISECOND], loss: 0, duplicate: 0, order: 'any' },
      disk: { latency: [MILLISECOND, 2 * MILLISECOND] },
      clocks: { driftPpm: 100 },
    },
    plan: {
      faults: [{ at: 40 * SECOND, fault: { kind: 'crash', node: '@leader', for: 60 * SECOND } }],
      requests: requests.map((body, i) => ({ at: (i < 2 ? 20 + 2 * i : 80) * SECOND, node: 'a', body })),
    },
    span: { chaos: 90 * SECOND, recovery: SECOND },
    families: [listening],
  });
}

it("the exported Raft process replicates the simulator's requests across a crash of its leader", () => {
  const first: RaftResponse<KeyValue>[] = [];
  cluster([{ kind: 'open-session', tag: 1 }], first);
  expect(first).toEqual([{ kind: 'session', tag: 1, session: expect.any(Number) as number }]);
  const session = first[0]?.kind === 'session' ? first[0].session : -1;
  const answers: RaftResponse<KeyValue>[] = [];
  const command = { kind: 'put', key: 3, value: 7 } as const;
  const result = cluster(
    [
      { kind: 'open-session', tag: 1 },
      { kind: 'command', tag: 2, session, sequence: 1, command },
      { kind: 'read', tag: 3, query: { kind: 'get', key: 3 } },
    ],
    answers,
  );
  expect(result.verdict).toBe('passed');
  expect(answers[1]).toMatchObject({ kind: 'result', tag: 2, result: { kind: 'put', previous: null } });
  expect(answers[2]).toMatchObject({ kind: 'answer', tag: 3, answer: 7 });
});

it('the exported Raft process can be a node in defineSystem, which freezes its states', () => {
  const process = raft(RAFT_DEFAULTS, keyValueMachine);
  const nodes = NAMES.map((name, id): [string, NodeDefinition] => {
    const durable = initialDurable(MEMBERS, id + 1, keyValueMachine);
    return [name, { process, disk: { kind: 'durable', durable } }];
  });
  const elected = always<Cluster['State']>('a member leads', (world) => {
    const states = world.nodes.map((name) => world.state(name));
    return states.some((state) => state !== undefined && isLeader(state)) ? true : null;
  });
  const system = defineSystem({ nodes: Object.fromEntries(nodes), properties: [elected], faults: [] });
  const { verdict, properties } = run(system.build(system.generate(1)));
  expect(verdict).toBe('passed');
  expect(properties.find(({ id }) => id === 'a-member-leads')?.exercised).toBeGreaterThan(0);
});

it('members diverge in a rolling upgrade whose next version applies a command differently', () => {
  const stricter: Machine<KeyValue> = {
    ...keyValueMachine,
    apply: (state, command) =>
      keyValueMachine.apply(
        state,
        command.kind === 'put' ? { ...command, value: Math.min(command.value, 5) } : command,
      ),
  };
  const agree = always<Cluster['State']>('members that have applied the same agree', (world) => {
    const replicas = NAMES.flatMap((name) => world.state(name)?.replica ?? []);
    return replicas.every(({ applied, machine }) =>
      replicas.every(
        (other) => other.applied !== applied || JSON.stringify(other.machine) === JSON.stringify(machine),
      ),
    );
  });
  const violationsWith = (next: Machine<KeyValue>): readonly Violation[] => {
    const nodes = NAMES.map((name, id): [string, NodeDefinition] => {
      const disk = { kind: 'durable', durable: initialDurable(MEMBERS, id + 1, keyValueMachine) } as const;
      return [name, { process: raft(RAFT_DEFAULTS, keyValueMachine), next: raft(RAFT_DEFAULTS, next), disk }];
    });
    // The leader opens a session each second. A session's id is the index of its entry, and the third entry
    // is one of these.
    const requests = Array.from({ length: 60 }, (_, key) => key).flatMap((key) => {
      const put = {
        kind: 'command',
        tag: 2,
        session: 3,
        sequence: key + 1,
        command: { kind: 'put', key, value: 7 },
      };
      return NAMES.flatMap((node) =>
        [{ kind: 'open-session', tag: 1 }, put].map((body) => ({ at: key * SECOND, node, body })),
      );
    });
    const system = defineSystem({
      nodes: Object.fromEntries(nodes),
      properties: [agree],
      faults: [],
      generate: () => ({ requests }),
    });
    return [1, 2, 3].flatMap((seed) => run(system.build(system.generate(seed))).violation ?? []);
  };
  expect(violationsWith(keyValueMachine)).toEqual([]);
  const [{ versions = {} } = {}] = violationsWith(stricter);
  expect(new Set(Object.values(versions))).toEqual(new Set(['old', 'next']));
});
