import type { Problem } from '../../../sim/format/yaml/problem.ts';

/** A template language. */
interface Language {
  /** Matches the language's placeholders and directives. One may end on a later line. */
  readonly mark: RegExp;
  /**
   * Matches a feature that distinguishes this language from others with the same placeholders, anywhere in
   * the file.
   */
  readonly sign?: RegExp;
  readonly rendered: string;
}

const BRACES = /\{\{.*?(?:\}\}|$)|\{([%#]).*?(?:\1\}|$)/;

/** The known template languages. A file belongs to the first whose `mark` and `sign` both match. */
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

/** Returns a problem if the file is an unrendered template, or else null. */
export function templateProblem(file: string, text: string): Problem | null {
  const languages = LANGUAGES.filter(({ sign }) => sign?.test(text) ?? true);
  for (const [index, line] of text.split('\n').entries()) {
    // Ignore comments, except for ytt's annotations.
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
