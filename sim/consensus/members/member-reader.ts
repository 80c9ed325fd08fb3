import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import type { WorldView } from '../../checks/property/world-view.ts';
import { isMap } from '../../primitives/values/any-realm.ts';
import { toPortable } from '../../primitives/values/portable-json.ts';
import { thrownText } from '../../primitives/values/thrown-text.ts';
import { SpecError } from '../../world/spec/spec-check.ts';
import type { ParsedConsensus, Reading } from '../declaration.ts';
import { configurationOf } from './configuration.ts';
import type { Configuration } from './configuration.ts';

type Role = 'leader' | 'follower' | 'candidate' | 'pre-candidate' | 'learner' | 'removed';

/** The roles by their names in lower case, without punctuation and without etcd's prefix `State`. */
const ROLES = new Map<string, Role>([
  ['leader', 'leader'],
  ['follower', 'follower'],
  ['candidate', 'candidate'],
  ['precandidate', 'pre-candidate'],
  ['learner', 'learner'],
  ['nonvoter', 'learner'],
  ['removed', 'removed'],
  ['shutdown', 'removed'],
]);

/** An applied entry. `fields` is the object that the declaration has returned for it. */
export interface AppliedEntry {
  readonly index: bigint;
  readonly fields: object;
  /** Set if the reading says nothing about the entries before this one: it is neither a list nor a summary of them. */
  readonly omitsEarlier?: true;
}

/** An entry of a log, without its command. */
export interface LogEntry {
  readonly index: bigint;
  readonly term: bigint;
}

/** What the declaration says about one state of a member. */
export interface Member {
  readonly role: Role;
  readonly term: bigint;
  /** In ascending order of indexes. */
  readonly applied: readonly AppliedEntry[];
  readonly vote: NodeIndex | null;
  /** With consecutive indexes. */
  readonly log: readonly LogEntry[];
  /** Null if it reports none, or one without voters. */
  readonly configuration: Configuration | null;
}

const CONFIGURATION_KEYS = ['voters', 'oldVoters', 'learners'];

/** The most characters of a value that a message shows. */
const SHOWN_LENGTH = 100;

/** Applies a declaration to states, and validates what it returns. */
export class MemberReader {
  readonly declared: ParsedConsensus;
  /** The indexes of the cluster's members. */
  readonly members: readonly NodeIndex[];
  private readonly names: readonly string[];
  /** States are immutable, so each is read once. */
  private readonly known = new WeakMap<object, Member | null>();

  /** `names` has all nodes of the system, in order. */
  constructor(declared: ParsedConsensus, names: readonly string[], members: readonly NodeIndex[]) {
    this.declared = declared;
    this.names = names;
    this.members = members;
  }

  /**
   * Reads a member. Returns null if it is down, or reports no role or no term.
   *
   * @throws {SpecError} that names the field of the declaration that throws, or returns an invalid value
   */
  of(view: WorldView<ProcessTypes>, node: NodeIndex): Member | null {
    return this.read(view.state(node), view.name(node));
  }

  /** Reads the state of any node. The declaration need not fit a client's, so an error gives null. */
  ofAnyState(state: unknown): Member | null {
    try {
      return this.read(state, '');
    } catch {
      return null;
    }
  }

  /** Returns the error for a member that has never been readable. */
  silenceError(view: WorldView<ProcessTypes>, node: NodeIndex): SpecError {
    const state = view.state(node);
    const hasRole = !isEmpty(state) && !isUnset(this.declared.role(state));
    const found = `returns nothing for ${view.name(node)} in the whole run, whose last state is ${shown(state)}`;
    return new SpecError(
      `consensus.${hasRole ? 'term' : 'role'}`,
      `${found}. A member must report it from its start, and another node needs the group 'client' or 'service'`,
    );
  }

  private read(state: unknown, name: string): Member | null {
    if (typeof state !== 'object' || state === null)
      return state === undefined ? null : this.parse(state, name);
    let member = this.known.get(state);
    if (member === undefined) {
      member = isEmpty(state) || hasExited(state) ? null : this.parse(state, name);
      this.known.set(state, member);
    }
    return member;
  }

  private parse(state: unknown, name: string): Member | null {
    /** `convert` returns undefined for an invalid value. */
    const field = <V>(
      key: Reading,
      expected: string,
      convert: (value: unknown) => V | undefined,
    ): V | null => {
      let value: unknown;
      try {
        value = this.declared[key]?.(state);
      } catch (error) {
        throw new SpecError(
          `consensus.${key}`,
          `throws ${thrownText(error)}, for the state ${shown(state)} of ${name}`,
        );
      }
      const converted = isUnset(value) ? null : convert(value);
      if (converted !== undefined) return converted;
      throw new SpecError(
        `consensus.${key}`,
        `returns ${shown(value)} for ${name}, and must return ${expected}`,
      );
    };
    const role = field(
      'role',
      "'leader', 'follower', 'candidate', 'pre-candidate', 'learner' or 'removed'",
      roleOf,
    );
    const term = role === null ? null : field('term', 'a whole number from 0', ordinalOf);
    if (role === null || term === null) return null;
    return {
      role,
      term,
      applied:
        field('applied', 'an entry such as { index, checksum }, or a list of them in order', appliedOf) ?? [],
      vote: field('vote', "a member's name, or null", (vote) =>
        this.members.find((node) => this.names[node] === vote),
      ),
      log: field('log', 'a list of { index, term } with consecutive indexes', logOf) ?? [],
      configuration: field(
        'configuration',
        "{ voters, learners?, oldVoters? } with lists of the members' names",
        (value) => this.configurationIn(value),
      ),
    };
  }

