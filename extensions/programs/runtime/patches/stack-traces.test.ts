import { expect, it } from 'vitest';
import { installStackTraces } from './stack-traces.ts';

it.each([
  ['stackTraceLimit', 77],
  ['prepareStackTrace', () => ''],
])('keeps a change of only Error.%s with its program', (name, value) => {
  const [changer, other] = [
    { sourceLocations: null, stackSettings: null },
    { sourceLocations: null, stackSettings: null },
  ];
  installStackTraces(changer);
  Reflect.set(Error, name, value);
  const seen = [other, changer, null].map((program) => {
    installStackTraces(program);
    return Reflect.get(Error, name) === value;
  });
  expect(seen).toEqual([false, true, false]);
  expect(other.stackSettings).toBeNull();
});
