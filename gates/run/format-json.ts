/** The maximum width of a line. */
const WIDTH = 100;

/** Formats plain data as JSON lines, keeping on one line whatever fits. */
export function formatJson(value: unknown): string[] {
  return wrapValue(value, '', '', '');
}

function wrapValue(value: unknown, indent: string, before: string, after: string): string[] {
  const whole = `${indent}${before}${inlineJson(value)}${after}`;
  if (whole.length <= WIDTH || typeof value !== 'object' || value === null) return [whole];
  const deeper = `${indent}  `;
  const entries = Array.isArray(value)
    ? value.map((item: unknown) => ['', item] as const)
    : fieldsOf(value).map(([name, item]) => [`${JSON.stringify(name)}: `, item] as const);
  const [open, close] = Array.isArray(value) ? ['[', ']'] : ['{', '}'];
  return [
    `${indent}${before}${open}`,
    ...entries.flatMap(([name, item], at) =>
      wrapValue(item, deeper, name, at < entries.length - 1 ? ',' : ''),
    ),
    `${indent}${close}${after}`,
  ];
}

/** JSON in one line, with a space wherever one reads better. */
function inlineJson(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(inlineJson).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? 'null';
  const fields = fieldsOf(value).map(([name, item]) => `${JSON.stringify(name)}: ${inlineJson(item)}`);
  return fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`;
}

function fieldsOf(value: object): [string, unknown][] {
  return Object.entries(value).filter(([, item]: [string, unknown]) => item !== undefined);
}
