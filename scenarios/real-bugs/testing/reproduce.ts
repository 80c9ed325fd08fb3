import { expect } from 'vitest';
import { isOnline, listMembers } from '../../../core/controller/index.ts';
import type { ControllerNote, ControllerState } from '../../../core/controller/index.ts';
import { SECOND, createWorld } from '../../../sim/index.ts';
import type { RunResult, World } from '../../../sim/index.ts';
import { VOCABULARY } from '../../system/known-properties.ts';
import { generateRun } from '../../runs/generate/generate-run.ts';
import { parseScenario } from '../../input/file/parse-scenario.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import { describeProblem } from '../../../sim/format/yaml/problem.ts';
import { prepare } from '../../system/prepare.ts';
import { memberName } from '../../nodes/raft-cluster/system.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';

/** The only properties to check when a known bug is injected (see {@link isDetectedBy}). */
declare const __LOCKSTEP_CHECKED__: readonly string[] | undefined;

/**
 * A test's reproduction of a real bug. It states only the differences from a run of five controllers with the
 * default settings and network delays. The strings are YAML.
 */
export interface Reproduction {
  readonly nodes?: number;
  readonly spares?: number;
  readonly raft?: string;
  /** The controllers' `discovery` settings, such as `{ bootstrapExpect: 3 }`. */
  readonly discovery?: string;
  /** The range in which each node is first powered on. Default: at the start. */
  readonly starts?: string;
  readonly network?: string;
  readonly workload?: string;
  /** Further keys of the scenario file, one per line. */
  readonly more?: string;
  readonly duration?: string;
  /** The properties to check, if not all apply. Raft's properties assume a single cluster. */
  readonly properties?: readonly string[];
  /** The fixed plan, with one item per fault or action. */
  readonly faults: readonly string[];
}

/**
 * Starts the run of a reproduction. The plan is fixed, and the seed decides only message delays and election
 * timeouts.
 */
export function reproduce(reproduction: Reproduction, seed: number): ReproductionRun {
  return new ReproductionRun(scenarioOf(reproduction), seed);
}

function scenarioOf({ nodes = 5, spares = 0, raft = '{}', faults, ...rest }: Reproduction): Scenario {
  const {
    network = '{ latency: 50ms..200ms }',
    workload = '{ clients: 2, rate: 1/s }',
    duration = '90s',
    discovery = '{}',
    starts,
  } = rest;
  const text = `
name: provocation
summary: what one real bug needs
requirements: [S1.6]
system: controllers
cluster:
  { nodes: ${nodes}, spares: ${spares}, ${starts === undefined ? '' : `starts: ${starts}, `}config: { raft: ${raft}, discovery: ${discovery} } }
network: ${network}
workload: ${workload}
duration: ${duration}
properties: ${rest.properties === undefined ? 'all' : `[${rest.properties.join(', ')}]`}
${rest.more ?? ''}
${faults.length === 0 ? '' : 'faults:'}
${faults.map((fault) => `  - ${fault}`).join('\n')}
`;
  const parsed = parseScenario('provocation.yaml', text, VOCABULARY);
  if (parsed.ok) return parsed.scenario;
  throw new Error(parsed.problems.map(describeProblem).join('\n'));
}

/** The run of a reproduction, which a test advances and inspects step by step. */
class ReproductionRun {
  /** The controllers' notes so far, with their times. */
  readonly notes: { readonly at: number; readonly node: string; readonly note: ControllerNote }[] = [];
  private readonly world: World<ClusterTypes>;

  constructor(scenario: Scenario, seed: number) {
    const only = typeof __LOCKSTEP_CHECKED__ === 'undefined' ? undefined : __LOCKSTEP_CHECKED__;
    const spec = prepare(generateRun(scenario, seed), only);
    this.world = createWorld({
      ...spec,
      watch: (view) => ({
        onNote: (node, note) => {
          this.notes.push({ at: view.now, node: view.name(node), note });
        },
      }),
    });
  }

  /** Runs until the given number of seconds has passed. */
  until(seconds: number): this {
    while (this.world.view.now < seconds * SECOND && this.world.step());
    return this;
  }

  /** Runs to the end, and asserts that nothing is violated and that the given properties were exercised. */
  end(...exercised: readonly string[]): RunResult {
    while (this.world.step());
    const result = this.world.result();
    expect(result.violation).toBeNull();
    for (const id of exercised) {
      const found = result.properties.find((property) => property.id === id);
      expect(found?.status, id).toBe('held');
    }
    return result;
  }

  /** The names of the members that are up. */
  get up(): string[] {
    return this.members().flatMap(({ name, state }) => (state === undefined ? [] : [name]));
  }

  /** The names of the members that are down. */
  get down(): string[] {
    return this.members().flatMap(({ name, state }) => (state === undefined ? [name] : []));
  }

  /** The name of the running leader of the highest term, or an empty string. */
  get leader(): string {
    let leader = '';
    let term = -1;
    for (const { name, state } of this.members()) {
      if (state?.raft.role.kind !== 'leader' || state.raft.durable.term < term) continue;
      leader = name;
      term = state.raft.durable.term;
    }
    return leader;
  }

  /** Returns the id of a controller's cluster, or 0 if it is blank or down. */
  clusterOf(name: string): number {
    return this.members().find((member) => member.name === name)?.state?.cluster ?? 0;
  }

  /**
   * Returns, for each running controller, the online status that it lists for the given controller and the
   * replicated record that it holds of it.
   */
  listed(about: string): { readonly online: readonly boolean[]; readonly records: readonly boolean[] } {
    const node = this.nodeOf(about);
    const states = this.members().flatMap(({ state }) => (state === undefined ? [] : [state]));
    return {
      online: states.map((state) => isOnline(state.status, state.raft.fixed.self, node)),
      records: states.map((state) => state.raft.replica.machine.status[node]?.online === true),
    };
  }

  /**
   * Returns a controller's suffrage in the configuration of the controller `at`, or undefined if it is not a
   * member.
   */
  suffrageOf(name: string, at: string): string | undefined {
    const node = this.nodeOf(name);
    return this.stateOf(at)?.raft.configuration.members.find(({ id }) => id === node)?.suffrage;
  }

  /** Returns the names in a controller's configuration. */
  configurationOf(name: string): string[] {
    const state = this.stateOf(name);
    return state === undefined ? [] : state.raft.configuration.members.map(({ id }) => memberName(id));
  }

  /** Returns the logged outcomes of a controller's joins so far, in order. */
  joinsOf(name: string): string[] {
    const target = this.nodeOf(name);
    return this.notes.flatMap(({ note }) =>
      note.kind === 'join-ended' && note.node === target ? [note.outcome] : [],
    );
  }

  /** Returns the names in a controller's list of members. */
  membersOf(name: string): string[] {
    const state = this.stateOf(name);
    return state === undefined ? [] : listMembers(state).map(({ id }) => memberName(id));
  }

  stateOf(name: string): ControllerState | undefined {
    return asController(this.world.view.state(this.nodeOf(name)));
  }

  private members(): { readonly name: string; readonly state: ControllerState | undefined }[] {
    const { view } = this.world;
    const found: { readonly name: string; readonly state: ControllerState | undefined }[] = [];
    for (let node = 0; node < view.nodeCount; node += 1) {
      if (view.isMember(node)) found.push({ name: view.name(node), state: asController(view.state(node)) });
    }
    return found;
  }

  private nodeOf(name: string): number {
    const { view } = this.world;
    for (let node = 0; node < view.nodeCount; node += 1) if (view.name(node) === name) return node;
    throw new Error(`there is no node ${name}`);
  }
}
