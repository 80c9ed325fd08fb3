import type { ServerResponse } from 'node:http';
import { contexts } from './context.ts';
import type { RequestContext } from './context.ts';
import type { AnyFunction } from './patch.ts';

/**
 * Marks the work of middleware that replaces the method `end` of a response, as that for sessions does in order to save
 * them. What follows the original `end` is the handler's work again.
 */
export function markEndHooks(response: ServerResponse, context: RequestContext): void {
  // The derived context follows the changes of the request's own.
  const inHook = Object.create(context, { isInEndHook: { value: true } }) as RequestContext;
  const runningIn = (own: RequestContext, method: () => AnyFunction): AnyFunction =>
    function (this: unknown, ...args) {
      return contexts.run(own, () => method().apply(this, args));
    };
  const original = Object.getOwnPropertyDescriptor(response, 'end')?.value as AnyFunction | undefined;
  // Frameworks replace the prototype of a response.
  let end = runningIn(
    context,
    () => original ?? (Reflect.get(Object.getPrototypeOf(response) as object, 'end') as AnyFunction),
  );
  Object.defineProperty(response, 'end', {
    configurable: true,
    get: () => end,
    set: (hook: AnyFunction) => void (end = runningIn(inHook, () => hook)),
  });
}
