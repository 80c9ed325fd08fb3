import { dirname } from 'node:path';
import ts from 'typescript6';

const root = new URL('../../..', import.meta.url).pathname;

/** A cache of parsed library, package and repository files, which all compiler programs share read-only. */
const parsed = new Map<string, ts.SourceFile | undefined>();

/** Each module's configuration, and its latest program, from which the next one takes the resolved imports. */
const projects = new Map<string, { config: ts.ParsedCommandLine; program: ts.Program }>();

/**
 * Type-checks an in-memory file as if it were in a module of the repository, with that module's
 * `tsconfig.json`, and returns errors such as `TS2307 Cannot find module …`. The module's other files and its
 * referenced projects are read from their real sources.
 */
export function compilerErrors(filePath: string, code: string): string[] {
  const module = dirname(filePath);
  const planted = root + filePath;
  const previous = projects.get(module);
  const config = previous?.config ?? readProject(`${root}${module}/tsconfig.json`);
  const options = config.options;
  const disk = ts.createCompilerHost(options);
  const host = {
    ...disk,
    fileExists: (name: string) => name === planted || disk.fileExists(name),
    readFile: (name: string) => (name === planted ? code : disk.readFile(name)),
    getSourceFile: (name: string, version: ts.ScriptTarget | ts.CreateSourceFileOptions) => {
      if (name === planted) return ts.createSourceFile(name, code, version, true);
      if (!parsed.has(name)) parsed.set(name, disk.getSourceFile(name, version));
      return parsed.get(name);
    },
    // As in an editor, referenced projects need not be built. The compiler supports this method, but its
    // types omit it.
    useSourceOfProjectReferenceRedirect: () => true,
  };
  const program = ts.createProgram({
    rootNames: [...config.fileNames, planted],
    options,
    projectReferences: config.projectReferences ?? [],
    host,
    ...(previous && { oldProgram: previous.program }),
  });
  projects.set(module, { config, program });
  const file = program.getSourceFile(planted);
  return [
    ...program.getOptionsDiagnostics(),
    ...program.getGlobalDiagnostics(),
    ...program.getSyntacticDiagnostics(file),
    ...program.getSemanticDiagnostics(file),
  ]
    .filter((each) => each.file === undefined || each.file.fileName === planted)
    .map(({ code, messageText }) => `TS${code} ${ts.flattenDiagnosticMessageText(messageText, ' ')}`);
}

function readProject(file: string): ts.ParsedCommandLine {
  const config = ts.getParsedCommandLineOfConfigFile(file, undefined, {
    ...ts.sys,
    onUnRecoverableConfigFileDiagnostic: ({ messageText }) => {
      throw new Error(ts.flattenDiagnosticMessageText(messageText, ' '));
    },
  });
  if (config === undefined) throw new Error(`${file} is not a project`);
  // TypeScript 6 drops the library of the project's edition, which it knows only as ESNext.
  config.options.lib?.unshift('lib.esnext.d.ts');
  return config;
}
