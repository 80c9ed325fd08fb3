import type { Library } from './library.ts';
import { writeValue, readValue } from './values.ts';
import type { ValueConverters, ConversionFailure } from './values.ts';

const UTF8 = 1;
const DETERMINISTIC = 0x800;
const DIRECT_ONLY = 0x80000;

type Callable = (...values: unknown[]) => unknown;

/** What a function for SQL and one that adds up rows have in common. */
interface Options {
  readonly name: string;
  /** How many values it takes; -1: any number. */
  readonly count: number;
  readonly isDeterministic: boolean;
  readonly isDirectOnly: boolean;
  readonly reading: ValueConverters;
  /** The error for a result that SQLite cannot have. */
  readonly unfit: (why: ConversionFailure, value: unknown) => Error;
}

/** A function in JavaScript that statements can call. */
export interface ScalarFunction extends Options {
  readonly call: Callable;
}

/** One that adds up the rows of a group, or of a window. */
export interface AggregateFunction extends Options {
  readonly start: () => unknown;
  readonly step: Callable;
  /** Takes back the first row of a window. Null: it cannot be used for windows. */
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

/** The functions that a program has defined for its statements. */
export class Functions {
  private readonly library: Library;
  private readonly pointers: ReadonlyMap<string, number>;
  private readonly defined = new Map<number, ScalarFunction | AggregateFunction>();
  /** What aggregates have come to, each by the memory that SQLite keeps for its group. */
  private readonly groups = new Map<number, { value: unknown }>();
  private last = 0;
  private thrown: { readonly error: unknown } | null = null;

  constructor(library: Library) {
    this.library = library;
    const { calls } = library;
    const readArguments = (count: number, values: number, { reading }: Options): unknown[] =>
      Array.from({ length: count }, (_, at) =>
        readValue(library, 'value', [library.readInt(values + 4 * at)], reading),
      );
    const add = (context: number, count: number, values: number, by: 'step' | 'inverse'): void => {
      const aggregate = this.functionOf<AggregateFunction>(context);
      const group = this.groupOf(context, aggregate);
      const next = aggregate[by]?.(group.value, ...readArguments(count, values, aggregate));
      if (next !== undefined) group.value = next;
    };
    const finish = (context: number): void => {
      const aggregate = this.functionOf<AggregateFunction>(context);
      this.give(context, aggregate, aggregate.result(this.groupOf(context, aggregate).value));
    };
    this.pointers = library.pointersTo(
      {
        call: this.guarded((context, count, values) => {
          const scalar = this.functionOf<ScalarFunction>(context);
          this.give(context, scalar, scalar.call(...readArguments(count, values, scalar)));
        }),
        step: this.guarded((context, count, values) => add(context, count, values, 'step')),
        inverse: this.guarded((context, count, values) => add(context, count, values, 'inverse')),
        value: this.guarded(finish),
        final: this.guarded((context) => {
          finish(context);
          this.groups.delete(calls.sqlite3_aggregate_context(context, 0));
        }),
        forget: (id: number) => {
          this.defined.delete(id);
        },
      },
      SIGNATURES,
    );
  }

  /** Returns the code of SQLite's error; 0 for none. */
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

  /** What a function has thrown since the last call, which has ended its statement; null: none has. */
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

  private give(context: number, { unfit }: Options, value: unknown): void {
    const why = writeValue(this.library, 'result', [context], value ?? null);
    if (why !== null) throw unfit(why, value);
  }

  /** An error cannot pass through compiled code: the statement fails, and what has executed it throws the error. */
  private guarded(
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
