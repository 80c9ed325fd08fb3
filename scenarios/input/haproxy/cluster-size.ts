import { formatCount } from '../../../sim/format/text/number-format.ts';
import type { FileDiagnostic } from '../../../sim/index.ts';
import { exactRange } from '../configuration/defaults.ts';
import { DEFAULTS } from '../file/defaults.ts';
import type { Scenario } from '../file/scenario.ts';
import { MAX_NODES } from '../file/section-schemas.ts';
import type { HaproxyBackend } from './read-haproxy.ts';

/** Gives a scenario one controller for each server, unless it states one size. */
export function withSizeOf({ controllers }: HaproxyBackend, scenario: Scenario): Scenario {
  const { cluster } = scenario;
  const isStated = cluster?.nodes !== undefined && cluster.nodes[0] === cluster.nodes[1];
  if (isStated || controllers === null || controllers > MAX_NODES) return scenario;
  return { ...scenario, cluster: { ...cluster, nodes: exactRange(controllers) } };
}

/**
 * Compares a backend's servers with the controllers of the runs. `nodes` is the size that overrides the scenario's, and
 * `isResized` tells whether {@link withSizeOf} has changed the scenario.
 */
export function sizeFindings(
  { controllers, position }: HaproxyBackend,
  { cluster, chaos }: Scenario,
  nodes: number | null,
  isResized: boolean,
): readonly FileDiagnostic[] {
  if (controllers === null) return [];
  const findings: FileDiagnostic[] = [];
  const sizes = nodes === null ? cluster?.nodes : [nodes];
  const other = sizes === undefined ? DEFAULTS.nodes : sizes.find((size) => size !== controllers);
  if (other !== undefined) {
    const effect =
      other > controllers ? '; in reality, nobody is served while a controller without a server leads' : '';
    const message = `the backend has ${formatCount(controllers, 'server')}, but the runs have ${formatCount(other, 'controller')} and simulate a server for each${effect}`;
    findings.push({ ...position, message, incomplete: true });
  } else if (isResized)
    findings.push({
      ...position,
      message: `the runs start with ${formatCount(controllers, 'controller')}, one for each server`,
    });
  if (cluster?.spares === undefined ? chaos?.swarm === true : cluster.spares[1] > 0)
    findings.push({
      ...position,
      message: 'each node that can join during a run gets a further server, which the file does not have',
    });
  return findings;
}
