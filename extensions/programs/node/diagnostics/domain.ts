import { AsyncLocalStorage } from 'node:async_hooks';
import { EventEmitter } from 'node:events';
import { inspect } from 'node:util';
import { program, currentProgramOrNull } from '../../runtime/current.ts';
import { withCode } from '../internal/argument-errors.ts';

type Callable = (this: unknown, ...values: unknown[]) => unknown;
type DomainMember = EventEmitter & { domain?: Domain | null };

/** The active domain, and the stack of enclosing ones. */
interface DomainStack {
  readonly domain: Domain;
  readonly outer: DomainStack | undefined;
}

const domainStack = new AsyncLocalStorage<DomainStack | undefined>();

/** The entered domains, with the active one last. */
function enteredDomains(): readonly Domain[] {
  const domains = [];
  for (let at = domainStack.getStore(); at !== undefined; at = at.outer) domains.unshift(at.domain);
  return domains;
}

/** Maps each thrown error to the domain in which it was thrown. */
const thrownIn = new WeakMap<object, Domain>();

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

/** Sets the domain properties on an error. */
function annotateError(error: unknown, domain: Domain, details: object): void {
  if (!isObject(error)) return;
  Object.defineProperty(error, 'domain', {
    value: domain,
    configurable: true,
    enumerable: false,
    writable: true,
  });
  Object.assign(error, details);
}

/**
 * Simulates `domain.Domain`, which handles the errors of its emitters and of the operations started in it.
 */
class Domain extends EventEmitter {
  readonly members: DomainMember[] = [];

  enter(): void {
    domainStack.enterWith({ domain: this, outer: domainStack.getStore() });
  }

  exit(): void {
    let at = domainStack.getStore();
    while (at !== undefined && at.domain !== this) at = at.outer;
    if (at !== undefined) domainStack.enterWith(at.outer);
  }

  run(action: Callable, ...values: unknown[]): unknown {
    return this.within(action, this, values);
  }

  bind(callback: Callable): Callable {
    const within = (self: unknown, values: unknown[]): unknown => this.within(callback, self, values);
    const bound: Callable = function (...values) {
      return within(this, values);
    };
    return Object.defineProperty(bound, 'domain', { value: this, configurable: true, writable: true });
  }

  /** Like `bind`, for an error-first callback: the domain handles the error. */
  intercept(callback: Callable): Callable {
    const bound = this.bind(callback);
    const handleError = (error: Error): void => {
      annotateError(error, this, { domainBound: callback, domainThrown: false });
      this.handleError(error);
    };
    return function (error, ...values) {
      return error instanceof Error ? handleError(error) : Reflect.apply(bound, this, values);
    };
  }

  add(member: DomainMember): void {
    if (member.domain === this) return;
    member.domain?.remove(member);
    this.members.push(member);
    setDomain(member, this);
  }

  remove(member: DomainMember): void {
    const at = this.members.indexOf(member);
    if (at >= 0) this.members.splice(at, 1);
    setDomain(member, null);
  }

  /** Emits an error to the domain's handlers, which run outside the domain. */
  handleError(error: unknown): boolean {
    return domainStack.run(domainStack.getStore()?.outer, () => this.emit('error', error));
  }

  private within(action: Callable, self: unknown, values: unknown[]): unknown {
    this.enter();
    try {
      const result = Reflect.apply(action, self, values);
      this.exit();
      return result;
    } catch (error) {
      if (isObject(error) && !thrownIn.has(error)) thrownIn.set(error, this);
      throw error;
    }
  }
}

const originalEmit = Reflect.get(EventEmitter.prototype, 'emit') as Callable;

/**
 * The replacement for `emit` on an event emitter that belongs to a `node:domain` domain. Listeners run in
 * that domain, which also receives unhandled `error` events.
 */
const emitWithin: Callable = function (this: unknown, name, ...values) {
  const member = this as DomainMember;
  const { domain } = member;
  if (!domain || (name === 'error' && member.listenerCount('error') > 0))
    return Reflect.apply(originalEmit, this, [name, ...values]);
  if (name === 'error') {
    const [given] = values;
    const error = given || withCode(new Error(`Unhandled error. (${inspect(given)})`), 'ERR_UNHANDLED_ERROR');
    annotateError(error, domain, { domainEmitter: member, domainThrown: false });
    domain.handleError(error);
    return false;
  }
  return domain.run(() => Reflect.apply(originalEmit, this, [name, ...values]));
};

function setDomain(member: DomainMember, domain: Domain | null): void {
  const hidden = { configurable: true, enumerable: false, writable: true };
  Object.defineProperty(member, 'domain', { ...hidden, value: domain });
  if (member.emit === originalEmit) Object.defineProperty(member, 'emit', { ...hidden, value: emitWithin });
}

let isInitPatched = false;

/**
 * Patches `EventEmitter.init` once, so that an emitter created inside a domain becomes a member of that
 * domain.
 */
function patchEmitterInit(): void {
  if (isInitPatched) return;
  isInitPatched = true;
  const init = Reflect.get(EventEmitter, 'init') as Callable;
  const added: Callable = function (...values) {
    Reflect.apply(init, this, values);
    const domain = currentProgramOrNull() === null ? undefined : domainStack.getStore()?.domain;
    if (domain !== undefined && !(this instanceof Domain)) domain.add(this as DomainMember);
  };
  Object.assign(EventEmitter, { init: added });
}

/**
 * Creates the simulated `node:domain`, and makes the program's later asynchronous operations keep the domain
 * in which they start.
 */
export function domainModule(): object {
  const own = program();
  own.keepsContext = true;
  patchEmitterInit();
  own.termination.passToDomain = (error) => {
    const domain = (isObject(error) ? thrownIn.get(error) : undefined) ?? domainStack.getStore()?.domain;
    if (domain === undefined || domain.listenerCount('error') === 0) return false;
    annotateError(error, domain, { domainThrown: true });
    return domain.handleError(error);
  };
  own.inDomain = (callback) => domainStack.getStore()?.domain.bind(callback) ?? callback;
  const active = { get: () => domainStack.getStore()?.domain, enumerable: true, configurable: true };
  Object.defineProperty(own.process, 'domain', active);
  const create = (): Domain => new Domain();
  return Object.defineProperties(
    { Domain, create, createDomain: create },
    { active, _stack: { get: enteredDomains } },
  );
}
