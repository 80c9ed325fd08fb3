import { releasedTexts } from './released-project.ts';

/** Returns the path and type of every value in a JSON document. All items of an array share one path. */
function shapeOf(value: unknown, path = ''): string[] {
  if (Array.isArray(value)) return value.flatMap((item) => shapeOf(item, `${path}[]`));
  if (typeof value !== 'object' || value === null) return [`${path}: ${typeof value}`];
  return Object.entries(value).flatMap(([key, item]) => shapeOf(item, `${path}.${key}`));
}

/** The JSON fields, or the lines of text, that a release has written to `file` and that today's output lacks. */
export function missingOutput(file: string, output: string): string[] {
  const partsOf = (text: string): string[] => {
    if (file.endsWith('.json')) return shapeOf(JSON.parse(text));
    if (!file.endsWith('.jsonl')) return text.split('\n');
    return text.split('\n').flatMap((line) => (line === '' ? [] : shapeOf(JSON.parse(line))));
  };
  const today = new Set(partsOf(output));
  return releasedTexts(file)
    .flatMap(partsOf)
    .filter((part) => !today.has(part));
}
