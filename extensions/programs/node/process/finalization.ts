import { program } from '../../runtime/current.ts';
import { ProgramLocal } from '../../runtime/program-local.ts';
import { expectFunction, expectObject } from '../internal/argument-errors.ts';

interface Registration {
  readonly target: object;
  readonly event: 'exit' | 'beforeExit';
  readonly listener: () => void;
}

const registrations = new ProgramLocal(() => new Set<Registration>());

function register(event: Registration['event'], target: unknown, callback: unknown): void {
  if (typeof target !== 'function') expectObject('obj', target);
  expectFunction('fn', callback);
  const listener = (): void => callback(target, event);
  registrations.get().add({ target, event, listener });
  program().process.once(event, listener);
}

/** `process.finalization`. No object is ever collected, so every callback that stays registered is called. */
export const finalization = {
  register: (target: unknown, callback: unknown): void => register('exit', target, callback),
  registerBeforeExit: (target: unknown, callback: unknown): void => register('beforeExit', target, callback),
  unregister(target: unknown): void {
    for (const each of registrations.get()) {
      if (each.target !== target) continue;
      program().process.off(each.event, each.listener);
      registrations.get().delete(each);
    }
  },
};
