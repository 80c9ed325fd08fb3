import { callAsync } from './async-calls.ts';
import { calls } from './calls.ts';
import { files } from './lookup.ts';
import { callNow } from './system-call.ts';

/** The call that removes a folder, even after the working directory has changed. */
function removalOf(path: string): () => void {
  return calls.rm(files().absolutePath(String(path)), { recursive: true, force: true });
}

/** Implements `fs.mkdtempDisposableSync`. */
export function mkdtempDisposableSync(prefix: unknown, options?: unknown): Disposable & object {
  const path = callNow(calls.mkdtemp(prefix, options));
  const removal = removalOf(path);
  const remove = (): void => callNow(removal);
  return Object.assign({ path, remove }, { [Symbol.dispose]: remove });
}

/** Implements `mkdtempDisposable` of `node:fs/promises`. */
export async function mkdtempDisposable(prefix: unknown, options?: unknown): Promise<AsyncDisposable> {
  const path = await callAsync(calls.mkdtemp(prefix, options));
  const removal = removalOf(path);
  const remove = (): Promise<void> => callAsync(removal);
  return Object.assign(Object.create(null) as object, { path, remove, [Symbol.asyncDispose]: remove });
}
