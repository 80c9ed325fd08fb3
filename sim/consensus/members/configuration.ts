import type { NodeIndex } from '../../primitives/process/process.ts';

/** The members of a cluster, as one of them sees it. Each list is in ascending order. */
export interface Configuration {
  /** It is never empty. */
  readonly voters: readonly NodeIndex[];
  /** The voters before the change during joint consensus, and otherwise empty. */
  readonly oldVoters: readonly NodeIndex[];
  readonly learners: readonly NodeIndex[];
  /** A text that is equal for equal configurations. */
  readonly key: string;
}

/** Creates a configuration from lists in ascending order. */
export function configurationOf(
  voters: readonly NodeIndex[],
  oldVoters: readonly NodeIndex[],
  learners: readonly NodeIndex[],
): Configuration {
  return { voters, oldVoters, learners, key: [voters, oldVoters, learners].join('/') };
}

/** Whether the nodes include most voters, and during joint consensus also most of the old ones. */
export function hasQuorum({ voters, oldVoters }: Configuration, nodes: readonly NodeIndex[]): boolean {
  const hasMostOf = (all: readonly NodeIndex[]): boolean =>
    2 * all.filter((node) => nodes.includes(node)).length > all.length;
  return hasMostOf(voters) && (oldVoters.length === 0 || hasMostOf(oldVoters));
}

/** Whether a node is among the new or the old voters. */
export function hasVoter({ voters, oldVoters }: Configuration, node: NodeIndex): boolean {
  return voters.includes(node) || oldVoters.includes(node);
}

/** Whether a node is a voter or a learner. */
export function hasMember(configuration: Configuration, node: NodeIndex): boolean {
  return hasVoter(configuration, node) || configuration.learners.includes(node);
}

/** Formats a configuration: `voters a, b; learner c`. */
export function formatConfiguration(
  configuration: Configuration | null,
  nameOf: (node: NodeIndex) => string,
): string {
  if (configuration === null) return 'no configuration';
  const list = (noun: string, nodes: readonly NodeIndex[]): readonly string[] =>
    nodes.length === 0 ? [] : [`${noun}${nodes.length > 1 ? 's' : ''} ${nodes.map(nameOf).join(', ')}`];
  const { voters, oldVoters, learners } = configuration;
  return [...list('voter', voters), ...list('old voter', oldVoters), ...list('learner', learners)].join('; ');
}