  private configurationIn(value: unknown): Configuration | null | undefined {
    if (typeof value !== 'object' || value === null || !('voters' in value)) return undefined;
    if (Reflect.ownKeys(value).some((key) => !CONFIGURATION_KEYS.includes(String(key)))) return undefined;
    const [voters, oldVoters, learners] = CONFIGURATION_KEYS.map((key) => {
      const names = fieldOf(value, key) ?? [];
      if (!Array.isArray(names)) return undefined;
      const nodes = this.members.filter((node) => names.includes(this.names[node]));
      return nodes.length === names.length ? nodes : undefined;
    });
    if (voters === undefined || oldVoters === undefined || learners === undefined) return undefined;
    return voters.length === 0 ? null : configurationOf(voters, oldVoters, learners);
  }
}

/** Whether a state is that of a program whose process has ended. */
export function hasExited(state: unknown): boolean {
  return (
    typeof state === 'object' && state !== null && 'exitCode' in state && Reflect.ownKeys(state).length === 1
  );
}

/** The index of a member's last applied entry, or 0 if it has none. */
export function appliedIndexOf(member: Member | null): bigint {
  return member?.applied.at(-1)?.index ?? 0n;
}

/** Returns an entry's fields other than its index, as a text that is equal for equal fields. */
export function contentOf({ fields }: AppliedEntry): string {
  return JSON.stringify(toPortable(Object.fromEntries(otherFields(fields))));
}

/** Shortens a text for a message. */
export function shorten(text: string): string {
  return text.length > SHOWN_LENGTH ? `${text.slice(0, SHOWN_LENGTH)}…` : text;
}

/** Whether a value stands for none. Libraries also use -1 for that, and Go the empty string. */
function isUnset(value: unknown): boolean {
  return value === undefined || value === null || value === -1 || value === '';
}

/** A program's state is empty until it reports something. */
function isEmpty(state: unknown): boolean {
  return typeof state === 'object' && state !== null && !isMap(state) && Reflect.ownKeys(state).length === 0;
}

/** Formats any value for a message. */
export function shown(value: unknown): string {
  if (typeof value === 'bigint') return `${value}n`;
  return typeof value === 'function' ? 'a function' : shorten(JSON.stringify(toPortable(value)));
}

function roleOf(value: unknown): Role | undefined {
  return typeof value === 'string' ? ROLES.get(value.toLowerCase().replace(/^state|[-_ ]/g, '')) : undefined;
}

function ordinalOf(value: unknown): bigint | undefined {
  if (typeof value === 'bigint') return value >= 0n ? value : undefined;
  if (typeof value === 'number') return Number.isSafeInteger(value) && value >= 0 ? BigInt(value) : undefined;
  return typeof value === 'string' && /^\d+$/.test(value) ? BigInt(value) : undefined;
}

function fieldOf(entry: unknown, key: string): unknown {
  return typeof entry === 'object' && entry !== null ? Reflect.get(entry, key) : undefined;
}

function otherFields(entry: object): readonly (readonly [string, unknown])[] {
  return Object.keys(entry)
    .sort()
    .flatMap((key) =>
      key === 'index' || fieldOf(entry, key) === undefined ? [] : [[key, fieldOf(entry, key)] as const],
    );
}

function appliedOf(value: unknown): readonly AppliedEntry[] | undefined {
  const isList = Array.isArray(value);
  if (!isList && typeof value === 'object' && value !== null && 'index' in value && isUnset(value.index))
    return [];
  const entries: AppliedEntry[] = [];
  for (const fields of isList ? (value as readonly unknown[]) : [value]) {
    const index = ordinalOf(fieldOf(fields, 'index'));
    if (index === undefined || index <= (entries.at(-1)?.index ?? -1n)) return undefined;
    entries.push({ index, fields: fields as object });
  }
  if (isList) return entries;
  // An index alone would compare nothing. In a list, it can be a no-op.
  if (Reflect.ownKeys(value as object).length === 1) return undefined;
  return isSummary(value) ? entries : entries.map((entry) => ({ ...entry, omitsEarlier: true }));
}

/** Whether a reading declares that it depends on all entries so far. Beside a term, `data` is the command of a log entry. */
function isSummary(reading: unknown): boolean {
  const has = (key: string): boolean => fieldOf(reading, key) !== undefined;
  return has('checksum') || (has('data') && !has('term'));
}

function logOf(value: unknown): readonly LogEntry[] | undefined {
  if (!Array.isArray(value)) return undefined;
  const log: LogEntry[] = [];
  for (const entry of value as readonly unknown[]) {
    const [index, term] = [ordinalOf(fieldOf(entry, 'index')), ordinalOf(fieldOf(entry, 'term'))];
    const last = log.at(-1);
    if (index === undefined || term === undefined || (last !== undefined && index !== last.index + 1n))
      return undefined;
    log.push({ index, term });
  }
  return log;
}
