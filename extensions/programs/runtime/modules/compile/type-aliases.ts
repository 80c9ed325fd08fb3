import type { Expression, Program, TSType } from 'oxc-parser';
import { library } from '../../../../../platform/source/libraries.ts';

/** For each kind of type that has its own design-time type, a short TypeScript type with the same metadata. */
const KEYWORDS: Readonly<Partial<Record<TSType['type'], string>>> = {
  TSStringKeyword: 'string',
  TSTemplateLiteralType: 'string',
  TSNumberKeyword: 'number',
  TSBooleanKeyword: 'boolean',
  TSBigIntKeyword: 'bigint',
  TSSymbolKeyword: 'symbol',
  TSArrayType: '[]',
  TSTupleType: '[]',
  TSFunctionType: '(() => 0)',
};

const ALIAS = /\btype\s+[\p{ID_Continue}$]+\s*[=<]/u;

/**
 * Replaces the references to a file's own type aliases with the kind of type that they stand for, such as `string`. `tsc`
 * resolves aliases for decorator metadata, and the compiler that Lockstep uses does not. All lines stay where they are.
 */
export function inlineTypeAliases(text: string, lang: 'ts' | 'tsx', strictNullChecks: boolean): string {
  if (!text.includes('@') || !ALIAS.test(text)) return text;
  const { parseSync, Visitor } = library('oxc-parser');
  const { program, errors } = parseSync(`module.${lang}`, text, { lang, preserveParens: false });
  if (errors.length > 0) return text;
  const types = new LocalTypes(program, strictNullChecks);
  const edits: { readonly start: number; readonly end: number; readonly kind: string }[] = [];
  const replace = (type: TSType): void => {
    if (type.type === 'TSUnionType') type.types.forEach(replace);
    const kind = type.type === 'TSTypeReference' && types.isAlias(type) ? types.kindOf(type) : undefined;
    if (kind !== undefined) edits.push({ start: type.start, end: type.end, kind });
  };
  new Visitor({ TSTypeAnnotation: ({ typeAnnotation }) => replace(typeAnnotation) }).visit(program);
  let [result, copied] = ['', 0];
  for (const { start, end, kind } of edits.sort((a, b) => a.start - b.start)) {
    if (start < copied) continue;
    const lineBreaks = text.slice(start, end).replace(/[^\n]/g, '');
    result += text.slice(copied, start) + (lineBreaks + kind).padEnd(end - start);
    copied = end;
  }
  return result + text.slice(copied);
}

/** Returns the kind that all members have, or undefined if they differ. */
function commonKind(kinds: readonly (string | undefined)[]): string | undefined {
  return new Set(kinds).size === 1 ? kinds[0] : undefined;
}

/** Returns the kind of a literal, or undefined for any other expression. */
function kindOfValue(value: { readonly type: string } | null): string | undefined {
  const expression = value as Expression | null;
  if (expression?.type === 'TemplateLiteral') return 'string';
  if (expression?.type === 'UnaryExpression' && expression.operator === '-')
    return kindOfValue(expression.argument);
  const kind = expression?.type === 'Literal' ? typeof expression.value : 'object';
  return kind === 'object' ? undefined : kind;
}

/** The type aliases and constants at the top level of a file. */
class LocalTypes {
  private readonly aliases = new Map<string, TSType>();
  private readonly constants = new Map<string, Expression>();
  private readonly strictNullChecks: boolean;

  constructor({ body }: Program, strictNullChecks: boolean) {
    this.strictNullChecks = strictNullChecks;
    for (const statement of body) {
      const declared = statement.type === 'ExportNamedDeclaration' ? statement.declaration : statement;
      if (declared?.type === 'TSTypeAliasDeclaration')
        this.aliases.set(declared.id.name, declared.typeAnnotation);
      if (declared?.type !== 'VariableDeclaration') continue;
      for (const { id, init } of declared.declarations)
        if (id.type === 'Identifier' && init !== null) this.constants.set(id.name, init);
    }
  }

  isAlias({ typeName }: TSType & { readonly type: 'TSTypeReference' }): boolean {
    return typeName.type === 'Identifier' && this.aliases.has(typeName.name);
  }

  /** Returns a type of {@link KEYWORDS}, or undefined if the metadata is `Object`. `within` has the enclosing aliases. */
  kindOf(type: TSType, within: readonly string[] = []): string | undefined {
    if (type.type === 'TSTypeReference') {
      const name = type.typeName.type === 'Identifier' ? type.typeName.name : '';
      const aliased = this.aliases.get(name);
      if (aliased === undefined) return name === 'Array' || name === 'ReadonlyArray' ? '[]' : undefined;
      return within.includes(name) ? undefined : this.kindOf(aliased, [...within, name]);
    }
    if (type.type === 'TSLiteralType') return kindOfValue(type.literal);
    if (type.type === 'TSUnionType') {
      const isDropped = (each: TSType): boolean =>
        !this.strictNullChecks && (each.type === 'TSNullKeyword' || each.type === 'TSUndefinedKeyword');
      return commonKind(
        type.types.filter((each) => !isDropped(each)).map((each) => this.kindOf(each, within)),
      );
    }
    // A branded type, such as `string & { brand: 'id' }`.
    if (type.type === 'TSIntersectionType')
      return type.types.map((each) => this.kindOf(each, within)).find(Boolean);
    if (type.type === 'TSTypeOperator')
      return type.operator === 'readonly' ? this.kindOf(type.typeAnnotation, within) : undefined;
    if (type.type === 'TSIndexedAccessType') return this.kindOfMembers(type.objectType);
    return KEYWORDS[type.type];
  }

  /** Returns the kind of the values of a constant array or object, for types such as `(typeof ROLES)[number]`. */
  private kindOfMembers(type: TSType): string | undefined {
    if (type.type !== 'TSTypeQuery' || type.exprName.type !== 'Identifier') return undefined;
    let value = this.constants.get(type.exprName.name);
    while (value?.type === 'TSAsExpression' || value?.type === 'TSSatisfiesExpression')
      value = value.expression;
    if (value?.type === 'ArrayExpression') return commonKind(value.elements.map(kindOfValue));
    if (value?.type !== 'ObjectExpression') return undefined;
    return commonKind(
      value.properties.map((each) => (each.type === 'Property' ? kindOfValue(each.value) : undefined)),
    );
  }
}
