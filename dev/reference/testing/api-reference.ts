import { fileURLToPath } from 'node:url';
import ts from 'typescript6';
import { commentOf, declarationsOf, membersOf, nameOf, sourceOf, undelimited } from './declarations.ts';
import type { Member } from './declarations.ts';
import { GENERATED } from './generated.ts';

/** An import path of the package, with its source and its page in `docs/reference/`. */
export interface EntryPoint {
  readonly specifier: string;
  readonly source: string;
  readonly page: string;
}

export const ENTRY_POINTS: readonly EntryPoint[] = [
  { specifier: 'lockstep', source: 'exports/index.ts', page: 'api.md' },
  { specifier: 'lockstep/vitest', source: 'gates/index.ts', page: 'api-vitest.md' },
  { specifier: 'lockstep/assert', source: 'exports/assert.ts', page: 'api-assert.md' },
  { specifier: 'lockstep/raft', source: 'exports/raft.ts', page: 'api-raft.md' },
  { specifier: 'lockstep/controllers', source: 'exports/controllers.ts', page: 'api-controllers.md' },
];

/** Types whose members the reference omits, because they are internal and users only pass the values on. */
const OPAQUE = new Set(['ProgramNode']);

/** One exported name of an entry point. */
export interface Export {
  readonly name: string;
  readonly kind: 'function' | 'class' | 'interface' | 'type' | 'constant';
  /** The title of the export's section, taken from the last `//` comment above its export statement. */
  readonly section: string;
  /** The export's declaration, or its overloads without their implementation. */
  readonly declarations: readonly ts.Statement[];
}

const sourceFileOf = ({ source }: EntryPoint): ts.SourceFile =>
  sourceOf(fileURLToPath(new URL(`../../../${source}`, import.meta.url)));

/** The exports of an entry point, in the order of its source. */
export function exportsOf(entry: EntryPoint): readonly Export[] {
  const source = sourceFileOf(entry);
  let section = 'Exports';
  return source.statements.flatMap((statement) => {
    const above = source.text.slice(statement.pos, statement.getStart());
    section = /^\/\/ (.*?)\.?$/m.exec(above)?.[1] ?? section;
    return exportedNames(statement).map((name) => {
      const all = declarationsOf(name, source);
      const [first] = all;
      if (first === undefined) throw new Error(`${entry.source}: cannot find the declaration of ${name}`);
      const declarations = ts.isFunctionDeclaration(first) && all.length > 1 ? all.slice(0, -1) : all;
      const isTypeOnly = ts.isExportDeclaration(statement) && statement.isTypeOnly;
      return { name, kind: kindOf(first, isTypeOnly), section, declarations };
    });
  });
}

function exportedNames(statement: ts.Statement): readonly string[] {
  if (ts.isExportDeclaration(statement)) {
    const { exportClause: list } = statement;
    if (list === undefined || !ts.isNamedExports(list))
      throw new Error(`list the names: ${statement.getText()}`);
    return list.elements.map(({ name }) => name.text);
  }
  return statement.getText().startsWith('export ') ? [nameOf(statement) ?? 'default'] : [];
}

function kindOf(declaration: ts.Statement, isTypeOnly: boolean): Export['kind'] {
  if (ts.isClassDeclaration(declaration)) return isTypeOnly ? 'interface' : 'class';
  if (ts.isInterfaceDeclaration(declaration)) return 'interface';
  if (ts.isTypeAliasDeclaration(declaration)) return 'type';
  if (!ts.isVariableStatement(declaration)) return 'function';
  const type = declaration.declarationList.declarations[0]?.type;
  return type !== undefined && ts.isFunctionTypeNode(type) ? 'function' : 'constant';
}

/** The doc comment at the top of an entry point's source. */
export function introductionOf(entry: EntryPoint): string {
  return undelimited(/^\/\*\*[^]*?\*\//.exec(sourceFileOf(entry).text)?.[0] ?? '');
}

/** The reference page of an entry point, as Markdown. */
export function apiReference(entry: EntryPoint): string {
  const exports = exportsOf(entry);
  const others = ENTRY_POINTS.filter((each) => each !== entry);
  const sections = [...new Set(exports.map(({ section }) => section))];
  const link = linkerFor(entry, exports);
  const blocks = [
    GENERATED,
    `# API reference: ${entry.specifier}`,
    prose(introductionOf(entry), link),
    `Other entry points: ${others.map(({ specifier, page }) => `[\`${specifier}\`](${page})`).join(', ')}.`,
    ...sections.flatMap((title) => {
      const own = exports.filter(({ section }) => section === title);
      const valuesFirst = [...own.filter(isValue), ...own.filter((each) => !isValue(each))];
      return [
        `## ${title}`,
        valuesFirst.map(({ name }) => link(name)).join(', '),
        ...valuesFirst.flatMap((each) => entryOf(each, link)),
      ];
    }),
  ];
  return `${blocks.filter((block) => block !== '').join('\n\n')}\n`;
}

const isValue = ({ kind }: Export): boolean => kind !== 'interface' && kind !== 'type';

/** Formats a name such as `System.nodes` as code, with a link if it starts with an export. */
type Linker = (name: string) => string;

