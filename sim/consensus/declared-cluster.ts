import type { SystemInput } from '../runs/input/system-input.ts';
import type { PropertyWithWorkload } from '../runs/input/workload.ts';
import { isInvariant } from '../checks/invariants/always.ts';
import type { NodeRef } from '../primitives/plan/fault-plan.ts';
import { CONFLICT_CLUE, HISTORY_CLUE } from '../primitives/process/clue.ts';
import type { ProcessTypes } from '../primitives/process/process.ts';
import type { PropertyFamily } from '../checks/property/property.ts';
import type { ReportFormatters } from '../checks/property/report-formatters.ts';
import type { Violation } from '../checks/property/violation.ts';
import type { WorldView } from '../checks/property/world-view.ts';
import { isSettling } from '../world/spec/settling-process.ts';
import type { NodeSpec, System } from '../world/spec/system.ts';
import { ClusterAcceptance } from './acceptance/cluster-acceptance.ts';
import { withoutFaultSteps } from './acceptance/steps.ts';
import type { ParsedConsensus } from './declaration.ts';
import { formatConfiguration } from './members/configuration.ts';
import { DeclaredResponses } from './members/declared-responses.ts';
import { MemberReader } from './members/member-reader.ts';
import { traitsOf } from './members/member-traits.ts';
import type { MemberTraits } from './members/member-traits.ts';
import { ObservedCluster } from './members/observed-cluster.ts';
import { standingOf } from './members/standing.ts';
import { isPlannedOperation, operationsAmong } from './operations.ts';
import { limitsService } from './plans/aimed-requests.ts';
import { aimedInput } from './plans/cluster-inputs.ts';
import type { Latitude } from './plans/cluster-inputs.ts';
import { argumentsOf, operationRequest } from './plans/declared-requests.ts';
import { statesOf } from './plans/states.ts';
import { LEADER, SYMBOLS, receiverOf, resolveSymbol } from './plans/symbols.ts';
import { writeSourceOf } from './plans/write-source.ts';
import type { Senders, WriteSource } from './plans/write-source.ts';
import { LeaderChanges } from './properties/leader-changes.ts';
import { learnerLemma } from './properties/learner-lemma.ts';
import { liveness } from './properties/liveness.ts';
import { logLemmas } from './properties/log-lemmas.ts';
import { equalEntries, singleLeader } from './properties/safety.ts';
import { voteLemmas } from './properties/vote-lemmas.ts';
import { ClusterFacts } from './story/cluster-facts.ts';
import { roleChangeOf, roleNarrator } from './story/role-story.ts';

/** The parts of a system beside its declaration. `properties` are its own. */
interface Surroundings extends Senders {
  readonly nodes: readonly NodeSpec<ProcessTypes>[];
  readonly isServed: ((response: unknown) => boolean) | undefined;
}

/** All that follows from a system's option `consensus` and its nodes. */
export class DeclaredCluster {
  /** The symbols that plans can use in place of a member's name. */
  readonly symbols: readonly NodeRef[] = SYMBOLS;
  /** The states for which plans can wait. */
  readonly states: NonNullable<System<ProcessTypes>['states']>;
  private readonly families: readonly PropertyFamily<ProcessTypes>[];
  private readonly reader: MemberReader;
  private readonly traits: MemberTraits;
  private readonly names: readonly string[];
  private readonly members: readonly string[];
  private readonly surroundings: Surroundings;
  private readonly writes: WriteSource | null;
  /** The observer of each run. */
  private readonly observed = new WeakMap<WorldView<ProcessTypes>, ObservedCluster>();

  /** @throws {TypeError} if no node can be a member */
  constructor(declared: ParsedConsensus, surroundings: Surroundings) {
    const { nodes } = surroundings;
    this.names = nodes.map(({ name }) => name);
    const members = nodes.flatMap((node, index) => (isMember(node) ? [index] : []));
    if (members.length === 0)
      throw new TypeError(
        "defineSystem: consensus has no member to read: give each member's program the option 'state'",
      );
    const reader = new MemberReader(declared, this.names, members);
    const [program] = nodes.map(({ process }) => process).filter((process) => isSettling(process));
    const evidence = {
      isRoutine: (message: unknown): boolean => program?.words?.isRoutine?.(message) === true,
      showsUnsaved: nodes.some((node) => isMember(node) && isSettling(node.process)),
    };
    this.reader = reader;
    this.traits = traitsOf(nodes.filter(isMember), surroundings.isServed);
    this.surroundings = surroundings;
    this.members = nodes.filter(isMember).map(({ name }) => name);
    this.writes = writeSourceOf(declared, this.members, surroundings);
    const { clusterOf } = this;
    this.states = statesOf(reader, clusterOf);
    this.families = [
      singleLeader(reader),
      ...(declared.applied === undefined ? [] : [equalEntries(reader, nodes)]),
      liveness(declared, clusterOf),
      ...(declared.vote === undefined ? [] : [voteLemmas(reader, evidence)]),
      ...(declared.log === undefined ? [] : [logLemmas(clusterOf)]),
      ...(declared.configuration === undefined ? [] : [learnerLemma(clusterOf)]),
    ];
  }

