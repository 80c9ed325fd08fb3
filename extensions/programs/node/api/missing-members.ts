import { thrownText } from '../../../../sim/primitives/values/thrown-text.ts';
import { currentProgramOrNull } from '../../runtime/current.ts';
import { ProgramLocal } from '../../runtime/program-local.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import { reportUnsimulated, unsupportedError } from '../unsupported/unsupported.ts';
import { isObject, qualifiedName } from './real-api.ts';
import type { Member } from './real-api.ts';

/*
 * A member that Node has and a simulated object lacks stays undefined, so that a program which tests for it takes its
 * fallback. A program which relies on it gets a `TypeError`. If it then fails, the run ends with a refusal instead.
 */

interface MissingMember {
  readonly member: Member;
  readonly hint: string;
}

/** A program's last read of a missing member. */
interface Read {
  readonly member: Member;
  /** The refusal, with the location of the read. */
  readonly refusal: Error;
  readonly at: number;
}

const missingMembers = new WeakMap<object, Map<PropertyKey, MissingMember>>();

/** Notices when a program reads a member that `object` lacks. Even the operator `in` does not find the member. */
export function watchMissingMember(object: object, member: Member, hint: string): void {
  const known = missingMembers.get(object);
  const missing = known ?? new Map<PropertyKey, MissingMember>();
  missing.set(member.key, { member, hint });
  if (known !== undefined) return;
  missingMembers.set(object, missing);
  const get = (target: object, key: PropertyKey, receiver: unknown): unknown => {
    const found = missing.get(key);
    if (found !== undefined) recordRead(found, get);
    return Reflect.get(target, key, receiver);
  };
  // The parent of a class must stay a constructor.
  const parent = Reflect.getPrototypeOf(object);
  const constructor = Reflect.getOwnPropertyDescriptor(parent ?? {}, 'constructor');
  const target =
    typeof parent === 'function'
      ? parent
      : (Object.create(parent, { ...(constructor && { constructor }) }) as object);
  Reflect.setPrototypeOf(object, new Proxy(target, { get }));
}

const reads = new ProgramLocal((owner) => {
  const all = new Map<Member, Read>();
  owner.termination.atEnd.add(() => refuseIfCaused(owner, [...all.values()]));
  return all;
});

function recordRead({ member, hint }: MissingMember, callee: (...given: never[]) => unknown): void {
  const owner = currentProgramOrNull();
  if (owner === null || owner.termination.exitCode !== null) return;
  const api = qualifiedName(member);
  // The loader reads every global that a file mentions, even in a comment.
  if (member.path !== 'globalThis') reportUnsimulated(api, FALLBACK_HINT);
  reads.get().set(member, { member, refusal: unsupportedError(api, hint, callee), at: owner.kernel.now });
}

const FALLBACK_HINT =
  'It is undefined here, although Node has it, so the program may have run without a feature.';

/** Replaces a program's failure with a refusal if its error, or else its last output, is that of a missing member. */
function refuseIfCaused({ termination, kernel, lastLog }: RunningProgram, all: readonly Read[]): void {
  if (termination.exitCode === 0) return;
  const text = termination.fatal === null ? lastLog : thrownText(termination.fatal.error);
  // The message has the name of the variable, which need not be that of the member.
  const isJustCalled = ({ member, at }: Read): boolean =>
    at === kernel.now && member.path !== 'globalThis' && NOT_CALLABLE.test(text);
  const cause = all.findLast(({ member }) => isErrorOf(member, text)) ?? all.findLast(isJustCalled);
  if (cause !== undefined) termination.failRun(cause.refusal);
}

const NOT_CALLABLE = /(?<![\w$.])[\w$]+ is not a (?:function|constructor)|Class extends value undefined/;

const CALLED_MEMBER = /([\w$]+)\)? is not a (?:function|constructor)/g;
const CALLED_GLOBAL = /(?<![\w$.])(?:global(?:This)?\.)?([\w$]+)\)? is not a (?:function|constructor)/g;

/** Whether all functions have a property, and so does much of a program's own data. Reading it points to no member. */
function isEverywhere(property: string): boolean {
  return property === 'name' || property === 'length' || property in Object.prototype;
}

/**
 * Whether a global cannot be an object of Node, and so comes from a test runner, as `it` and `window` do. Node's objects
 * either have a capital letter, or are enumerable getters such as `navigator`.
 */
function isForeignGlobal({ path, owner, key, name }: Member): boolean {
  if (path !== 'globalThis' || /^[A-Z]/.test(name)) return false;
  const property = Reflect.getOwnPropertyDescriptor(owner, key) ?? {};
  return !('get' in property && property.enumerable === true);
}

/** Whether a text has V8's message for using this member while it is undefined. */
function isErrorOf(member: Member, text: string): boolean {
  const { path, owner, key, name } = member;
  if (typeof key === 'symbol') return /not (?:async )?(?:disposable|iterable)|Symbol\.\w+/.test(text);
  const called = text.matchAll(path === 'globalThis' ? CALLED_GLOBAL : CALLED_MEMBER);
  if ([...called].some(([, callee]) => callee === name)) return true;
  const [, read] = /Cannot read properties of undefined \(reading '(.+?)'\)/.exec(text) ?? [];
  if (read === undefined || isEverywhere(read) || isForeignGlobal(member)) return false;
  try {
    const real: unknown = Reflect.get(owner, key);
    return isObject(real) && read in real;
  } catch {
    // The getter needs an instance, so its result is unknown.
    return true;
  }
}
