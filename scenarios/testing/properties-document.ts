import { DEFAULTS } from '../input/file/defaults.ts';
import { clusterFamilies } from '../properties/index.ts';
import type { ClusterTypes } from '../nodes/raft-cluster/types.ts';
import type { PropertyInfo, PropertyTier, WorldProfile } from '../../sim/index.ts';
import { BUILT_IN, objectiveProperties, worldFidelity } from '../../sim/index.ts';
import { MEASURES } from '../properties/measures/descriptions.ts';
import { TIERS } from '../properties/declaration.ts';
import { ALL_PROPERTIES } from '../system/known-properties.ts';

/** The introduction of each family's section in the document. */
const ABOUT: Readonly<Record<string, string>> = {
  'in every run':
    'These properties belong to the simulator, so every system has them, and they cannot be deselected. The limit of _no-storm_ is 100,000 events, and 2,000 more for each node, clients included, unless the run states another. A timer of a state machine that keeps firing while no virtual time passes violates it after about 8,000 events, or proportionally later with a higher limit.',
  objectives:
    'These properties check the objectives that a scenario or a system states: see [Set objectives](../guides/objectives.md).',
  leadership:
    'At no instant do two nodes claim to lead. That rests on a lease that runs from the time its heartbeats were _sent_, that is shortened by the bound on clock drift, and that voters honour by granting nothing while it can be valid.\n\nSo _one-answer-200_, _lease-covered_, and likewise _lease-sound_ and _promoted-when-caught-up_, assume clocks that run: they are not checked while the rate of a clock is beyond `clockDriftBound` (`drift`), or a machine is suspended (`suspend`), nor for two heartbeat timeouts afterwards. A leader that wakes may respond to a load balancer with 200 for the rest of its lease, at the same time as its successor.',
  'raft-safety':
    'These properties check figure 3 of the Raft paper and its lemmas, over the whole history and not only at one instant. Some use ghost state, and so find a bug long before data is lost: they compare what a node believes with what only the checker can see. States are _released_ states: those after steps whose saves are durable, so that a vote or entry lost with its unsynced save in a crash never happened.',
  steps:
    'One table of rules about single steps. A step is a message, a timer, a request or a start, with the states before and after it and all that the member sends and sets. A rule finds a bug in the first step that goes wrong, also where harm would need a rare coincidence. A mutant breaks each rule.\n\nNine in ten steps repeat a routine, such as a heartbeat or the next write in order. Of each routine the first few steps are checked after every change of the conditions, or of the leader or the role of the member. All other steps are always checked.',
  'catching-up':
    'Only these two nodes have to work, not a majority: the leader has already committed the entries that the member lacks.',
  'client-operations':
    'These are the guarantees that clients may rely on. A timeout means that the outcome is unknown: the operation may have taken effect, or may still. Clocks excuse nothing here: with `reads: lease`, a stale read that a leader serves after its machine was suspended, or with a clock whose rate is beyond `clockDriftBound`, is a violation.',
  'one-cluster':
    'These properties check that nodes which know only where to look for each other end up in one cluster, in whatever order they start.',
  'status-convergence':
    'If a controller can reach a leader with a lease, a member is online for it if that member and the leader can communicate in both directions; otherwise, if the member and the controller can. The [limit](../cluster/exemptions.md) follows from the settings, the links and the disks.',
  recovery: 'These properties must hold after the chaos phase, when everything is healed and restarted.',
  serving:
    'Most bounds hold only for timeouts, links and disks that leave a cluster time to work, with at most 5 % loss, no bandwidth limit, and saves of at most 100 ms; under other conditions, times are measured but not checked. This property is checked for all settings that a scenario states: if no client is served with them, the run fails. Only timeouts that a swarm generates are excused where they are too short for the network and the disks. The share of served operations is checked once there are 40 of a kind.',
  coverage:
    'These are the situations that a campaign must reach. They cannot be violated, only missed. A campaign without a truncated log has shown nothing about truncation.',
  'world-fidelity':
    'This property checks the simulator itself against an independent model, because a verdict is only as reliable as the simulation behind it.',
};

