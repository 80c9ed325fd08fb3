import { createWorld, MILLISECOND, SECOND } from '../../../../sim/index.ts';
import type { Micros, NodeSpec, Process } from '../../../../sim/index.ts';
import { clientProcess } from '../../raft-cluster/client.ts';
import { digestOf, kindOf, payloadKinds } from '../../raft-cluster/digest.ts';
import { asBalancer } from '../../raft-cluster/types.ts';
import type { ClusterTypes } from '../../raft-cluster/types.ts';
import { balancerProcess } from '../balancer.ts';
import type { BalancerSettings } from '../balancer-settings.ts';
import { isUp } from '../server-health.ts';
import { sortByServer } from './checked-server.ts';
import type { CheckedServer, ServerMark } from './checked-server.ts';

/**
 * Runs the simulated load balancer against these scripted servers for the given seconds, and returns each
 * event in which it marks a server up or down.
 */
export function simulatedMarks(
  settings: BalancerSettings,
  checked: readonly CheckedServer[],
  seconds: number,
): readonly ServerMark[] {
  const marks: ServerMark[] = [];
  const firstCheckAt: Micros[] = [];
  const names = checked.map(({ name }) => name);
  const servers = names.map((_, node) => node);
  const nodes: NodeSpec<ClusterTypes>[] = checked.map((server) => {
    return {
      name: server.name,
      group: 'member',
      process: checkResponder(server),
      ...ON,
    };
  });
  nodes.push({
    name: 'balancer',
    group: 'client',
    process: balancerProcess({ servers, settings }, names),
    ...ON,
  });
  const world = createWorld<ClusterTypes>({
    seed: 1,
    system: {
      nodes,
      messageKinds: payloadKinds,
      kindOf,
      digestOf,
      resolve: () => [],
      translate: () => null,
    },
    profile: {
      network: { latency: [MILLISECOND, MILLISECOND], loss: 0, duplicate: 0, order: 'any' },
      disk: { latency: [0, 0] },
      clocks: { driftPpm: 0 },
    },
    plan: { faults: [], requests: [] },
    span: { chaos: seconds * SECOND, recovery: 0 },
    families: [],
    watch: (view) => ({
      onRequest(node) {
        firstCheckAt[node] ??= view.now;
      },
      onStep(_node, before, after) {
        const was = asBalancer(before);
        asBalancer(after)?.backends.forEach(({ health }, node) => {
          const up = isUp(health, settings);
          if (was === undefined || isUp(was.backends[node]?.health ?? 0, settings) === up) return;
          firstCheckAt[node] = mark(node, up, firstCheckAt[node] ?? 0, view.now);
        });
      },
    }),
  });
  const mark = (node: number, up: boolean, from: Micros, now: Micros): Micros => {
    marks.push({ server: names[node] ?? '', up, after: (now - from) / SECOND });
    return now;
  };
  while (world.step());
  return sortByServer(marks);
}

const ON = { disk: { kind: 'blank' }, autostart: true } as const;

/** Returns a member that only responds to health checks. */
function checkResponder({ responses }: CheckedServer): Process<ClusterTypes> {
  let checks = 0;
  // Use an idle client's state as a constant placeholder.
  const idle = clientProcess({ servers: [0], attemptTimeout: 1, backoff: [1, 1], patience: 1, maxQueue: 1 });
  return {
    timers: [],
    start: (self, disk, incarnation, now, out) => idle.start(self, disk, incarnation, now, out),
    step(state, input, _now, out) {
      if (input.kind !== 'request') return state;
      const { id, body } = input;
      if (body.kind === 'connect' && body.tls !== true) checks += 1;
      const reaction = responses[checks - 1] ?? 200;
      if (body.kind === 'connect' && (body.tls !== true || reaction !== 'no-handshake')) {
        out.respond(id, { ...body, kind: 'connected' });
      }
      if (body.kind === 'http' && typeof reaction === 'number') {
        out.respond(id, { kind: 'http-response', tag: body.tag, status: reaction, allow: null, body: null });
      }
      return state;
    },
  };
}
