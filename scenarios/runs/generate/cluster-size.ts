import type { Streams } from '../../../sim/index.ts';
import { DEFAULTS } from '../../input/file/defaults.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import type { Overrides } from './generated-run.ts';
import { statedOr, intIn } from './random-values.ts';

/** The number of nodes by role. */
export interface ClusterSize {
  readonly voters: number;
  readonly spares: number;
  readonly clients: number;
}

/** Draws the numbers of voters, spares and clients. */
export function generateSize(scenario: Scenario, streams: Streams, overrides: Overrides): ClusterSize {
  const swarm = scenario.chaos?.swarm === true;
  const nodes = streams.stream('draw/nodes');
  const spares = streams.stream('draw/spares');
  const clients = streams.stream('draw/clients');
  const drawn = statedOr(nodes, scenario.cluster?.nodes, () =>
    swarm
      ? nodes.weighted([
          [1, 2],
          [2, 2],
          [3, 8],
          [4, 5],
          [5, 8],
          [6, 1],
          [7, 2],
          [DEFAULTS.swarm.nodes, 1],
        ])
      : DEFAULTS.nodes,
  );
  return {
    voters: overrides.nodes ?? drawn,
    spares: statedOr(spares, scenario.cluster?.spares, () =>
      swarm ? intIn(spares, [0, DEFAULTS.swarm.spares]) : DEFAULTS.spares,
    ),
    clients: statedOr(clients, scenario.workload?.clients, () =>
      swarm
        ? clients.weighted([
            [1, 2],
            [2, 2],
            [3, 2],
            [4, 2],
            // Each client waits for its response, so only many clients produce a long tail of uncommitted
            // entries.
            [DEFAULTS.swarm.clients, 3],
          ])
        : DEFAULTS.clients,
    ),
  };
}
