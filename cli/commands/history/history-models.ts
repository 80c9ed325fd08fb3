import type {
  CompareAndSetInput,
  KeyValueInput,
  RegisterInput,
  Scalar,
  ScalarState,
  SequentialModel,
} from '../../../sim/index.ts';
import { compareAndSetRegister, keyValueStore, register } from '../../../sim/index.ts';

/** What the operations of a history are about. */
export type HistoryModel = 'register' | 'cas-register' | 'kv';

/** The models of `check-history`, in the order in which they are shown. */
export const HISTORY_MODELS: readonly HistoryModel[] = ['register', 'cas-register', 'kv'];

/** What can be asked in a history. */
export type HistoryInput = RegisterInput | CompareAndSetInput | KeyValueInput;

/** What a history says by `f`. */
export type HistoryFunction = 'read' | 'write' | 'cas' | 'get' | 'put' | 'append';

/** How a history is read, and what it is held against. */
export interface HistoryRules {
  readonly model: SequentialModel<ScalarState, HistoryInput, Scalar>;
  readonly functions: readonly HistoryFunction[];
  /** Whether every operation must name its key. */
  readonly needsKey: boolean;
  /** What is stated that each register or key begins with; absent: nothing. */
  readonly initial?: Scalar;
}

/** The rules of a model, and of what is stated that everything begins with. */
export function rulesOf(model: HistoryModel, initial?: Scalar): HistoryRules {
  const rules = rulesFor(model);
  return initial === undefined ? rules : { ...rules, initial };
}

/** The first model that has a function, for a history that was given to another. */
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
