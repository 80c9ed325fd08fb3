import { onTestFinished, vi } from 'vitest';

/** Replaces methods of a checker's class until the test ends. Each call adds the method's name to `calls`. */
export function recordCalls<T>(
  calls: string[],
  checker: { readonly prototype: T },
  ...methods: (keyof T & string)[]
): void {
  const names: readonly string[] = methods;
  for (const method of names) {
    const spy = vi.spyOn(checker.prototype as Record<string, () => void>, method);
    spy.mockImplementation(() => void calls.push(method));
    onTestFinished(() => spy.mockRestore());
  }
}
