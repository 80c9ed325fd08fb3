import { compareAndSetRegister } from './compare-and-set-register.ts';
import { keyValueStore } from './key-value-store.ts';
import { register } from './register.ts';
import { ANYTHING } from './scalar.ts';

const STEPS: readonly unknown[] = [register, compareAndSetRegister, keyValueStore].map((model) =>
  Reflect.get(model, 'step'),
);

/**
 * Returns whether a model is known to allow every sequence of operations from its wildcard state that it allows from any
 * other. Only then may a verdict rely on that state. A model that spreads a built-in one inherits a wildcard which its own
 * `step` does not know.
 */
export function hasExactWildcard(model: { readonly step: unknown; readonly anything?: unknown }): boolean {
  return model.anything === ANYTHING && STEPS.includes(model.step);
}
