import type {
  CompareAndSetInput,
  KeyValueInput,
  RegisterInput,
  Scalar,
  ScalarState,
  SequentialModel,
} from '../../../sim/index.ts';
import { compareAndSetRegister } from '../../../sim/checks/linearizability/models/compare-and-set-register.ts';
import { keyValueStore } from '../../../sim/checks/linearizability/models/key-value-store.ts';
import { register } from '../../../sim/checks/linearizability/models/register.ts';

/** The data model that a history is checked against. */
export type HistoryModel = 'register' | 'cas-register' | 'kv';

/** The models of `check-history`, in the order in which they are shown. */
export const HISTORY_MODELS: readonly HistoryModel[] = ['register', 'cas-register', 'kv'];

/** An operation that a history can contain. */
export type HistoryInput = RegisterInput | CompareAndSetInput | KeyValueInput;

/** The values of the field `f` in a history. */
export type HistoryFunction = 'read' | 'write' | 'cas' | 'get' | 'put' | 'append';

/** The sequential model that a history is checked against, and the rules for reading its operations. */
export interface HistoryRules {
  readonly model: SequentialModel<ScalarState, HistoryInput, Scalar>;
  readonly functions: readonly HistoryFunction[];
  /** Whether every operation must name its key. */
  readonly needsKey: boolean;
  /** The initial value of each register or key, if one was given. */
  readonly initial?: Scalar;
}

/** Returns the rules for a model, with an optional initial value. */
export function rulesOf(model: HistoryModel, initial?: Scalar): HistoryRules {
  const rules = rulesFor(model);
  return initial === undefined ? rules : { ...rules, initial };
}

/**
 * Returns the first model that has the function `f`, to suggest it for a history that was checked with
 * another.
 */
export function modelWith(f: unknown): HistoryModel | undefined {
  return HISTORY_MODELS.find((model) => rulesFor(model).functions.some((each) => each === f));
}

function rulesFor(model: HistoryModel): HistoryRules {
  switch (model) {
    case 'register':
      return { model: register, functions: ['read', 'write'], needsKey: false };
    case 'cas-register':
      return { model: compareAndSetRegister, functions: ['read', 'write', 'cas'], needsKey: false };
    case 'kv':
      return { model: keyValueStore, functions: ['get', 'put', 'append'], needsKey: true };
  }
}
