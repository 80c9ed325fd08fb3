import { readFileSync } from 'node:fs';
import { format } from 'oxfmt';
import type { FormatConfig } from 'oxfmt';

const config = JSON.parse(
  readFileSync(new URL('../../../.oxfmtrc.json', import.meta.url), 'utf8'),
) as FormatConfig;

/** Returns the text as `npm run format` would format it in a file of this name. */
export async function formatted(fileName: string, text: string): Promise<string> {
  const { code, errors } = await format(fileName, text, config);
  if (errors.length > 0) throw new Error(`${fileName}: ${errors.map(({ message }) => message).join('\n')}`);
  return code;
}
