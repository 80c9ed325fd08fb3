import { faultVariants } from '../../../sim/format/faults/fault-schemas.ts';
import { keyedUnion } from '../../../sim/format/yaml/keyed-union.ts';
import { listOf } from '../../../sim/format/yaml/list-schema.ts';
import { MAX_RUN } from '../../../sim/format/scenario-defaults.ts';
import { durationRange, durations, single } from '../../../sim/format/yaml/quantity.ts';
import {
  CLOCKS,
  DISK_DOC,
  NETWORK_DOC,
  SEED,
  SUMMARY,
  propertyList,
} from '../../../sim/format/scenario/scenario-keys.ts';
import { SHRUNK_WITH } from '../../../sim/format/scenario/shrunk-with.ts';
import { OBJECTIVES } from '../../../sim/format/scenario/objectives.ts';
import { optional, record, required } from '../../../sim/format/yaml/record.ts';
import { oneOf, text } from '../../../sim/format/yaml/scalars.ts';
import { UNREADABLE } from '../../../sim/format/yaml/schema.ts';
import type { Schema } from '../../../sim/format/yaml/schema.ts';
import type { DocumentKind } from '../../../sim/format/yaml/yaml-source.ts';
import { formatYaml } from '../../../sim/format/yaml/format-yaml.ts';
import { actionKeyOf, SYSTEM_KINDS } from './scenario.ts';
import type { ScenarioAction, Scenario, SystemKind } from './scenario.ts';
import { balancerSchema } from './balancer-schema.ts';
import { FAULT_NAMES } from './node-schemas.ts';
import { operatorVariants } from './operator-schemas.ts';
import { ACCEPTANCE_STEPS } from './scenario-keywords.ts';
import { requestSchema } from './request-schemas.ts';
import {
  discoverySchema,
  clusterSchema,
  networkSchema,
  diskSchema,
  workloadSchema,
  chaosSchema,
} from './section-schemas.ts';
import { GROUPS, exerciseSchema } from './exercise.ts';

/** The description of a scenario file, for error messages. */
export const SCENARIO_DOCUMENT: DocumentKind = {
  noun: 'scenario',
  expected: 'a scenario: at least name and summary',
};

/** The schema of a scenario's `system` key. */
export const systemSchema: Schema<SystemKind> = oneOf(SYSTEM_KINDS);

/** Returns the schema of a value that is a list, or one word in its place. */
function wordOrList<const Word extends string, Item>(
  word: Word,
  list: Schema<readonly Item[]>,
): Schema<Word | readonly Item[]> {
  return {
    expected: `${word}, or ${list.expected}`,
    read(node, location) {
      if ('items' in node) return list.read(node, location);
      if (node.value === word) return word;
      location.report(node, { expected: this.expected });
      return UNREADABLE;
    },
    print: (value) => (typeof value === 'string' ? value : list.print(value)),
    jsonSchema: () => ({ anyOf: [{ const: word }, list.jsonSchema()] }),
  };
}

/** The schema of one item of a scenario's `faults`. */
export const actionSchema: Schema<ScenarioAction> = keyedUnion<ScenarioAction>({
  noun: 'fault',
  variants: [...faultVariants(FAULT_NAMES, ['any', 'versions']), ...operatorVariants],
  common: ['at', 'after', 'for', 'by'],
  keyOf: actionKeyOf,
});

