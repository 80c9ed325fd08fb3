import type { Range } from '../../../sim/format/yaml/quantity.ts';
import { SECOND } from '../../../sim/index.ts';
import type { Micros, Stream, Streams, TimedRequest } from '../../../sim/index.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import type { Query } from '../../nodes/raft-cluster/query.ts';
import { memberName } from '../../nodes/raft-cluster/system.ts';
import { drawMultiple, shareIn } from './random-values.ts';

/** The targets of requests to a web listener. Most are valid. */
const TARGETS = [
  '/health-checks/controller/raft',
  '/health-checks/controller/raft',
  '/health-checks',
  '/health-checks?type=short',
  '/health-checks/controller/raft?type=short&x=1',
  '/health-checks?x=type=short',
  '/health-checks?type',
  '/health-checks/',
  '/health-checks/v1/controller/raft',
  '/raft-checks',
  '/raft-checks?type=long&type=short',
  '/',
];
const METHODS = ['GET', 'GET', 'GET', 'GET', 'HEAD', 'HEAD', 'POST', 'PUT', 'get', 'OPTIONS'];

/**
 * Generates the queries that reach the members before `end`: HTTP requests to their web listeners, in addition
 * to a load balancer's health checks, and the operators' list requests.
 */
export function generateQueries(
  { workload }: Scenario,
  streams: Streams,
  members: number,
  end: Micros,
): TimedRequest[] {
  const atRate = (stated: Range | undefined, stream: Stream, queryOf: typeof visit): TimedRequest[] => {
    const rate = stated === undefined ? 0 : shareIn(stream, stated);
    const requests: TimedRequest[] = [];
    if (rate <= 0) return requests;
    const pause = SECOND / rate;
    for (let at = drawMultiple(stream, pause, 0, 2); at < end; at += drawMultiple(stream, pause, 0.1, 1.9)) {
      const body = queryOf(requests.length + 1, stream);
      requests.push({ at, node: memberName(stream.int(0, members - 1)), body });
    }
    return requests;
  };
  return [
    ...atRate(workload?.visits, streams.stream('draw/visits'), visit),
    ...atRate(workload?.lists, streams.stream('draw/lists'), list),
  ];
}

function visit(tag: number, stream: Stream): Query {
  return { kind: 'http', tag, method: stream.pick(METHODS), target: stream.pick(TARGETS) };
}

function list(tag: number, stream: Stream): Query {
  return { kind: stream.pick(['list-controllers', 'list-members'] as const), tag };
}
