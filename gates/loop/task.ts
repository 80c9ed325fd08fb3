/*
 * A gate inside a test must have its verdict when it returns, but a gate over programs has to wait for them. So the
 * code that both share is written as a generator, which yields only what it has to wait for.
 */

/** Work that yields promises, and is resumed with their values. */
export type Task<R> = Generator<Promise<unknown>, R, unknown>;

/** A value that may have to be waited for. */
export type Eventually<R> = R | Promise<R>;

/** Within a task, `yield* awaited(value)` is what `await value` is in an async function. */
export function* awaited<R>(value: Eventually<R>): Task<R> {
  return value instanceof Promise ? ((yield value) as R) : value;
}

/** Executes a task that never waits. */
export function runNow<R>(task: Task<R>): R {
  const step = task.next();
  if (step.done !== true) throw new Error('a synchronous gate has waited for a promise');
  return step.value;
}

/** Executes a task that may wait. */
export async function runLater<R>(task: Task<R>): Promise<R> {
  let step = task.next();
  while (step.done !== true)
    step = await step.value.then(
      (value) => task.next(value),
      (error: unknown) => task.throw(error),
    );
  return step.value;
}
