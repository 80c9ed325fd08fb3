import { Scalar, visit } from 'yaml';
import { loadYaml, parseYaml } from '../../../sim/format/yaml/load-yaml.ts';
import type { LoadedYaml } from '../../../sim/format/yaml/load-yaml.ts';
import type { FileDiagnostic } from '../../../sim/index.ts';
import { templateProblem } from './template.ts';

/** Matches the start of each document after the first. */
const DOCUMENT_START = /^(?=---\s)/m;

/** Returns the first syntax error of a text with several documents. Further ones are usually its consequences. */
export function firstSyntaxError(text: string): readonly FileDiagnostic[] {
  const documents = text.split(DOCUMENT_START);
  const load = (document: string): LoadedYaml => loadYaml(document, 'object', { allowsDuplicates: true });
  const at = documents.findIndex((document) => 'mistakes' in load(document));
  const loaded = load(documents.slice(0, at).join('').replaceAll(/[^\n]/g, '') + (documents[at] ?? ''));
  return 'mistakes' in loaded ? [loaded.mistakes[0]] : [];
}

/** Whether a manifest has placeholders outside its quoted and block scalars, in which a rendered one may have them too. */
export function isTemplate(text: string): boolean {
  return text.split(DOCUMENT_START).some((document) => {
    let [outside, from] = ['', 0];
    visit(parseYaml(document), {
      Scalar(_key, { type, range }) {
        if (type === Scalar.PLAIN || !range) return;
        outside += document.slice(from, range[0]);
        from = range[1];
      },
    });
    return templateProblem('', outside + document.slice(from)) !== null;
  });
}