function linkerFor(entry: EntryPoint, exports: readonly Export[]): Linker {
  const targetsIn = (page: string, list: readonly Export[]): (readonly [string, string])[] =>
    list.map(({ name, kind }) => [name, `${page}#${name.toLowerCase()}-${kind}`]);
  const targets = new Map([
    ...ENTRY_POINTS.slice(0, 1)
      .filter((main) => main !== entry)
      .flatMap((main) => targetsIn(main.page, exportsOf(main))),
    ...targetsIn('', exports),
  ]);
  return (name) => {
    const target = targets.get(name.split('.')[0] ?? '');
    // Readers cannot look up the owner of a member if it is not exported.
    return target === undefined ? code(name.replace(/^\w+\./, '')) : `[\`${name}\`](${target})`;
  };
}

function entryOf({ name, kind, declarations }: Export, link: Linker): readonly string[] {
  return [
    `### ${name} (${kind})`,
    ...declarations.flatMap((declaration) => [
      `\`\`\`ts\n${signatureOf(declaration).replace(nameOf(declaration) ?? name, name)}\n\`\`\``,
      prose(commentOf(declaration), link),
      ...(OPAQUE.has(name) ? [] : [memberList(declaration, link), ...variantsOf(declaration, link)]),
      kind === 'function' ? parameterTypes(declaration, link) : '',
    ]),
  ];
}

/** Returns a declaration's text without its body. A constant keeps its value if that is plain data. */
function signatureOf(declaration: ts.Statement): string {
  let end = declaration.end;
  if (ts.isFunctionDeclaration(declaration)) end = declaration.body?.pos ?? end;
  if (ts.isInterfaceDeclaration(declaration) || ts.isClassDeclaration(declaration))
    end = (declaration.typeParameters?.end ?? (declaration.name?.end ?? end) - 1) + 1;
  const text = declaration.getSourceFile().text.slice(declaration.getStart(), end);
  const value =
    ts.isVariableStatement(declaration) && declaration.declarationList.declarations[0]?.initializer;
  const isCode = typeof value === 'object' && /=>|\) \{|\): /.test(value.getText());
  return (isCode ? text.slice(0, value.pos - declaration.getStart() - ' ='.length) : text)
    .replace(/^export /, '')
    .replace(/;$/, '')
    .replace(/\breadonly (?=\w+\??:)/g, '');
}

function memberList(declaration: ts.Node, link: Linker): string {
  return membersOf(declaration)
    .map((member) => {
      const comment = prose(member.comment, link).replace(/\n(?=.)/g, '\n  ');
      return `- ${code(memberSignature(member))}${comment === '' ? '' : `: ${comment}`}`;
    })
    .join('\n');
}

function memberSignature({ node, isPartial }: Member): string {
  const hasBody = ts.isMethodDeclaration(node) || ts.isConstructorDeclaration(node) || ts.isAccessor(node);
  const text = node
    .getSourceFile()
    .text.slice(node.getStart(), (hasBody ? node.body?.pos : undefined) ?? node.end)
    .replace(/\/\*\*[^]*?\*\//g, '')
    .replace(/\s+/g, ' ')
    .replace(/\b(?:readonly|override) (?=\w+\??(?::| =))|this: void(?:, )?|;$/g, '')
    .replace(/\( /g, '(')
    .replace(/,? \)/g, ')');
  return isPartial ? text.replace(/^(\w+)\??/, '$1?') : text;
}

/** Returns the Markdown for the members of each named union variant that has no entry of its own. */
function variantsOf(declaration: ts.Statement, link: Linker): readonly string[] {
  if (!ts.isTypeAliasDeclaration(declaration) || !ts.isUnionTypeNode(declaration.type)) return [];
  return declaration.type.types.flatMap((variant) => {
    if (!ts.isTypeReferenceNode(variant)) return [];
    const name = variant.typeName.getText();
    const [named] = declarationsOf(name, variant.getSourceFile());
    if (named === undefined || link(name).startsWith('[')) return [];
    return [`${code(name)}: ${prose(commentOf(named), link)}`, memberList(named, link)];
  });
}

/** Links to the exported types in a signature, since a code block cannot have links. */
function parameterTypes(declaration: ts.Statement, link: Linker): string {
  const names = new Set(signatureOf(declaration).match(/(?<=[ <(])[A-Z]\w+/g));
  const links = [...names].map(link).filter((each) => each.startsWith('['));
  return links.length === 0 ? '' : `Types: ${links.join(', ')}.`;
}

const code = (text: string): string => (text.includes('`') ? `\`\` ${text} \`\`` : `\`${text}\``);

/** Converts a doc comment to Markdown, with one line for each paragraph. */
function prose(comment: string, link: Linker): string {
  return comment
    .split(/(^```[^]*?^```)/m)
    .map((part) =>
      part.startsWith('```')
        ? part
        : part
            .replace(/(?<=.)\n *(?=[^\n@-])/g, ' ')
            .replace(/\n*^@throws \{(\w+)\}(.*)/gm, '\n\nThrows {@link $1}$2.')
            .replace(/^@param (\w+)(.*)/gm, '`$1`:$2.')
            .replace(/\{@link ([\w.]+)\}/g, (_, name: string) => link(name))
            .replace(/`?\bdocs\/((?:[\w-]+\/)?([\w-]+\.md))`?/g, '[$2](../$1)'),
    )
    .join('')
    .trim();
}
