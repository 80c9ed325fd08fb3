/** What objects name as their constructor: one thing in programs, and another one elsewhere. */
interface Constructors {
  readonly prototype: { constructor: unknown };
  readonly inPrograms: unknown;
  elsewhere: unknown;
  readonly findElsewhere: () => unknown;
}

const all: Constructors[] = [];
let isProgram = false;

/** It is called twice in each step, and an assignment is what takes the least time. */
function show(each: Constructors): void {
  each.prototype.constructor = isProgram ? each.inPrograms : each.elsewhere;
}

/**
 * Has the objects of a kind name another constructor in programs. It is a plain property all the time, by which Node tells what
 * something is when it prints it.
 */
export function defineConstructor(
  prototype: object,
  inPrograms: unknown,
  findElsewhere: () => unknown,
): void {
  const added: Constructors = {
    prototype: prototype,
    inPrograms,
    elsewhere: findElsewhere(),
    findElsewhere,
  };
  all.push(added);
  Object.defineProperty(prototype, 'constructor', { writable: true, configurable: true, enumerable: false });
  show(added);
}

/** From now on, the code of a program runs, or other code. */
export function showConstructors(isOfProgram: boolean): void {
  if (isProgram === isOfProgram) return;
  isProgram = isOfProgram;
  for (const each of all) show(each);
}

/** What they are elsewhere has changed. */
export function renewConstructors(): void {
  for (const each of all) {
    each.elsewhere = each.findElsewhere();
    show(each);
  }
}
