import type { FaultOption } from '../input/drawn-faults.ts';
import type { SystemInput } from '../input/system-input.ts';
import type { NodeRef } from '../plan/fault-plan.ts';
import type { ProcessTypes } from '../process/process.ts';
import type { PropertyFamily } from '../property/property.ts';
import type { ReportFormatters } from '../property/report-formatters.ts';
import { isSettling } from '../world/spec/settling-process.ts';
import type { NodeSpec, System } from '../world/spec/system.ts';
import { withAimedFaults } from './plans/aimed-faults.ts';
import type { Consensus } from './declaration.ts';
import { followingLeader } from './plans/aimed-requests.ts';
import type { Receivers } from './plans/aimed-requests.ts';
import { liveness } from './properties/liveness.ts';
import { logLemmas } from './properties/log-lemmas.ts';
import { MemberReader } from './members/member-reader.ts';
import { roleChangeOf, roleNarrator } from './story/role-story.ts';
import { equalEntries, singleLeader } from './properties/safety.ts';
import { statesOf } from './plans/states.ts';
import { LEADER, SYMBOLS, receiverOf, resolveSymbol } from './plans/symbols.ts';
import { voteLemmas } from './properties/vote-lemmas.ts';

/** The number of disk operations that may take as long as one message. A library needs several to save an entry. */
const OPERATIONS_PER_MESSAGE = 4;

/** All that follows from a system's option `consensus` and its nodes. */
export class DeclaredCluster {
  /** The symbols that plans can use in place of a member's name. */
  readonly symbols: readonly NodeRef[] = SYMBOLS;
  private readonly families: readonly PropertyFamily<ProcessTypes>[];
  private readonly reader: MemberReader;
  private readonly names: readonly string[];

  /** @throws {TypeError} if no node can be a member */
  constructor(declared: Consensus, nodes: readonly NodeSpec<ProcessTypes>[]) {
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
    this.families = [
      singleLeader(reader),
      ...(declared.applied === undefined ? [] : [equalEntries(reader)]),
      liveness(reader),
      ...(declared.vote === undefined ? [] : [voteLemmas(reader, evidence)]),
      ...(declared.log === undefined ? [] : [logLemmas(reader)]),
    ];
  }

  /** Formats members by their role, which colours the timeline and leads the story, and by their progress. */
  get formatters(): ReportFormatters {
    return {
      story: roleNarrator,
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

  /** Returns the system with the cluster's symbols, and with the states that its plans can wait for. */
  extend(system: System<ProcessTypes>): System<ProcessTypes> {
    const { reader, names } = this;
    return {
      ...system,
      symbols: this.symbols,
      roles: [LEADER],
      states: statesOf(reader),
      roleChange: (node, before, after) =>
        reader.members.includes(node)
          ? roleChangeOf(reader.ofAnyState(before), reader.ofAnyState(after))
          : undefined,
      resolve: (symbol, view) => resolveSymbol(reader, symbol, view),
      translate: (node, body, view) =>
        system.translate(names[receiverOf(reader, node, view) ?? -1] ?? node, body, view),
    };
  }

  /** Aims a generated input at the leader and at elections. Its faults stay as they are if `kinds` is empty. */
  aim(input: SystemInput, requests: Receivers['requests'], kinds: readonly FaultOption[]): SystemInput {
    const { reader, names } = this;
    const members = names.filter((_, node) => reader.members.includes(node));
    const [first = [], ...others] = members.map((name) => requests[name] ?? []);
    const bodies = first.filter((body) =>
      others.every((listed) => listed.some((each) => JSON.stringify(each) === JSON.stringify(body))),
    );
    const showsCommits = reader.declared.applied !== undefined;
    return withAimedFaults(followingLeader(withFittingDisks(input), { members, requests }), {
      kinds,
      members,
      bodies,
      showsCommits,
    });
  }
}

/**
 * Raft needs both messages and saves to be far quicker than its election timeout. A system states only the network's latency, so
 * that also limits the disks. Slower ones come as faults.
 */
function withFittingDisks(input: SystemInput): SystemInput {
  const { network, disk } = input.profile;
  const limit = Math.floor(network.latency[1] / OPERATIONS_PER_MESSAGE);
  const latency = [Math.min(disk.latency[0], limit), Math.min(disk.latency[1], limit)] as const;
  return { ...input, profile: { ...input.profile, disk: { ...disk, latency } } };
}

/** Databases, mocks, HTTP clients and programs without a state have the group `member` by default, too. */
function isMember({ group, process }: NodeSpec<ProcessTypes>): boolean {
  return group === 'member' && (!isSettling(process) || process.hasUserState === true);
}
