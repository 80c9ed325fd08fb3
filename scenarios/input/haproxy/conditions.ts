import { quoted } from './diagnostics.ts';
import type { Diagnostics } from './diagnostics.ts';
import type { Statement } from './words.ts';

/** An `.if` that has not ended. */
interface Block {
  readonly start: Statement;
  /** Whether the current branch applies. */
  isActive: boolean;
  /** Whether no later branch can apply. */
  isDecided: boolean;
}

/** The predicates that depend on HAProxy's build, with their values for the latest version with all features. */
const OF_BUILD: ReadonlyMap<string, boolean> = new Map([
  ['version_atleast', true],
  ['version_before', false],
  ['feature', true],
]);

/** Follows the conditional blocks of a file (section 2.4 of HAProxy's manual). */
export class Conditions {
  private readonly blocks: Block[] = [];
  private readonly environment: ReadonlyMap<string, string>;
  private readonly diagnostics: Diagnostics;

  constructor(environment: ReadonlyMap<string, string>, diagnostics: Diagnostics) {
    this.environment = environment;
    this.diagnostics = diagnostics;
  }

  /** Takes the next statement, and returns whether it is an ordinary one that applies. */
  admits(statement: Statement): boolean {
    const [keyword] = statement;
    const isActive = this.blocks.at(-1)?.isActive ?? true;
    if (keyword.text === '.if') this.blocks.push({ start: statement, isActive, isDecided: !isActive });
    else if (!['.elif', '.else', '.endif'].includes(keyword.text))
      return isActive && !keyword.text.startsWith('.');
    const block = keyword.text === '.endif' ? this.blocks.pop() : this.blocks.at(-1);
    if (block === undefined)
      this.diagnostics.error(keyword, `${quoted(keyword.text)} has no \`.if\` before it`);
    else if (keyword.text !== '.endif') {
      block.isActive = !block.isDecided && (keyword.text === '.else' || this.holds(statement));
      block.isDecided ||= block.isActive;
    }
    return false;
  }

  /** Reports the blocks that are open at the end of the file. */
  end(): void {
    for (const { start } of this.blocks) this.diagnostics.error(start[0], '`.if` has no `.endif`');
  }

  /** Replaces each predicate by 0 or 1, and then reduces the operators in the order of their precedence. */
  private holds(statement: Statement): boolean {
    const [keyword, ...words] = statement;
    const condition = words.map(({ text }) => text).join(' ');
    let rest = condition
      .replaceAll(/\b(\w+)\(([^()]*)\)/g, (_, name: string, list: string) =>
        this.predicate(name, list, statement),
      )
      .replaceAll(/-?\d+/g, (number) => (Number(number) === 0 ? '0' : '1'))
      .replaceAll(' ', '');
    for (let before = ''; before !== rest;) {
      before = rest;
      rest = rest.replace(/\(([01!&|]+)\)/, (_, inner: string) => valueOf(inner));
    }
    const value = rest === '' ? '0' : valueOf(rest);
    if (value === '?') this.diagnostics.error(keyword, `the condition ${quoted(condition)} cannot be read`);
    return value === '1';
  }

  private predicate(name: string, list: string, [keyword]: Statement): string {
    const [first = '', second = ''] = list.split(',');
    if (name === 'defined') return this.environment.has(first) ? '1' : '0';
    if (name === 'streq' || name === 'strneq') return (first === second) === (name === 'streq') ? '1' : '0';
    const assumed = OF_BUILD.get(name);
    if (assumed === undefined) return '?';
    const text = quoted(`${name}(${list})`);
    this.diagnostics.doubt(keyword, `${text} depends on your HAProxy, and counts as ${String(assumed)} here`);
    return assumed ? '1' : '0';
  }
}

/** Evaluates an expression without parentheses to `0` or `1`, or to `?` if it is malformed. */
function valueOf(expression: string): string {
  const terms = expression.split('||').map((term) => term.split('&&'));
  if (!terms.flat().every((factor) => /^!*[01]$/.test(factor))) return '?';
  const isTrue = (factor: string): boolean => factor.endsWith('1') === (factor.length % 2 === 1);
  return terms.some((factors) => factors.every(isTrue)) ? '1' : '0';
}
