import { readFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { SDK_OUTPUT } from './file-selection.ts';
import type { Selection } from './file-selection.ts';
import { filesAddedTo } from './overlay.ts';
import type { Overlay, Source } from './overlay.ts';
import type { GoModule, GoPackage, Target } from './packages.ts';
import type { ProbedPackage } from './probes.ts';
import { mayBePatched, patched } from './standard-library.ts';
import type { Toolchain } from './toolchain.ts';

/** The folder beside `go.mod` or `go.work` in which the compiler sees changed modules. Only the overlay has it. */
const COPIES = '_lockstep';

/** The end of a file name that restricts the file to Linux or to a processor. */
const PLATFORM_SUFFIX = /(_(?:linux|arm64|riscv64))(?=(?:_test)?\.)/;

/** Returns the name on disk of a file that {@link linuxOverlay} has renamed, in a text such as a stack trace. */
export function withOriginalNames(text: string): string {
  return text.replace(/(_(?:linux|arm64|riscv64))_(?=(?:_test)?\.)/g, '$1');
}

/**
 * The overlay with which a build for js/wasm compiles the selected files. It hides those that only js/wasm has, and
 * shows the others without their platform constraints. `probed` has other texts for the files of some packages.
 */
export function linuxOverlay(
  go: Toolchain,
  selections: readonly Selection[],
  probed: ReadonlyMap<string, ProbedPackage>,
  kind: Target['kind'] = 'program',
): Overlay {
  const changes = selections.map((each) => ({
    ...each,
    changed: changesOf(each, kind, probed.get(each.chosen.ImportPath)?.texts),
  }));
  // Go allows no overlay in its module cache, so a module with changes is replaced by a copy.
  const copied = new Map<string, GoModule>();
  for (const { chosen, changed } of changes)
    if (changed.size > 0 && chosen.Module !== undefined && go.isInModuleCache(chosen.Dir ?? ''))
      copied.set(chosen.Module.Path, chosen.Module);
  const copyOf = ({ Path }: GoModule): string => join(dirname(go.rootFile), COPIES, Path);

  const overlay = new Map<string, Source>();
  for (const { chosen, changed } of changes) {
    const { Dir: original = '', GoFiles = [], EmbedFiles = [] } = chosen;
    const module = copied.get(chosen.Module?.Path ?? '');
    const folder =
      module === undefined ? original : join(copyOf(module), relative(module.Dir ?? '', original));
    if (module !== undefined)
      for (const file of [...GoFiles, ...EmbedFiles])
        overlay.set(join(folder, file), { file: join(original, file) });
    for (const [file, source] of changed) overlay.set(join(folder, file), source);
  }
  for (const module of copied.values())
    overlay.set(join(copyOf(module), 'go.mod'), { file: module.GoMod ?? '' });
  if (copied.size > 0) overlay.set(go.rootFile, { text: withReplacements(go, [...copied.values()]) });
  return overlay;
}

/** Returns how messages show a path of the overlay: by its module if that is a copy, and else relative to the build. */
export function shownPath(go: Toolchain, path: string): string {
  return withOriginalNames(
    (path.split(sep + COPIES + sep)[1] ?? relative(go.folder, path)).replaceAll(sep, '/'),
  );
}

/** The files that turn a package's selection for js/wasm into the chosen one, by name. */
function changesOf(
  { chosen, onWasm }: Selection,
  kind: Target['kind'],
  texts: ReadonlyMap<string, string> = new Map(),
): ReadonlyMap<string, Source> {
  const { GoFiles: files = [] } = chosen;
  const { GoFiles: wasmFiles = [] } = onWasm;
  const isComplete = chosen.ImportPath === SDK_OUTPUT.path && files.includes(SDK_OUTPUT.file);
  const changes = new Map(isComplete ? [] : filesAddedTo(chosen.ImportPath, kind));
  for (const [file, text] of texts)
    if (wasmFiles.includes(file) || !files.includes(file)) changes.set(file, { text });
  for (const file of wasmFiles) if (!files.includes(file)) changes.set(file, 'hidden');
  const assembly = (chosen.SFiles ?? []).filter((file) => isPatchable(chosen, file));
  for (const file of [...files, ...assembly]) {
    const isForWasm = wasmFiles.includes(file) || assembly.includes(file);
    if (isForWasm && !isPatchable(chosen, file)) continue;
    const original = texts.get(file) ?? readFileSync(join(chosen.Dir ?? '', file), 'utf8');
    const text = isPatchable(chosen, file)
      ? patched(`${chosen.ImportPath}/${file}`, original, kind)
      : original;
    if (!isForWasm) changes.set(withoutPlatformSuffix(file), { text: withoutConstraints(text) });
    else if (text !== original) changes.set(file, { text });
  }
  return changes;
}

function isPatchable({ Standard, ImportPath }: GoPackage, file: string): boolean {
  return Standard === true && mayBePatched(`${ImportPath}/${file}`);
}

function withoutPlatformSuffix(file: string): string {
  return file.replace(PLATFORM_SUFFIX, '$1_');
}

/** Removes the build constraints before the package clause. A term such as `go1.21` stays: it sets the language version. */
export function withoutConstraints(source: string): string {
  const end = Math.max(0, source.search(/^package\s/m));
  const header = source.slice(0, end).replace(/^\/\/(?:go:build|\s*\+build)\s.*$/gm, (line) => {
    const [version] = line.startsWith('//go:') ? (/(?<!!)\bgo1\.\d+/.exec(line) ?? []) : [];
    return version === undefined ? '' : `//go:build ${version}`;
  });
  return header + source.slice(end);
}

/** The text of `go.mod` or `go.work` with these modules replaced. The paths are relative, because the binary records them. */
function withReplacements(go: Toolchain, modules: readonly GoModule[]): string {
  const replacements = modules.map(({ Path, Version }) => `-replace=${Path}@${Version}=./${COPIES}/${Path}`);
  return go.run([
    go.rootFile.endsWith('.mod') ? 'mod' : 'work',
    'edit',
    '-print',
    ...replacements,
    go.rootFile,
  ]);
}
