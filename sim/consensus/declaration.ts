import { entriesAsWritten } from '../values/as-written.ts';

/** A member's state, as `world.state(name)` gives it. Annotate the parameter to have TypeScript check it. */
type MemberState = ReturnType<typeof JSON.parse>;

/** A term or an index: a whole number, a bigint, or a string of decimal digits. */
type Ordinal = number | bigint | string;

/**
 * Tells Lockstep how to read the state of a member of a consensus cluster; see `docs/test-your-raft.md`. The functions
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
   * The last applied entry, or a list of applied entries in order. Each has its `index`, and at least one other field,
   * such as the command or a checksum of the data. All members must have equal fields at the same index. Default:
   * entries are not checked.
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
}

/** Whether each field is required. */
const FIELDS: Readonly<Record<keyof Consensus, boolean>> = {
  role: true,
  term: true,
  applied: false,
  vote: false,
  log: false,
};

/** Validates a declaration, which may come from untyped JavaScript. Returns the first error, or null. */
export function validateConsensus(declared: unknown): string | null {
  if (typeof declared !== 'object' || declared === null || Array.isArray(declared))
    return 'consensus must be an object with functions: { role, term, applied }';
  const given = new Map(entriesAsWritten<unknown>({ ...declared }));
  const fields = entriesAsWritten(FIELDS);
  const unknown = [...given.keys()].find((name) => !Object.hasOwn(FIELDS, name));
  if (unknown !== undefined)
    return `consensus has no field '${unknown}'; available: ${fields.map(([name]) => name).join(', ')}`;
  for (const [name, isRequired] of fields)
    if (typeof given.get(name) !== 'function' && (isRequired || given.get(name) !== undefined))
      return `consensus.${name} must be a function of a member's state, such as (member) => member.${name}`;
  if (given.get('log') !== undefined && given.get('applied') === undefined)
    return 'consensus.log needs consensus.applied, which shows the entries that are committed';
  return null;
}