/** The schema of a whole scenario file. */
export const scenarioSchema: Schema<Scenario> = record(SCENARIO_DOCUMENT.expected, [
  required(
    'name',
    text(
      'a name of small letters, digits and hyphens, such as status-convergence',
      '[a-z][a-z0-9]*(-[a-z0-9]+)*',
      60,
    ),
    'The name for `--scenario`: lowercase letters, digits and hyphens.',
  ),
  SUMMARY,
  optional(
    'requirements',
    listOf(text('the id of a requirement, such as S1.5', '[A-Z]\\d+(\\.\\d+)?', 10), 'ids of requirements', {
      distinct: true,
    }),
    'The ids of the requirements that it covers.',
  ),
  SEED,
  optional(
    'system',
    systemSchema,
    'What is simulated. `raft`: plain Raft members; `controllers`: controllers, with all their subsystems above Raft; `either`: one or the other, as the seed decides. Default raft.',
  ),
  optional(
    'upgradeFrom',
    text('a tag, a branch or a commit', '\\S+', 300),
    'The commit of Lockstep whose controllers the run starts with, as for `--upgrade-from`. Each seed draws their upgrades, unless `faults` states any.',
  ),
  optional('cluster', clusterSchema, 'The nodes and their settings.'),
  optional('network', networkSchema, NETWORK_DOC),
  optional('disk', diskSchema, DISK_DOC),
  CLOCKS,
  optional(
    'workload',
    workloadSchema,
    'The client workload. Each client runs one operation at a time. They also try spares that have not been started, and wait `attemptTimeout` for each: with many spares the first responses come late. Late in the recovery each client writes and reads again, twice.',
  ),
  optional(
    'balancer',
    balancerSchema,
    "A load balancer in front of the controllers, as HAProxy is with `option httpchk GET /health-checks/controller/raft` and `http-check expect status 200`. Clients are sent to the servers that are up.\n\nA number without a unit counts milliseconds, as in HAProxy: `inter: 2000` is 2 s. A server that does not respond is down after up to `fall` × (`inter` + the time that a check may take): 12 s with HAProxy's defaults. A paused member accepts no connections in the simulation, while the kernel of a real machine does.",
  ),
  optional(
    'discovery',
    discoverySchema,
    "Where controllers look for each other, with `system: controllers`: seeds in each node's settings, and services that they query. Services are outside the cluster, where no faults are injected: a node that is isolated still reaches them, unless `clients` is true.",
  ),
  optional(
    'duration',
    durationRange(1, MAX_RUN),
    "Duration of the faults and the workload; `--duration` overrides it. For a range, each seed draws a duration, favouring short ones, so that long runs do not take most of a campaign's time. Default 5m.",
  ),
  optional(
    'recovery',
    single(durations, [0, MAX_RUN]),
    'Then everything is healed and restarted, and liveness properties have this long to hold. Default: `60s`, or longer where the timeouts need it; `0s` with `acceptance`.',
  ),
  optional(
    'acceptance',
    wordOrList('drawn', listOf(oneOf(ACCEPTANCE_STEPS), 'steps', { distinct: true })),
    'The routine of an acceptance phase, for controllers. After `recovery`, the run waits until the cluster has recovered, and each step must then succeed in time. With `drawn`, each seed draws the steps and their order. Default: no such phase.',
  ),
  optional(
    'faults',
    listOf(actionSchema, 'faults'),
    'What happens at fixed times, or in a state: faults, and operator requests.',
  ),
  optional(
    'requests',
    listOf(requestSchema, 'requests'),
    "Clients' operations at fixed times, in addition to the workload.",
  ),
  optional('chaos', chaosSchema, 'The faults that are drawn from the seed. Without this key there are none.'),
  OBJECTIVES,
  optional(
    'properties',
    wordOrList('all', propertyList),
    'The ids of the properties that are checked. Those about speed, waste and progress must be named here or in `exercise`. Default all.',
  ),
  optional(
    'exercise',
    exerciseSchema,
    `The properties that a campaign must have checked; otherwise it ends with exit code 4. An item is an id, a group (${GROUPS.map((name) => `\`${name}\``).join(', ')}), or \`not\` and one of those.`,
  ),
  SHRUNK_WITH,
]);

/** Formats a scenario as a file from which {@link parseScenario} parses the same scenario. */
export function printScenario(scenario: Scenario): string {
  return formatYaml(scenarioSchema.print(scenario));
}
