/** A prototype whose `constructor` has one value inside programs and another outside them. */
interface Constructors {
  readonly prototype: { constructor: unknown };
  readonly inPrograms: unknown;
  elsewhere: unknown;
  readonly findElsewhere: () => unknown;
}

let all: readonly Constructors[] = [];
let isProgram = false;

/**
 * Sets a prototype's `constructor` for the code that runs next. It uses a plain assignment for speed, because
 * it is called twice per step.
 */
function applyConstructor(each: Constructors): void {
  each.prototype.constructor = isProgram ? each.inPrograms : each.elsewhere;
}

/**
 * Gives a prototype a different `constructor` in programs. It stays a data property, which Node's `inspect` needs to
 * name the type.
 */
export function defineConstructor(
  prototype: object,
  inPrograms: unknown,
  findElsewhere: () => unknown,
): void {
  const added: Constructors = {
    prototype,
    inPrograms,
    elsewhere: findElsewhere(),
    findElsewhere,
  };
  all = [...all.filter((each) => each.prototype !== prototype), added];
  Object.defineProperty(prototype, 'constructor', { writable: true, configurable: true, enumerable: false });
  applyConstructor(added);
}

/**
 * Sets the `constructor` property of the patched prototypes, such as `Date.prototype`, to the value that
 * programs see if `isOfProgram` is true, and otherwise to the value that all other code sees.
 */
export function switchConstructors(isOfProgram: boolean): void {
  if (isProgram === isOfProgram) return;
  isProgram = isOfProgram;
  for (const each of all) applyConstructor(each);
}

/**
 * Recomputes the `constructor` that the patched prototypes, such as `Date.prototype`, have while no program
 * is running.
 */
export function refreshConstructors(): void {
  for (const each of all) {
    each.elsewhere = each.findElsewhere();
    applyConstructor(each);
  }
}
