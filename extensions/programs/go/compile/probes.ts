import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { branchesOf } from './branches.ts';
import type { Branch } from './branches.ts';
import type { Selection } from './file-selection.ts';
import type { GoPackage } from './packages.ts';
import type { Toolchain } from './toolchain.ts';

/** A source file with a probe for each of its branches. */
export interface ProbedFile {
  readonly path: string;
  /** The name in reports of a file outside the user's module. */
  readonly name: string | null;
  readonly branches: readonly Branch[];
}

/**
 * A package with probes. Each sets one element of an array, whose address the package gives to the host when it is
 * initialized. They are built in even without `--coverage`, because a run of another binary could take another course.
 */
export interface ProbedPackage {
  /** In the order of their probes. */
  readonly files: readonly ProbedFile[];
  /** The texts that the compiler gets, by file name. */
  readonly texts: ReadonlyMap<string, string>;
}

/** The file that declares the array. It must be the first, or else variables that use probes are initialized later. */
const DECLARATIONS = '0.lockstep.go';

const GENERATED = /^\/\/ Code generated .* DO NOT EDIT\.\r?$/m;

/**
 * Adds probes to the packages of the user's module, and to those at or below the import paths `others`. Returns them by
 * import path, in the order of their numbers.
 * @throws {ProgramError} if one of `others` matches no package
 */
export function probePackages(
  go: Toolchain,
  selections: readonly Selection[],
  others: readonly string[],
): ReadonlyMap<string, ProbedPackage> {
  const packages = selections.map(({ chosen }) => chosen).filter(({ Standard }) => Standard !== true);
  const isBelow = ({ ImportPath }: GoPackage, path: string): boolean =>
    `${ImportPath}/`.startsWith(`${path}/`);
  const unknown = others.find((path) => !packages.some((each) => isBelow(each, path)));
  if (unknown !== undefined)
    throw go.error(
      `the option coverage names ${unknown}, but the program imports no such package outside the standard library.`,
    );
  const probed = packages.filter(
    (each) => each.Module?.Main === true || others.some((path) => isBelow(each, path)),
  );
  return new Map(probed.map((each, number) => [each.ImportPath, probePackage(each, number)]));
}

function probePackage(
  { Name, ImportPath, Module, Dir = '', GoFiles = [] }: GoPackage,
  number: number,
): ProbedPackage {
  const files: ProbedFile[] = [];
  const texts = new Map<string, string>();
  let count = 0;
  for (const file of GoFiles) {
    const source = readFileSync(join(Dir, file), 'utf8');
    const branches = GENERATED.test(source) ? [] : branchesOf(source);
    if (branches.length === 0) continue;
    files.push({
      path: join(Dir, file),
      name: Module?.Main === true ? null : `${ImportPath}/${file}`,
      branches,
    });
    texts.set(file, withProbes(source, branches, count));
    count += branches.length;
  }
  if (count > 0) texts.set(DECLARATIONS, declarations(Name ?? '', number, count));
  return { files, texts };
}

/** Inserts the probes with the indexes from `first` on. Every line stays where it is. */
export function withProbes(source: string, branches: readonly Branch[], first: number): string {
  const probes = branches
    .map(({ offset }, at) => ({ offset, index: first + at }))
    .sort((a, b) => a.offset - b.offset);
  const parts = probes.map(
    ({ offset, index }, at) =>
      `${source.slice(probes[at - 1]?.offset ?? 0, offset)}lockstepReached[${index}] = 1;`,
  );
  return parts.join('') + source.slice(probes.at(-1)?.offset ?? 0);
}

function declarations(name: string, number: number, count: number): string {
  return `package ${name}

import lockstepUnsafe "unsafe"

var lockstepReached [${count}]uint8

//go:wasmimport process probes
func lockstepProbes(number int32, reached lockstepUnsafe.Pointer)

func init() { lockstepProbes(${number}, lockstepUnsafe.Pointer(&lockstepReached)) }
`;
}