  /** Formats members by their role, which colours the timeline and leads the story, and by their progress. */
  get formatters(): ReportFormatters {
    return {
      story: roleNarrator,
      facts: (view) => new ClusterFacts(this.clusterOf(view), (violation) => this.isConflict(violation)),
      state: (state) => {
        const member = this.reader.ofAnyState(state);
        if (member === null) return undefined;
        const { role, term, vote, applied, log } = member;
        const { declared } = this.reader;
        const last = log.at(-1);
        return {
          role,
          term: String(term),
          ...(declared.vote !== undefined && { vote: this.names[vote ?? -1] ?? 'none' }),
          ...(declared.log !== undefined && {
            log: last === undefined ? 'empty' : `${last.index} of term ${last.term}`,
          }),
          ...(declared.applied !== undefined && { applied: String(applied.at(-1)?.index ?? 'none') }),
          ...(declared.configuration !== undefined && {
            configuration: formatConfiguration(member.configuration, (node) => this.names[node] ?? ''),
          }),
        };
      },
    };
  }

  /**
   * Returns the cluster's properties, followed by the system's own.
   *
   * @throws {TypeError} if one of those has the id of one of the cluster's
   */
  withProperties(own: readonly PropertyFamily<ProcessTypes>[]): readonly PropertyFamily<ProcessTypes>[] {
    const ids = this.families.flatMap(({ properties }) => properties.map(({ id }) => id));
    const repeated = own.flatMap(({ properties }) => properties).find(({ id }) => ids.includes(id));
    if (repeated !== undefined)
      throw new TypeError(
        `defineSystem: consensus already checks '${repeated.id}': remove or reword that property`,
      );
    return [...this.families, ...own];
  }

  /** Returns the system of one run, with the cluster's symbols, states, operations and acceptance phase. */
  extend(system: System<ProcessTypes>, input: SystemInput): System<ProcessTypes> {
    const { reader, names, clusterOf, writes } = this;
    // No client would show how the service recovers from a fault of the acceptance phase.
    const hasObjectives = limitsService(input.objectives);
    const { acceptanceSteps = [] } = hasObjectives ? withoutFaultSteps(input) : input;
    const needsQuiet = hasObjectives || this.surroundings.properties.some(mayCheckRecovery);
    return {
      ...system,
      symbols: this.symbols,
      roles: [LEADER],
      states: this.states,
      roleChange: (node, before, after) =>
        reader.members.includes(node)
          ? roleChangeOf(reader.ofAnyState(before), reader.ofAnyState(after))
          : undefined,
      standingOf: (node, view) => standingOf(clusterOf(view), node),
      resolve: (symbol, view) => resolveSymbol(clusterOf(view), symbol),
      translate(ref, body, view) {
        const cluster = clusterOf(view);
        const request = system.translate(names[receiverOf(cluster, ref) ?? -1] ?? ref, body, view);
        if (request === null || !isPlannedOperation(body)) return request;
        const nodes = argumentsOf(cluster, body, request.node);
        return nodes && { ...request, body: operationRequest(cluster, body['@operation'], nodes) };
      },
      // Even a phase without steps keeps the observer running, whichever properties are selected.
      acceptance: (controls) =>
        new ClusterAcceptance(
          {
            controls,
            cluster: clusterOf(controls.view),
            writes,
            planned: operationsAmong(input.plan.requests),
          },
          acceptanceSteps,
          needsQuiet,
        ),
      pending: (view) => clusterOf(view).awaited,
    };
  }

  /** Returns the monitors of one run's responses to the declared writes and operations, and of its changes of leader. */
  auditors(view: WorldView<ProcessTypes>): readonly (DeclaredResponses | LeaderChanges)[] {
    return [new DeclaredResponses(this.clusterOf(view)), new LeaderChanges(this.clusterOf(view))];
  }

  /** See {@link aimedInput}. */
  aim(input: SystemInput, latitude: Latitude): SystemInput {
    const { reader, members, writes, surroundings } = this;
    return aimedInput(
      input,
      { declared: reader.declared, members, writes, requests: surroundings.requests },
      latitude,
    );
  }

  /** Whether a violation is one of safety, of the cluster or of its clients, and has no history yet. */
  private isConflict({ property, clues = [] }: Violation): boolean {
    const labels = clues.map(({ label }) => label);
    const isSafety = [...this.families, ...this.surroundings.properties]
      .flatMap(({ properties }) => properties)
      .some(({ id, kind }) => id === property && kind === 'always');
    return (isSafety || labels.includes(CONFLICT_CLUE)) && !labels.includes(HISTORY_CLUE);
  }

  private readonly clusterOf = (view: WorldView<ProcessTypes>): ObservedCluster => {
    const cluster = this.observed.get(view) ?? new ObservedCluster(view, this.reader, this.traits);
    this.observed.set(view, cluster);
    return cluster;
  };
}

/** Whether a property may assume an undisturbed recovery. Invariants and workloads without final requests do not. */
function mayCheckRecovery(family: PropertyWithWorkload): boolean {
  if (family.recovery !== undefined || family.properties.some(({ kind }) => kind === 'eventually'))
    return true;
  return family.workload === undefined && !isInvariant(family);
}

/** Databases, mocks, HTTP clients and programs without a state have the group `member` by default, too. */
function isMember({ group, process }: NodeSpec<ProcessTypes>): boolean {
  return group === 'member' && (!isSettling(process) || process.hasUserState === true);
}
