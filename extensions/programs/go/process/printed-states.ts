import { stateJson } from '../../runtime/program-process.ts';
import { programOf } from '../../runtime/program-states.ts';
import type { ProgramProcess } from '../../../../platform/programs/loadable-process.ts';
import type { GoOutput, Reported } from './output.ts';

/** The output of each running Go program, by the object that the program exports. */
const outputs = new WeakMap<object, GoOutput>();

/** Starts keeping the states that a program prints, and returns the object that it exports. */
export function exportsOf(output: GoOutput): Reported {
  outputs.set(output.reported, output);
  output.takeOverwritten();
  return output.reported;
}

/** Returns the hooks with which a process shows the states that it has printed and overwritten within one step. */
export function printedStates(
  process: Pick<ProgramProcess, 'settled'>,
  stateOf: ((reported: never) => unknown) | undefined,
): Pick<ProgramProcess, 'settled' | 'statesBefore'> {
  const earlier = new WeakMap<object, readonly Reported[]>();
  const convert = (reported: Reported): readonly unknown[] => {
    try {
      return [JSON.parse(stateJson(stateOf?.(reported as never) ?? null))];
    } catch {
      // The function need only fit the states between steps.
      return [];
    }
  };
  return {
    settled(before) {
      const after = process.settled(before);
      const overwritten = outputs.get(programOf(after)?.exports as object)?.takeOverwritten() ?? [];
      if (after !== before && overwritten.length > 0) earlier.set(after as object, overwritten);
      return after;
    },
    statesBefore: (state) => earlier.get(state as object)?.flatMap(convert) ?? [],
  };
}
