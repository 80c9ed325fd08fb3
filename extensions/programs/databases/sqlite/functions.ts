import type { Library } from './library.ts';
import { writeValue, readValue } from './values.ts';
import type { ValueConverters, ConversionFailure } from './values.ts';

const UTF8 = 1;
const DETERMINISTIC = 0x800;
const DIRECT_ONLY = 0x80000;

type Callable = (...values: unknown[]) => unknown;

/** The options that scalar and aggregate functions share. */
interface FunctionDefinition {
  readonly name: string;
  /** The number of arguments, or -1 for any number. */
  readonly count: number;
  readonly isDeterministic: boolean;
  readonly isDirectOnly: boolean;
  readonly converters: ValueConverters;
  /** Creates the error for a result that cannot be converted to an SQLite value. */
  readonly conversionError: (failure: ConversionFailure, value: unknown) => Error;
}

/** A user-defined scalar function that statements can call. */
export interface ScalarFunction extends FunctionDefinition {
  readonly call: Callable;
}

/** A user-defined aggregate or window function. */
export interface AggregateFunction extends FunctionDefinition {
  readonly start: () => unknown;
  readonly step: Callable;
  /**
   * Removes the first row of a window from the aggregate. Null if the function cannot be used with windows.
   */
  readonly inverse: Callable | null;
  readonly result: Callable;
}

const SIGNATURES: Readonly<Record<string, string>> = {
  call: 'iii:',
  step: 'iii:',
  inverse: 'iii:',
  value: 'i:',
  final: 'i:',
  forget: 'i:',
};

/** The registry of a program's user-defined SQL functions. */
export class UserFunctions {
  private readonly library: Library;
  private readonly pointers: ReadonlyMap<string, number>;
  /**
   * The functions by id, until SQLite calls `forget`. All share the callbacks in `pointers`, which get the id
   * as SQLite's user data. `last` is the latest id.
   */
  private readonly defined = new Map<number, ScalarFunction | AggregateFunction>();
  /** The accumulated value of each group, keyed by the address of its SQLite aggregate context. */
  private readonly groups = new Map<number, { value: unknown }>();
  private last = 0;
  /** The first error of a callback since `Connection.failure` last took one. */
  private thrown: { readonly error: unknown } | null = null;

  constructor(library: Library) {
    this.library = library;
    const { calls } = library;
    const readArguments = (count: number, values: number, { converters }: FunctionDefinition): unknown[] =>
      Array.from({ length: count }, (_, at) =>
        readValue(library, 'value', [library.readInt(values + 4 * at)], converters),
      );
    const add = (context: number, count: number, values: number, by: 'step' | 'inverse'): void => {
      const aggregate = this.functionOf<AggregateFunction>(context);
      const group = this.groupOf(context, aggregate);
      const next = aggregate[by]?.(group.value, ...readArguments(count, values, aggregate));
      if (next !== undefined) group.value = next;
    };
    const finish = (context: number): void => {
      const aggregate = this.functionOf<AggregateFunction>(context);
      this.setResult(context, aggregate, aggregate.result(this.groupOf(context, aggregate).value));
    };
    this.pointers = library.pointersTo(
      {
        call: this.catchErrors((context, count, values) => {
          const scalar = this.functionOf<ScalarFunction>(context);
          this.setResult(context, scalar, scalar.call(...readArguments(count, values, scalar)));
        }),
        step: this.catchErrors((context, count, values) => add(context, count, values, 'step')),
        inverse: this.catchErrors((context, count, values) => add(context, count, values, 'inverse')),
        value: this.catchErrors(finish),
        final: this.catchErrors((context) => {
          try {
            finish(context);
          } finally {
            this.groups.delete(calls.sqlite3_aggregate_context(context, 0));
          }
        }),
        forget: (id: number) => {
          this.defined.delete(id);
        },
      },
      SIGNATURES,
    );
  }

  /** Registers a function on a connection. Returns SQLite's result code, which is 0 for success. */
  define(connection: number, definition: ScalarFunction | AggregateFunction): number {
    const { calls } = this.library;
    const { name, count, isDeterministic, isDirectOnly } = definition;
    this.last += 1;
    const id = this.last;
    this.defined.set(id, definition);
    const flags = UTF8 | (isDeterministic ? DETERMINISTIC : 0) | (isDirectOnly ? DIRECT_ONLY : 0);
    const pointer = (kind: string): number => this.pointers.get(kind) ?? 0;
    return this.library.withText(name, (text) => {
      if ('call' in definition)
        return calls.sqlite3_create_function_v2(
          ...[connection, text, count, flags, id, pointer('call'), 0, 0, pointer('forget')],
        );
      const ofWindows = definition.inverse === null ? [0, 0] : [pointer('value'), pointer('inverse')];
      return calls.sqlite3_create_window_function(
        ...[connection, text, count, flags, id, pointer('step'), pointer('final'), ...ofWindows],
        pointer('forget'),
      );
    });
  }

  /** Returns and clears the error that a user-defined function has thrown, or null if there is none. */
  takeError(): { readonly error: unknown } | null {
    const { thrown } = this;
    this.thrown = null;
    return thrown;
  }

  private functionOf<F extends ScalarFunction | AggregateFunction>(context: number): F {
    return this.defined.get(this.library.calls.sqlite3_user_data(context)) as F;
  }

  private groupOf(context: number, { start }: AggregateFunction): { value: unknown } {
    const at = this.library.calls.sqlite3_aggregate_context(context, 8);
    const known = this.groups.get(at);
    if (known !== undefined) return known;
    const group = { value: start() };
    this.groups.set(at, group);
    return group;
  }

  private setResult(context: number, { conversionError }: FunctionDefinition, value: unknown): void {
    const failure = writeValue(this.library, 'result', [context], value ?? null);
    if (failure !== null) throw conversionError(failure, value);
  }

  /**
   * Wraps a callback to catch its errors, which cannot pass through compiled code. The statement then fails,
   * and its caller throws the error.
   */
  private catchErrors(
    action: (context: number, count: number, values: number) => void,
  ): (context: number, count: number, values: number) => void {
    return (context, count, values) => {
      try {
        action(context, count, values);
      } catch (error) {
        this.thrown ??= { error };
        this.library.withText('', (text) => this.library.calls.sqlite3_result_error(context, text, 0));
      }
    };
  }
}
