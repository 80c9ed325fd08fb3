import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript6';
import { joinPath } from '../../../reports/paths.ts';
import { ROOT, SOURCE_FOLDERS } from '../../documents/testing/readme.ts';

/** Stands for a part of a text that only a run knows. */
export const ANY = '…';

/** What a reason does to a result. */
export type ReasonOutcome = 'violated' | 'vacuous' | 'incomplete' | 'warning';

/** One thing that Lockstep can say against a result. */
export interface Reason {
  readonly outcome: ReasonOutcome;
  readonly text: string;
  /** The first of its possible hints, or ''. */
  readonly remedy: string;
}

/** The functions of `claim.ts` that create a claim. */
const OUTCOMES: Readonly<Record<string, ReasonOutcome>> = {
  failure: 'violated',
  untested: 'vacuous',
  gap: 'incomplete',
  missed: 'incomplete',
  missedByChance: 'incomplete',
  warning: 'warning',
};

/** Returns the reason of each call of those functions, with one for each alternative of its second argument. */
export function reasonsInSource(): readonly Reason[] {
  const files = SOURCE_FOLDERS.flatMap((folder) =>
    readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' }).map((file) =>
      joinPath(folder, file),
    ),
  )
    .filter(
      (path) =>
        path.endsWith('.ts') && !/\.test\.ts$|\/(?:testing|node_modules)\/|^reports\/out\//.test(path),
    )
    .sort()
    .map((path) => ({ path, text: readFileSync(join(ROOT, path), 'utf8') }));
  const exported = new Map(
    files.flatMap(({ text }) =>
      Array.from(
        text.matchAll(/^export const (\w+) = '(.*)';$/gm),
        ([, name, value]) => [name, value] as const,
      ),
    ),
  );
  const reasons = files.flatMap(({ path, text }) => {
    const [, names] = /^import \{([^}]*)\} from '[^']*\/claim\.ts';/m.exec(text) ?? [];
    if (names === undefined) return [];
    const file = ts.createSourceFile(path, text, ts.ScriptTarget.Latest, true);
    const imported = names.split(',').map((name) => name.trim());
    return callsIn(file)
      .filter(({ expression }) => imported.includes(expression.getText()))
      .flatMap((call) => reasonsOf(call, exported));
  });
  return [...new Map(reasons.map((each) => [`${each.outcome} ${each.text}`, each])).values()];
}

/** Whether a sentence of a report has this reason. */
export function hasReason(sentence: string, { text }: Pick<Reason, 'text'>): boolean {
  const parts = text.split(ANY).map((part) => RegExp.escape(part));
  return new RegExp(parts.join('.*'), 's').test(sentence);
}

function callsIn(node: ts.Node): readonly ts.CallExpression[] {
  return [...(ts.isCallExpression(node) ? [node] : []), ...node.getChildren().flatMap(callsIn)];
}

function reasonsOf(call: ts.CallExpression, exported: ReadonlyMap<string, string>): readonly Reason[] {
  const outcome = OUTCOMES[call.expression.getText()];
  if (outcome === undefined) return [];
  const [[subject = ANY] = [], reasons = [], remedies = []] = call.arguments.map((each) =>
    textsOf(each, exported),
  );
  // A hint that consists mostly of a run's values says nothing without them.
  const remedy = (remedies.find((each) => each !== ANY) ?? '').replace(
    /^…\.? |^(?:Did you|The last|It has read).*/,
    '',
  );
  return reasons
    .map((reason) => `${subject}${outcome === 'warning' ? '' : ','} ${reason}`.replace(/…(?:[ .:]?…)+/g, ANY))
    // Such a call only passes on what another place has said.
    .filter((text) => /\w/.test(text))
    .map((text) => ({ outcome, text, remedy }));
}

/** Returns the texts that an expression can have, as far as its constants show them. */
function textsOf(node: ts.Node, exported: ReadonlyMap<string, string>): readonly string[] {
  const of = (other: ts.Node): readonly string[] => textsOf(other, exported);
  if (ts.isStringLiteralLike(node)) return [node.text];
  if (ts.isConditionalExpression(node)) return [...new Set([...of(node.whenTrue), ...of(node.whenFalse)])];
  if (ts.isTemplateExpression(node)) {
    const parts = node.templateSpans.map(({ expression, literal }) => {
      const [only, ...others] = of(expression);
      return (others.length === 0 ? only : ANY) + literal.text;
    });
    return [node.head.text + parts.join('')];
  }
  if (ts.isCallExpression(node)) {
    const called = constantOf(node.expression);
    return called !== undefined && ts.isArrowFunction(called) ? of(called.body) : [ANY];
  }
  if (ts.isElementAccessExpression(node)) {
    const table = constantOf(node.expression);
    if (table !== undefined && ts.isObjectLiteralExpression(table))
      return table.properties.filter(ts.isPropertyAssignment).flatMap(({ initializer }) => of(initializer));
  }
  const value = constantOf(node);
  return value === undefined ? [exported.get(node.getText()) ?? ANY] : of(value);
}

/** Returns the value of the nearest constant with the name of an identifier. */
function constantOf(name: ts.Node): ts.Expression | undefined {
  if (!ts.isIdentifier(name)) return undefined;
  for (
    let scope: ts.Node | undefined = name;
    scope !== undefined;
    scope = scope.parent as ts.Node | undefined
  ) {
    if (ts.isFunctionLike(scope) && scope.parameters.some((each) => each.name.getText() === name.text)) break;
    if (!ts.isBlock(scope) && !ts.isSourceFile(scope)) continue;
    const found = scope.statements
      .filter(ts.isVariableStatement)
      .flatMap(({ declarationList }) => [...declarationList.declarations])
      .find((each) => each.name.getText() === name.text);
    if (found !== undefined) return found.initializer;
  }
  return undefined;
}
