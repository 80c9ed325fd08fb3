import type { ArrowFunctionExpression, Function as FunctionNode, Node } from 'oxc-parser';

/** Calls `visit` for each child of a syntax node, with the name of the field that holds it. */
export function forEachChild(node: Node, visit: (child: Node, field: string) => void): void {
  for (const field in node) {
    const value: unknown = Reflect.get(node, field);
    if (typeof value !== 'object' || value === null) continue;
    if (!Array.isArray(value)) {
      if (isNode(value)) visit(value, field);
    } else for (const each of value as (Node | null)[]) if (each !== null) visit(each, field);
  }
}

function isNode(value: object): value is Node {
  return 'type' in value;
}

/** The variables that a pattern binds. */
function namesInPattern(pattern: Node | null | undefined): string[] {
  if (pattern?.type === 'Identifier') return [pattern.name];
  if (pattern?.type === 'ArrayPattern') return pattern.elements.flatMap(namesInPattern);
  if (pattern?.type === 'RestElement') return namesInPattern(pattern.argument);
  if (pattern?.type === 'AssignmentPattern') return namesInPattern(pattern.left);
  if (pattern?.type !== 'ObjectPattern') return [];
  return pattern.properties.flatMap((each) => namesInPattern(each.type === 'Property' ? each.value : each));
}

/** The variables that a statement declares directly. */
export function namesDeclaredBy(node: Node | null | undefined): string[] {
  if (node?.type === 'VariableDeclaration') return node.declarations.flatMap(({ id }) => namesInPattern(id));
  if (node?.type === 'ExportNamedDeclaration' || node?.type === 'ExportDefaultDeclaration')
    return namesDeclaredBy(node.declaration);
  const isNamed = node?.type === 'FunctionDeclaration' || node?.type === 'ClassDeclaration';
  return isNamed ? namesInPattern(node.id) : [];
}

/** The `var` declarations in a function's body, at any depth of its statements. */
function hoistedNames(node: Node, names: string[] = []): string[] {
  forEachChild(node, (child) => {
    if (child.type === 'VariableDeclaration' && child.kind === 'var') names.push(...namesDeclaredBy(child));
    else if (/Statement$|^SwitchCase$|^CatchClause$/.test(child.type)) hoistedNames(child, names);
  });
  return names;
}

/** Whether a node is a function declaration, a function expression or an arrow function. */
export function isFunction(node: Node): node is FunctionNode | ArrowFunctionExpression {
  return 'params' in node;
}

/** Returns the variables whose scope is this node: they are visible inside it but not outside. */
export function namesScopedTo(node: Node, parent: Node | null): readonly string[] {
  if (isFunction(node)) return [...namesInPattern(node.id), ...node.params.flatMap(namesInPattern)];
  if (node.type === 'BlockStatement' || node.type === 'StaticBlock' || node.type === 'Program') {
    const holdsVars = node.type !== 'BlockStatement' || (parent !== null && isFunction(parent));
    return [...node.body.flatMap(namesDeclaredBy), ...(holdsVars ? hoistedNames(node) : [])];
  }
  if (node.type === 'SwitchStatement')
    return node.cases.flatMap(({ consequent }) => consequent.flatMap(namesDeclaredBy));
  if (node.type === 'ForStatement') return namesDeclaredBy(node.init);
  if (node.type === 'ForInStatement' || node.type === 'ForOfStatement') return namesDeclaredBy(node.left);
  if (node.type === 'CatchClause') return namesInPattern(node.param);
  return node.type === 'ClassExpression' ? namesInPattern(node.id) : [];
}
