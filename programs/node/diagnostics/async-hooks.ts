import hooks from 'node:async_hooks';
import type { AsyncHook, AsyncResourceOptions, HookCallbacks } from 'node:async_hooks';
import { program, running } from '../../runtime/current.ts';
import { detailsOf, shownFor } from './resources.ts';

const { AsyncResource } = hooks;

/** Asynchronous resources of Node itself that are also those of programs: others are the simulator's. */
const OF_PROGRAMS = /^(?:PROMISE|TickObject|Microtask|HTTP)/;
/** Those that are done when they have been called. */
const CALLED_ONCE = /^(?:TickObject|Microtask|Immediate|Timeout)$/;

/** Whether it is none of the program's: its steps begin in one of the simulator's own. */
function isForeign(resource: object): boolean {
  const { name } = resource.constructor as { readonly name?: string };
  return !(resource instanceof AsyncResource) && (name === 'Immediate' || name === 'Timeout');
}

/** The numbers of resources as one start of a program sees them. Those of the process depend on what else it has done. */
class Ids {
  private readonly own = new Map<number, number>([[0, 0]]);
  private readonly real = new Map<number, number>();

  of(real: number): number {
    const known = this.own.get(real);
    if (known !== undefined) return known;
    const made = this.own.size;
    this.own.set(real, made);
    this.real.set(made, real);
    return made;
  }

  /** What is no number of a resource stays as it is, and Node says so. */
  realOf(own: unknown): unknown {
    return this.real.get(own as number) ?? own;
  }
}

type Given = Partial<Record<keyof HookCallbacks, (...values: unknown[]) => void>>;

/** `node:async_hooks`. From now on, what the program starts keeps the context in which it was started. */
export function asyncHooks(): object {
  const owner = program();
  owner.keepsContext = true;
  const ids = new Ids();
  // The module of the program runs in the first one.
  ids.of(hooks.executionAsyncId());
  const isFirst = (): boolean => ids.of(hooks.executionAsyncId()) === 1;
  /** What is to be told of resources that are done, by hook: Node tells it when memory is collected, which no seed decides. */
  const destroyers = new Map<AsyncHook, (id: number) => void>();
  const destroyed = (id: number): void => {
    if (destroyers.size > 0) owner.kernel.after(0, () => destroyers.forEach((each) => each(id)));
  };

  const call = (callback: Given['init'], ...values: unknown[]): void => {
    // In Node, an error here ends the process: this one simulates others, too.
    try {
      callback?.(...values);
    } catch (error) {
      owner.fail(error);
    }
  };

  const createHook = (given: Given): AsyncHook => {
    // Node says what is wrong with them.
    hooks.createHook(given);
    const { init, before, after, destroy, promiseResolve } = given;
    const types = new Map<number, string>();
    const told =
      (callback: Given['before'], isLast = false) =>
      (id: number): void => {
        if (running() !== owner || isForeign(hooks.executionAsyncResource())) return;
        call(callback, ids.of(id));
        if (!isLast || !types.delete(id)) return;
        destroyed(ids.of(id));
      };
    const real = hooks.createHook({
      init(id, type, trigger, resource) {
        const isOwn = resource instanceof AsyncResource || OF_PROGRAMS.test(type);
        if (running() !== owner || !isOwn) return;
        const isOnce = CALLED_ONCE.test(type) && detailsOf(resource)?.repeats !== true;
        if (destroy !== undefined && isOnce) types.set(id, type);
        call(init, ids.of(id), type, ids.of(trigger), shownFor(resource));
      },
      ...(before && { before: told(before) }),
      ...((after ?? destroy) && { after: told(after, true) }),
      ...(promiseResolve && { promiseResolve: told(promiseResolve) }),
    });
    const hook: AsyncHook = {
      enable() {
        real.enable();
        if (destroy !== undefined) destroyers.set(hook, (id) => call(destroy, id));
        return hook;
      },
      disable() {
        real.disable();
        destroyers.delete(hook);
        return hook;
      },
    };
    const { release } = owner;
    owner.release = () => {
      real.disable();
      release?.();
    };
    return hook;
  };

  class OwnResource extends AsyncResource {
    /** As the program has given it. */
    readonly #trigger: number | undefined;

    constructor(type: string, given: AsyncResourceOptions | number = {}) {
      const options = typeof given === 'number' ? { triggerAsyncId: given } : { ...given };
      const { triggerAsyncId: trigger } = options;
      super(
        type,
        trigger === undefined ? options : { ...options, triggerAsyncId: ids.realOf(trigger) as number },
      );
      this.#trigger = trigger;
    }

    override asyncId(): number {
      return ids.of(super.asyncId());
    }

    override triggerAsyncId(): number {
      return this.#trigger ?? ids.of(super.triggerAsyncId());
    }

    override emitDestroy(): this {
      super.emitDestroy();
      destroyed(this.asyncId());
      return this;
    }
  }

  return {
    ...hooks,
    AsyncResource: Object.defineProperty(OwnResource, 'name', { value: 'AsyncResource' }),
    createHook,
    executionAsyncId: () => (owner.termination.isExiting ? 0 : ids.of(hooks.executionAsyncId())),
    executionAsyncResource: () => shownFor(hooks.executionAsyncResource()),
    triggerAsyncId: () => (isFirst() ? 0 : ids.of(hooks.triggerAsyncId())),
  };
}
