/*
 * A gate inside a test must have its verdict when it returns, but a gate over programs has to wait for them. So the
 * code that both share is written as a generator, which yields whatever it may have to wait for.
 */

/** Work that yields values or promises, and is resumed with their values. */
export type Task<R> = Generator<unknown, R, unknown>;

/** A value that may have to be waited for. */
export type Eventually<R> = R | Promise<R>;

/** Within a task, `yield* awaited(value)` is what `await value` is in an async function. */
export function* awaited<R>(value: Eventually<R>): Task<R> {
  return (yield value) as R;
}

/** Executes a task that yields no promises. */
export function runNow<R>(task: Task<R>): R {
  let step = task.next();
  while (step.done !== true) step = task.next(step.value);
  return step.value;
}

/** Executes a task that may wait. A rejection ends it. */
export async function runLater<R>(task: Task<R>): Promise<R> {
  let step = task.next();
  while (step.done !== true) step = task.next(await step.value);
  return step.value;
}
