import hooks from 'node:async_hooks';
import type { AsyncHook, AsyncResourceOptions, HookCallbacks } from 'node:async_hooks';
import { program, currentProgramOrNull } from '../../runtime/current.ts';
import { detailsOf, publicResourceOf } from './resources.ts';

const { AsyncResource } = hooks;

/** Types of Node's own async resources that programs see; all others belong to the simulator. */
const VISIBLE_TYPES = /^(?:PROMISE|TickObject|Microtask|HTTP)/;
/** Resource types that are destroyed after their callback. */
const CALLED_ONCE = /^(?:TickObject|Microtask|Immediate|Timeout)$/;

/** Whether a resource is the simulator's own timer or immediate, in which the program's steps run. */
function isSimulatorResource(resource: object): boolean {
  const { name } = resource.constructor as { readonly name?: string };
  return !(resource instanceof AsyncResource) && (name === 'Immediate' || name === 'Timeout');
}

/**
 * Maps Node's real async ids to deterministic ids for one start of a program. The real ids depend on what
 * else the process has done.
 */
class AsyncIdMap {
  private readonly own = new Map<number, number>([[0, 0]]);
  private readonly real = new Map<number, number>();

  of(real: number): number {
    const known = this.own.get(real);
    if (known !== undefined) return known;
    const id = this.own.size;
    this.own.set(real, id);
    this.real.set(id, real);
    return id;
  }

  /**
   * Returns the real async id for an id that the program sees. An unknown id is passed through, for Node to
   * validate.
   */
  realOf(own: unknown): unknown {
    return this.real.get(own as number) ?? own;
  }
}

type Given = Partial<Record<keyof HookCallbacks, (...values: unknown[]) => void>>;

/**
 * Creates the simulated `node:async_hooks`, and turns on async context propagation for the program's later
 * operations.
 */
export function asyncHooksModule(): object {
  const owner = program();
  owner.keepsContext = true;
  const ids = new AsyncIdMap();
  // The program's main module runs with async id 1.
  ids.of(hooks.executionAsyncId());
  const isMainModule = (): boolean => ids.of(hooks.executionAsyncId()) === 1;
  /** The `destroy` callbacks by hook. Node calls them on garbage collection, which is not deterministic. */
  const destroyers = new Map<AsyncHook, (id: number) => void>();
  const scheduleDestroy = (id: number): void => {
    if (destroyers.size > 0) owner.kernel.after(0, () => destroyers.forEach((each) => each(id)));
  };

  const call = (callback: Given['init'], ...values: unknown[]): void => {
    // In Node an error in a hook exits the process; here it must fail only this program.
    try {
      callback?.(...values);
    } catch (error) {
      owner.fail(error);
    }
  };

  const createHook = (given: Given): AsyncHook => {
    // Node validates the callbacks.
    hooks.createHook(given as object);
    const { init, before, after, destroy, promiseResolve } = given;
    const types = new Map<number, string>();
    const wrapHook =
      (callback: Given['before'], isLast = false) =>
      (id: number): void => {
        if (currentProgramOrNull() !== owner || isSimulatorResource(hooks.executionAsyncResource())) return;
        call(callback, ids.of(id));
        if (!isLast || !types.delete(id)) return;
        scheduleDestroy(ids.of(id));
      };
    const real = hooks.createHook({
      init(id, type, trigger, resource) {
        const isOwn = resource instanceof AsyncResource || VISIBLE_TYPES.test(type);
        if (currentProgramOrNull() !== owner || !isOwn) return;
        const isOnce = CALLED_ONCE.test(type) && detailsOf(resource)?.repeats !== true;
        if (destroy !== undefined && isOnce) types.set(id, type);
        call(init, ids.of(id), type, ids.of(trigger), publicResourceOf(resource));
      },
      ...(before && { before: wrapHook(before) }),
      ...((after ?? destroy) && { after: wrapHook(after, true) }),
      ...(promiseResolve && { promiseResolve: wrapHook(promiseResolve) }),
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
    /** The `triggerAsyncId` that the program passed. */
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
      scheduleDestroy(this.asyncId());
      return this;
    }
  }

  return {
    ...hooks,
    AsyncResource: Object.defineProperty(OwnResource, 'name', { value: 'AsyncResource' }),
    createHook,
    executionAsyncId: () => (owner.termination.isExiting ? 0 : ids.of(hooks.executionAsyncId())),
    executionAsyncResource: () => publicResourceOf(hooks.executionAsyncResource()),
    triggerAsyncId: () => (isMainModule() ? 0 : ids.of(hooks.triggerAsyncId())),
  };
}