/** The title and the introduction of each tier's section. */
const TIER_SECTIONS: Readonly<Record<PropertyTier, readonly [title: string, about: string]>> = {
  documented: [
    'Documented properties',
    "These are the four main promises. They see a controller only as an operator does, through its responses, its log and its disk, and take their exemptions from the simulator's own record of faults and delays.",
  ],
  guarantee: [
    'Guarantees',
    'These are the other promises to users. From here on, a property may read any state of any node.',
  ],
  lemma: [
    'Lemmas',
    'The correctness of the protocol rests on these. A bug violates them long before it breaks a promise.',
  ],
};

const HEAD = `<!-- Generated from the source; do not edit. To renew: npx vitest run dev/documents/properties --update -->

# The properties

A run checks all of them, those that its scenario lists, or those given with \`--properties\`. Those about [speed, waste and progress](../cluster/summary.md#speed) apply only if one of the two names them. \`npm run sim -- list properties\` shows the same list. A property's _tier_ says what a violation means, and its kind says when it is checked:

- **always**: holds after every event.
- **eventually**: comes true within a bound of its trigger.
- **sometimes**: must be seen at least once in a campaign.

Every property counts how often it was _exercised_, that is, how often its antecedent was true. One that never was has shown nothing: a report says _not exercised_, and a campaign whose scenario requires it (\`exercise\` in the scenario's file) then ends with exit code 4. Ids such as S0.7 name the [requirements](../../scenarios/requirements.md) that a property checks.
`;

/** Generates docs/reference/properties.md from the properties' own descriptions. */
export function propertiesDocument(): string {
  const profile: WorldProfile = {
    network: { latency: DEFAULTS.latency, loss: 0, duplicate: 0, order: 'any' },
    disk: { latency: DEFAULTS.diskLatency },
    clocks: { driftPpm: 0 },
  };
  const families = [
    { name: 'in every run', properties: BUILT_IN },
    ...clusterFamilies({ options: DEFAULTS.raft, profile, controller: DEFAULTS.controller }),
    worldFidelity<ClusterTypes>(profile),
  ];
  const tierOf = new Map(ALL_PROPERTIES.map(({ id, tier }) => [id, tier]));
  const sectionsIn = (tier: PropertyTier | undefined): string[] =>
    families.flatMap(({ name, properties }) => {
      const own = properties.filter(({ id }) => tierOf.get(id) === tier);
      // A family is introduced once, in the tier of its first property.
      return own.length === 0 ? [] : [section(name, own, own[0] === properties[0])];
    });
  const sections = [
    ...TIERS.flatMap((tier) => [`## ${TIER_SECTIONS[tier].join('\n\n')}\n`, ...sectionsIn(tier)]),
    '## Situations and objectives\n',
    ...sectionsIn(undefined),
    section('objectives', objectiveProperties(), true),
  ];
  const measures = Object.entries(MEASURES).map(([name, description]) => `- \`${name}\`: ${description}.\n`);
  sections.push(
    `## Measures\n\nAn [objective](../cluster/settings.md#set-an-objective-on-a-measure) can limit each of these.\n\n${measures.join('')}`,
  );
  return `${[HEAD, ...sections].join('\n')}`;
}

function section(name: string, properties: readonly PropertyInfo[], isIntroduced: boolean): string {
  const about = isIntroduced ? ABOUT[name] : undefined;
  const lines = properties.map(({ id, kind, requirements, sentence }) => {
    return `- **${id}** (${[kind, ...requirements].join(', ')}): ${sentence.replaceAll('*', '\\*')}`;
  });
  return [`### ${name}`, '', ...(about === undefined ? [] : [about, '']), ...lines, ''].join('\n');
}
