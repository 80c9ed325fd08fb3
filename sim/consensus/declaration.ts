import { MILLISECOND, MINUTE } from '../primitives/clock/micros.ts';
import type { Micros } from '../primitives/clock/micros.ts';
import { entriesAsWritten } from '../primitives/values/as-written.ts';
import { MEMBERSHIP_CHANGES, OPERATION_KINDS } from './operations.ts';
import type { ConsensusOperations, OperationKind } from './operations.ts';
import { durationOf } from '../primitives/clock/duration.ts';
import type { Duration } from '../primitives/clock/duration.ts';

/** A member's state, as `world.state(name)` gives it. Annotate the parameter to have TypeScript check it. */
type MemberState = ReturnType<typeof JSON.parse>;

/** A term or an index: a whole number, a bigint, or a string of decimal digits. */
type Ordinal = number | bigint | string;

/** The names of some nodes. Go prints an empty list as null. */
type Names = readonly string[] | null | undefined;

/**
 * Tells Lockstep how to read the state of a member of a consensus cluster; see `docs/your-code/test-your-raft.md`. The functions
 * must be pure. Each returns undefined or null as long as the member has nothing to report.
 *
 * ```ts
 * const consensus: Consensus = {
 *   role: (member) => member.role,
 *   term: (member) => member.currentTerm,
 *   applied: (member) => ({ index: member.lastApplied, checksum: member.checksum }),
 * };
 * ```
 */
export interface Consensus {
  /**
   * `leader`, `follower`, `candidate`, `pre-candidate`, `learner` or `removed`. Spellings such as `LEADER`,
   * `StateLeader`, `Nonvoter` and `Shutdown` are understood.
   */
  role(this: void, state: MemberState): string | null | undefined;
  /** The current term, view or epoch. */
  term(this: void, state: MemberState): Ordinal | null | undefined;
  /**
   * The last applied `index` with a `checksum` over all entries or with the whole `data`, or a list of the applied entries
   * in order, each with its `index`. All members must have equal fields at the same index. The last entry alone makes the
   * result incomplete once its index skips one. Default: entries are not checked.
   */
  applied?(this: void, state: MemberState): object | null | undefined;
  /** The name of the node that the member has voted for in its current term. It adds the lemmas about votes. */
  vote?(this: void, state: MemberState): string | null | undefined;
  /**
   * The log from the last snapshot on, as consecutive entries. It adds the lemmas about logs, and needs an `applied` with
   * the same indexes.
   */
  log?(
    this: void,
    state: MemberState,
  ): readonly { readonly index: Ordinal; readonly term: Ordinal }[] | null | undefined;
  /**
   * The configuration by which the member acts, with the names of nodes. During joint consensus, `oldVoters` has the voters
   * before the change. A spare node has none. Default: all nodes are voters, unless their role is `learner` or `removed`.
   */
  configuration?(
    this: void,
    state: MemberState,
  ): { readonly voters: Names; readonly learners?: Names; readonly oldVoters?: Names } | null | undefined;
  /**
   * The time without a leader after which a member starts an election. It paces the operations, and shortens the limits
   * of waits. A number is in microseconds. Default: a wait fails after 3 minutes.
   */
  readonly electionTimeout?: Micros | Duration;
  /**
   * Returns the body of a request with which a leader commits a new entry. `serial` is unique within a run. Default: the
   * write of `linearizableStore`, or else the `requests` that all members have.
   */
  write?(this: void, serial: number): object;
  /** The operations with which seeds change the cluster. Default: none. */
  readonly operations?: ConsensusOperations;
}

/** A declaration whose election timeout has been parsed. */
export type ParsedConsensus = Consensus & { readonly electionTimeout?: Micros };

/** The fields that read a member's state. */
export type Reading = Exclude<keyof Consensus, (typeof OTHER_FIELDS)[number]>;

const OTHER_FIELDS = ['electionTimeout', 'write', 'operations'] as const;

/** Whether each reading is required. */
const READINGS: Readonly<Record<Reading, boolean>> = {
  role: true,
  term: true,
  applied: false,
  vote: false,
  log: false,
  configuration: false,
};

/** A shorter election timeout was most likely meant in milliseconds. */
const MIN_TIMEOUT = 10 * MILLISECOND;
const MAX_TIMEOUT = 10 * MINUTE;

/** Returns the operations that a declaration has. */
export function operationsOf({ operations = {} }: Consensus): readonly OperationKind[] {
  return OPERATION_KINDS.filter((kind) => operations[kind] !== undefined);
}

/** Validates a declaration, which may come from untyped JavaScript. Returns the first error, or null. */
export function validateConsensus(declared: unknown): string | null {
  if (typeof declared !== 'object' || declared === null || Array.isArray(declared))
    return 'consensus must be an object with functions: { role, term, applied }';
  const given = new Map(entriesAsWritten<unknown>({ ...declared }));
  const readings = entriesAsWritten(READINGS);
  const fields = [...readings.map(([name]) => name), ...OTHER_FIELDS];
  const unknown = [...given.keys()].find((name) => !fields.includes(name));
  if (unknown !== undefined) return `consensus has no field '${unknown}'; available: ${fields.join(', ')}`;
  for (const [name, isRequired] of readings)
    if (typeof given.get(name) !== 'function' && (isRequired || given.get(name) !== undefined))
      return `consensus.${name} must be a function of a member's state, such as (member) => member.${name}`;
  for (const name of ['log', 'write'])
    if (given.get(name) !== undefined && given.get('applied') === undefined)
      return `consensus.${name} needs consensus.applied, which shows the entries that are committed`;
  const { electionTimeout = MIN_TIMEOUT, write, operations = {}, configuration } = declared as Consensus;
  if ((durationOf(electionTimeout, MIN_TIMEOUT) ?? Infinity) > MAX_TIMEOUT)
    return "consensus.electionTimeout must be from 10 ms to 10 min, such as '300ms'; a number is in microseconds";
  if (write !== undefined && typeof write !== 'function')
    return "consensus.write must be a function that returns a request, such as (serial) => ({ call: 'append', with: [serial] })";
  return validateOperations(operations, configuration !== undefined);
}

function validateOperations(operations: unknown, hasConfiguration: boolean): string | null {
  const example = "(member) => ({ call: 'remove', with: [member] })";
  if (typeof operations !== 'object' || operations === null || Array.isArray(operations))
    return `consensus.operations must be an object with functions, such as { remove: ${example} }`;
  for (const [name, create] of entriesAsWritten<unknown>({ ...operations })) {
    if (!OPERATION_KINDS.some((kind) => kind === name))
      return `consensus.operations has no operation '${name}'; available: ${OPERATION_KINDS.join(', ')}`;
    if (create === undefined) continue;
    if (typeof create !== 'function')
      return `consensus.operations.${name} must be a function that returns a request, such as ${example}`;
    if (!hasConfiguration && MEMBERSHIP_CHANGES.some((kind) => kind === name))
      return `consensus.operations.${name} needs consensus.configuration, which shows who the voters are`;
  }
  return null;
}
