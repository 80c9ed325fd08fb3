import type { Problem } from '../../sim/format/yaml/problem.ts';

/** A language of templates. */
interface Language {
  /** What stands in its files in place of a value or around a part. It may end in a later line. */
  readonly mark: RegExp;
  /** What the whole file has only if it is in this language, where others have the same marks. */
  readonly sign?: RegExp;
  readonly rendered: string;
}

const BRACES = /\{\{.*?(?:\}\}|$)|\{([%#]).*?(?:\1\}|$)/;

/** A file is in the first language of which it has a mark and the sign. */
const LANGUAGES: readonly Language[] = [
  { mark: BRACES, sign: /\{\{[^}]*(\.(Values|Release|Chart)\b|\binclude ")/, rendered: 'with helm template' },
  { mark: BRACES, sign: /\{[%#]/, rendered: 'with Jinja, as Ansible does' },
  { mark: BRACES, rendered: 'with the program that it is written for' },
  { mark: /<%.*?(?:%>|$)/, rendered: 'with ERB, as Puppet and Chef do' },
  { mark: /%\{~? *(?:if|else|endif|for|endfor)\b.*?\}/, rendered: "with Terraform's templatefile" },
  {
    mark: /#@(?:(?:assert|data|library|overlay|schema|template|yaml)\/| *(?:load\(|(?:def|if|elif|for)\b.*:|else:|end\b)).*|(?<=[:-]\s+)#@ .*/,
    rendered: 'with ytt',
  },
];

/** Complains of a file from which the real one is still to be made; null for any other. */
export function templateProblem(file: string, text: string): Problem | null {
  const languages = LANGUAGES.filter(({ sign }) => sign?.test(text) ?? true);
  for (const [index, line] of text.split('\n').entries()) {
    // Comments have no effect, but those of ytt.
    const content = line.replace(/(^|\s)#(?!@).*/, '');
    for (const { mark, rendered } of languages) {
      const found = mark.exec(content);
      if (found === null) continue;
      return {
        file,
        line: index + 1,
        column: found.index + 1,
        path: '',
        found: found[0].trimEnd(),
        expected: `values: this is a template, which has to be rendered first, ${rendered}, and the result to be checked`,
        nearest: null,
      };
    }
  }
  return null;
}
