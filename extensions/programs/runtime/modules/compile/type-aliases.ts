import type { Expression, TSType } from 'oxc-parser';
import { library } from '../../../../../platform/source/libraries.ts';
import { parseTypeScript } from './declared-types.ts';
import type { DeclaredTypes, ProjectTypes } from './declared-types.ts';
import type { CompilerOptions } from './transpile.ts';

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

/**
 * Replaces the references to a project's type aliases with the kind of type that they stand for, such as `string`. `tsc`
 * resolves aliases for decorator metadata, and the compiler that Lockstep uses does not. All lines stay where they are.
 */
export function inlineTypeAliases(
  path: string,
  text: string,
  options: CompilerOptions,
  types: ProjectTypes,
): string {
  const hasMetadata = options.experimentalDecorators === true && options.emitDecoratorMetadata === true;
  const program = hasMetadata && text.includes('@') ? parseTypeScript(path, text) : null;
  if (program === null) return text;
  const file = types.of(path, program);
  const isStrict = options.strictNullChecks ?? options.strict ?? false;
  const edits: { readonly start: number; readonly end: number; readonly kind: string }[] = [];
  const replace = (type: TSType): void => {
    if (type.type === 'TSUnionType') type.types.forEach(replace);
    const kind = file.alias(nameOf(type)) && kindOf(type, file, isStrict, []);
    if (kind !== undefined) edits.push({ start: type.start, end: type.end, kind });
  };
  new (library('oxc-parser').Visitor)({
    TSTypeAnnotation: ({ typeAnnotation }) => replace(typeAnnotation),
  }).visit(program);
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

/** Returns the name to which a type refers, or an empty string. */
function nameOf(type: TSType): string {
  return type.type === 'TSTypeReference' && type.typeName.type === 'Identifier' ? type.typeName.name : '';
}

/** Returns a type of {@link KEYWORDS}, or undefined if the metadata is `Object`. `within` has the enclosing aliases. */
function kindOf(
  type: TSType,
  file: DeclaredTypes,
  isStrict: boolean,
  within: readonly TSType[],
): string | undefined {
  const kindOfPart = (part: TSType): string | undefined => kindOf(part, file, isStrict, within);
  if (type.type === 'TSTypeReference') {
    const aliased = file.alias(nameOf(type));
    if (aliased === undefined) return ['Array', 'ReadonlyArray'].includes(nameOf(type)) ? '[]' : undefined;
    const { node } = aliased;
    return within.includes(node) ? undefined : kindOf(node, aliased.file, isStrict, [...within, node]);
  }
  if (type.type === 'TSLiteralType') return kindOfValue(type.literal);
  if (type.type === 'TSUnionType') {
    const isKept = (each: TSType): boolean =>
      isStrict || (each.type !== 'TSNullKeyword' && each.type !== 'TSUndefinedKeyword');
    return commonKind(type.types.filter(isKept).map(kindOfPart));
  }
  // A branded type, such as `string & { brand: 'id' }`.
  if (type.type === 'TSIntersectionType') return type.types.map(kindOfPart).find(Boolean);
  if (type.type === 'TSTypeOperator')
    return type.operator === 'readonly' ? kindOfPart(type.typeAnnotation) : undefined;
  if (type.type === 'TSIndexedAccessType') return kindOfMembers(type.objectType, file);
  return KEYWORDS[type.type];
}

/** Returns the kind of the values of a constant array or object, for types such as `(typeof ROLES)[number]`. */
function kindOfMembers(type: TSType, file: DeclaredTypes): string | undefined {
  if (type.type !== 'TSTypeQuery' || type.exprName.type !== 'Identifier') return undefined;
  let value = file.constant(type.exprName.name)?.node;
  while (value?.type === 'TSAsExpression' || value?.type === 'TSSatisfiesExpression')
    value = value.expression;
  if (value?.type === 'ArrayExpression') return commonKind(value.elements.map(kindOfValue));
  if (value?.type !== 'ObjectExpression') return undefined;
  return commonKind(
    value.properties.map((each) => (each.type === 'Property' ? kindOfValue(each.value) : undefined)),
  );
}
