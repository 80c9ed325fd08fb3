import { existsSync } from 'node:fs';
import { dirname, join, posix, relative, resolve } from 'node:path';
import { guardUnexported } from '../../node/api/guard-api.ts';
import type { EarlierRelease, PatchedFiles } from '../../../../platform/programs/loadable-process.ts';
import { loadProgramCode, withNext } from '../modules/code.ts';
import type { Code, CodeOptions } from '../modules/code.ts';
import { packageRootOf } from '../modules/project-layout.ts';
import { openScriptView } from '../../view/script-view.ts';
import { pathOf } from '../program-options.ts';
import type { ProgramOptions } from '../program-options.ts';
import { resolveStart } from './start-command.ts';
import { gap } from '../../../../sim/checks/property/claim.ts';
import { recordClaim } from '../../properties/audit/node-claims.ts';
import { withSkippedSteps } from './skipped-steps.ts';
import { knownSecrets } from '../../../../platform/secrets/secrets.ts';
import { smallFile } from '../../../../platform/secrets/env-files.ts';
import { utf8Of } from '../../../../platform/source/decode-text.ts';

/** Whether a string is a command rather than a path: it has several words, and no such file exists. */
export function isCommand(text: string, folder: string | undefined): boolean {
  const path = pathOf(text, folder);
  return /\s/.test(text) && !['', '.js', '.ts'].some((extension) => existsSync(path + extension));
}

/**
 * Loads the code for `program(entry, options)`, including its next version or earlier release. `folder` is
 * the folder of the module that calls `program`.
 */
export async function programCode(...call: Parameters<typeof loadVersions>): Promise<Code> {
  const [, { envFile = [] }, folder = ''] = call;
  const secrets = knownSecrets();
  secrets.addFolder(packageRootOf(resolve(folder)));
  const code = await loadVersions(...call);
  for (const name of [envFile, code.command?.envFiles ?? []].flat()) {
    const file = code.project?.fileAt(posix.resolve(code.directory ?? '/', name));
    if (typeof file !== 'string') continue;
    // The program would misread a file in another encoding.
    utf8Of(smallFile(file), file);
    secrets.addFile(file);
  }
  return code;
}

async function loadVersions(
  entry: string,
  options: ProgramOptions,
  folder: string | undefined,
  earlier?: EarlierRelease,
  patched?: PatchedFiles,
): Promise<Code> {
  const { next, cwd, addons = [], coverage = [], replace = {}, env, envFile = [], files = {} } = options;
  const common: CodeOptions = {
    ...(folder !== undefined && { namedIn: folder }),
    addons,
    coverage,
    patched,
    replacements: Object.fromEntries(
      Object.entries(replace).map(([name, file]) => [name, pathOf(file, folder)]),
    ),
  };
  const directory = cwd === undefined ? packageRootOf(resolve(folder ?? '')) : pathOf(cwd, folder);
  const manifest = join(packageRootOf(directory), 'package.json');
  const path = isCommand(entry, folder) ? manifest : pathOf(entry, folder);

  const codeOfFile = (file: string): Code =>
    loadProgramCode(file, {
      ...common,
      ...(cwd !== undefined && { cwd: counterpartOf(directory, path, file) }),
    });
  const codeOfCommand = (command: string, startedIn: string): Code => {
    const start = resolveStart(command, startedIn, env);
    // An earlier release takes untracked env files from the working tree.
    const folders = [start.cwd, resolve(directory, relative(startedIn, start.cwd))];
    const exists = (file: string): boolean =>
      file in files || folders.some((each) => existsSync(resolve(each, file)));
    const envFiles = start.envFiles
      .filter((each) => !each.isOptional || exists(each.path))
      .map((each) => each.path);
    const code = loadProgramCode(start.file, {
      ...common,
      cwd: start.cwd,
      preloads: start.preloads,
      ...(start.mode && { mode: start.mode }),
      command: { args: start.args, env: start.env, envFiles },
    });
    // An earlier release has been built for this campaign.
    return startedIn === directory ? withSkippedSteps(code, start.file, start.skipped) : code;
  };
  const current = (text: string): Code =>
    isCommand(text, folder)
      ? codeOfCommand(text, directory)
      : withSkippedSteps(codeOfFile(pathOf(text, folder)), pathOf(text, folder));

  await guardUnexported();
  const released = (await earlier?.program(path, openScriptView)) ?? null;
  if (released === null && earlier !== undefined && next === undefined) return withoutRelease(current(entry));
  if (released === null)
    return next === undefined ? current(entry) : withNext(current(entry), { code: current(next) });
  const old = isCommand(entry, folder)
    ? codeOfCommand(entry, counterpartOf(directory, path, released))
    : codeOfFile(released);
  const code = current(next ?? entry);
  const envFiles = [envFile, old.command?.envFiles ?? []]
    .flat()
    .map((each) => posix.resolve(old.directory ?? '/', each));
  if (code.project !== undefined) old.project?.takeEnvFilesFrom(code.project, envFiles);
  // The files of an earlier release are not the user's to improve.
  return withNext({ ...old, measure: undefined }, { code });
}

/**
 * Maps a folder to its counterpart in another version of the project. `file` and `otherFile` are the same
 * file in the two versions, and locate their package roots.
 */
function counterpartOf(folder: string, file: string, otherFile: string): string {
  return resolve(packageRootOf(dirname(otherFile)), relative(packageRootOf(dirname(file)), folder));
}

/** Marks code whose earlier release was not found, so that its upgrade is not tested. */
function withoutRelease(code: Code): Code {
  const remedy =
    "If it has moved, name both files: program('./old.ts', { next: './new.ts' }). If it is new, list the other nodes in the system's deployment.";
  return {
    ...code,
    start() {
      recordClaim((node) =>
        gap(`the upgrade of ${node}`, 'because the earlier release lacks its program', remedy),
      );
      return code.start();
    },
  };
}
