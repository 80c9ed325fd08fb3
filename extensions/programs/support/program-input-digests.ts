import { isProgram } from '../../../platform/programs/loadable-process.ts';
import type { MachineInput, RecordedInputs } from '../../../platform/programs/recorded-inputs.ts';
import type { DefinedSystem } from '../../../sim/index.ts';
import type { ExternalInputs } from '../../../platform/external-inputs.ts';
import { digestOf } from '../../../platform/external-inputs.ts';

/** Parses what {@link nameOf} writes. */
const NAME = /^the (?:variable (?<variable>.*?) in the )?(?:file (?<path>\/.*)|option env)$/s;

/** The digests of file contents, which are the same objects in all runs. */
const contentDigests = new WeakMap<Uint8Array, string>();

/** Returns the inputs that a system's programs have read so far. */
export function inputsOfPrograms(system: DefinedSystem): ExternalInputs {
  return Object.fromEntries(
    [...recordersOf(system)].flatMap(([suffix, inputs]) =>
      inputs.all.map((input) => [nameOf(input) + suffix, digestIn(inputs, input)]),
    ),
  );
}

/** Returns the values that the named inputs of programs have here, even if no run has read them. */
export function currentInputsOfPrograms(system: DefinedSystem, names: readonly string[]): ExternalInputs {
  return Object.fromEntries(
    [...recordersOf(system)].flatMap(([suffix, inputs]) =>
      names.flatMap((name) => {
        const input = name.endsWith(suffix) ? inputNamed(name.slice(0, -suffix.length)) : null;
        return input === null ? [] : [[name, digestIn(inputs, input)]];
      }),
    ),
  );
}

/** Returns the recorder of each program by the end of its inputs' names. Programs with the same file are numbered. */
function recordersOf({ programs = [] }: DefinedSystem): ReadonlyMap<string, RecordedInputs> {
  const recorders = new Map<string, RecordedInputs>();
  for (const { file, inputs } of programs.filter(isProgram).flatMap((each) => each.inputs?.() ?? [])) {
    let suffix = ` of ${file}`;
    for (let number = 2; recorders.has(suffix); number += 1) suffix = ` of ${file} (${number})`;
    recorders.set(suffix, inputs);
  }
  return recorders;
}

function nameOf(input: MachineInput): string {
  const source = input.kind === 'option' ? 'the option env' : `the file ${input.path}`;
  return input.kind === 'file' ? source : `the variable ${input.variable} in ${source}`;
}

function inputNamed(name: string): MachineInput | null {
  const { variable, path } = NAME.exec(name)?.groups ?? {};
  if (variable === undefined) return path === undefined ? null : { kind: 'file', path };
  return path === undefined ? { kind: 'option', variable } : { kind: 'env-file', path, variable };
}

function digestIn(inputs: RecordedInputs, input: MachineInput): string {
  const value = inputs.valueOf(input);
  if (value === undefined) return '';
  if (typeof value === 'string') return digestOf(value);
  return contentDigests.getOrInsertComputed(value, () => digestOf(value));
}
