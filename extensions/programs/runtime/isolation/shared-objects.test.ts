import { EventEmitter } from 'node:events';
import { expect, it } from 'vitest';
import { SharedObjects } from './shared-objects.ts';

function watching(...values: unknown[]): SharedObjects {
  const objects = new SharedObjects();
  for (const value of values) objects.watch(value);
  return objects;
}

const changedKeys = (objects: SharedObjects) => objects.changes().map(({ key }) => key);

it('undoes and reapplies additions, removals and repeated changes', () => {
  const original = { init: 1, stream: 1, stackTraceLimit: 1, same: NaN };
  const target: Record<string, unknown> = { ...original };
  const objects = watching(null, 1, target);
  const changes = [
    () => (target['init'] = 2),
    () => delete target['stream'],
    () => (target['captureRejections'] = 1),
    () => (target['init'] = 3),
    () => (target['stackTraceLimit'] = 2),
  ].flatMap((change) => {
    change();
    objects.watch(target);
    return objects.changes();
  });
  const changed = { ...target };
  expect(changes).toHaveLength(5);
  objects.undo(changes);
  expect({ target, changes: objects.changes() }).toEqual({ target: original, changes: [] });
  objects.apply(changes);
  expect(target).toEqual(changed);
  expect(objects.changes()).toEqual([]);
  Object.freeze(target);
  objects.undo(changes);
  expect(objects.changes()).toEqual([]);
});

it('compares accessors only for a suspect object, and never calls them', () => {
  const target = Object.defineProperty({}, 'a', { get: () => expect.unreachable(), configurable: true });
  const objects = watching(target);
  objects.apply([{ target, key: 'b', before: undefined, after: { value: 1 } }]);
  Object.defineProperty(target, 'a', { set() {} });
  expect({
    beforeSuspicion: changedKeys(objects),
    marksUnwatched: objects.markSuspect({}),
    marksWatched: objects.markSuspect(target),
    afterSuspicion: changedKeys(objects),
  }).toEqual({ beforeSuspicion: [], marksUnwatched: false, marksWatched: true, afterSuspicion: ['a'] });
});

it("watches a class's prototype chain and Node's settings, but not what Lockstep sets itself", () => {
  const [base, unrelated] = [{}, {}];
  const objects = watching(
    Object.assign(() => {}, { prototype: Object.create(base) as object }),
    { prototype: unrelated },
    Error,
    EventEmitter,
  );
  for (const each of [base, unrelated, Error]) Object.assign(each, { added: 1 });
  Object.assign(base, { constructor: 1 });
  EventEmitter.captureRejections = true;
  Error.stackTraceLimit += 1;
  const changes = objects.changes();
  objects.undo(changes);
  Error.stackTraceLimit -= 1;
  expect(changes.map(({ key }) => key).filter((key) => typeof key === 'string')).toEqual([
    'added',
    'added',
    'captureRejections',
  ]);
  expect(EventEmitter.captureRejections).toBe(false);
});
