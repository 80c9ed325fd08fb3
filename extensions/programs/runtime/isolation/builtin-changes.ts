import { fillUnsafeBuffers } from '../patches/unsafe-buffers.ts';
import { SharedObjects } from './shared-objects.ts';
import type { PropertyChange } from './shared-objects.ts';
import { adoptImplicitGlobals, removeFreeNames } from './free-names.ts';
import { wrap } from './wrap.ts';

/** The part of a running program that the isolation of built-in objects needs. */
export interface IsolatedProgram {
  readonly global: object;
  readonly hasSloppyCode: boolean;
}

/**
 * Keeps the programs of one run from seeing each other's changes to built-in objects.
 *
 * Programs share the built-ins of the simulator's realm, because a separate context for each start is eight
 * times slower in hot code, and Node's errors, arrays and buffers would fail `instanceof` in it. Instead, a
 * program's changes are detected by comparison with snapshots, undone when another program runs, and
 * reapplied when the program runs again.
 *
 * Comparing after every step would be too slow, so it happens only after steps in which a change is likely,
 * and at the end of the run. A change that cannot be attributed to one program stays visible to all until the
 * run ends.
 */
class RunIsolation {
  readonly objects = new SharedObjects();
  /** Each program's changes. Clients and servers, which run no user code, have no entry. */
  readonly changes = new Map<IsolatedProgram, PropertyChange[]>();
  /** The changes found while `isCertain` was false. They stay in place until `end`. */
  private readonly unowned: PropertyChange[] = [];
  /** The program whose changes are in place. */
  private active: IsolatedProgram | null = null;
  /**
   * Whether no program other than `active` has run since the built-in objects were last compared with their
   * snapshots, so that any change can be attributed to `active`.
   */
  private isCertain = true;
  /**
   * Whether the built-in objects must be compared with their snapshots before another program runs, because
   * the active program may have changed them.
   */
  private isDue = false;

  enter(program: IsolatedProgram): void {
    const own = this.changes.get(program);
    if (own === undefined || program === this.active) return;
    const wasCompared = this.isDue || this.active === null;
    this.leave();
    this.isCertain = wasCompared;
    this.active = program;
    this.objects.apply(own);
  }

  /**
   * Announces that the active program may be about to change a built-in object, so that the built-ins are
   * compared with their snapshots before another program runs.
   */
  expectChanges(): void {
    if (!this.isCertain) this.compare();
    this.isDue = true;
  }

  end(): void {
    this.isDue = true;
    this.leave();
    this.objects.undo(this.unowned);
  }

  /** Undoes the active program's changes. It compares first, so that the newest ones are undone too. */
  private leave(): void {
    if (this.active === null) return;
    if (this.active.hasSloppyCode) adoptImplicitGlobals(this.active.global);
    if (this.isDue) this.compare();
    this.objects.undo(this.changes.get(this.active) ?? []);
  }

  private compare(): void {
    const owner = this.isCertain && this.active !== null ? this.changes.get(this.active) : undefined;
    (owner ?? this.unowned).push(...this.objects.changes());
    this.isCertain = true;
    this.isDue = false;
  }
}

/** The isolation state of the current run, or null until a program with user code starts. */
let run: RunIsolation | null = null;
let isInStep = false;

/** The objects that every program can reach without `require`. */
let watchedGlobals: readonly unknown[] = [];

/** Registers the shared objects that programs reach as globals, to be watched for changes in every run. */
export function watchInEveryRun(values: readonly unknown[]): void {
  watchedGlobals = values;
  if (run !== null) for (const value of values) run.objects.watch(value);
}

/**
 * Registers the current program, which is about to run its code, so that its changes to built-in objects are
 * hidden from other programs.
 */
export function isolate(program: IsolatedProgram): void {
  guardDefinitions();
  fillUnsafeBuffers(() => isInStep);
  if (run === null) {
    run = new RunIsolation();
    watchInEveryRun(watchedGlobals);
  }
  run.changes.set(program, []);
  run.enter(program);
}

/**
 * Called when a step of `program` begins, or with null when it ends. Undoes the previous program's changes to
 * built-in objects, and reapplies this program's. Changes stay in place until another program with user code
 * runs.
 */
export function switchBuiltins(program: IsolatedProgram | null): void {
  isInStep = program !== null;
  if (program !== null) run?.enter(program);
}

/**
 * Announces that the running program is about to execute code that may change built-in objects.
 *
 * Call it before the change: one that is already in place may be attributed to no program.
 */
export function expectBuiltinChanges(): void {
  run?.expectChanges();
}

/**
 * Matches the exports of Node's modules that libraries modify: classes, tables, and two functions that carry
 * settings.
 */
const SHARED_EXPORT = /^[A-Z][a-z]|^URL|^(?:STATUS_CODES|METHODS|constants|types|inspect|promisify)$/;

/**
 * Watches a Node module that a program has loaded for changes. `isShared` is true if all programs share the
 * module object itself, rather than only its classes.
 */
export function watchModule(module: object, isShared: boolean): void {
  if (isShared) run?.objects.watch(module);
  for (const name of Object.keys(module))
    if (SHARED_EXPORT.test(name)) run?.objects.watch(Reflect.getOwnPropertyDescriptor(module, name)?.value);
}

/** Whether a value is a built-in object that the running program shares with the others. */
export function isSharedNow(value: unknown): boolean {
  return isInStep && run?.objects.has(value) === true;
}

/** After a run: restores the built-in objects and the real global object. */
export function restoreBuiltins(): void {
  run?.end();
  if (run !== null) removeFreeNames();
  run = null;
}

let areDefinitionsGuarded = false;

/**
 * Returns the descriptor to use when a program defines a property. On a watched built-in object it is made
 * configurable, because the property could otherwise not be removed again.
 */
function makeConfigurable(target: unknown, key: PropertyKey, property: unknown): unknown {
  if (!isInStep || run?.objects.markSuspect(target as object) !== true) return property;
  run.expectChanges();
  // `expectChanges` may have compared the objects, which clears the mark.
  run.objects.markSuspect(target as object);
  const isFixed = Reflect.getOwnPropertyDescriptor(target as object, key)?.configurable === false;
  return isFixed || typeof property !== 'object' || property === null
    ? property
    : { ...property, configurable: true };
}

/** Patches the functions that define properties, so that they report a program's changes to built-in objects. */
function guardDefinitions(): void {
  if (areDefinitionsGuarded) return;
  areDefinitionsGuarded = true;
  for (const owner of [Object, Reflect])
    wrap(
      owner,
      'defineProperty',
      (real) => (target, key, property) =>
        real(target, key, makeConfigurable(target, key as PropertyKey, property)),
    );
  wrap(Object, 'defineProperties', (real) => (target, properties) => {
    if (!isInStep || run?.objects.markSuspect(target as object) !== true) return real(target, properties);
    const all = { ...(properties as Record<PropertyKey, unknown>) };
    for (const key of Reflect.ownKeys(all)) all[key] = makeConfigurable(target, key, all[key]);
    return real(target, all);
  });
}
