import { unsupported } from '../../node/unsupported/unsupported.ts';
import type { GoMemory } from '../linux/memory.ts';

/** The part of the memory that Go's linker leaves free for the arguments and the environment. */
const AREA = { start: 4096, end: 12_288 };

/** Writes `argv` and `envp` as C programs get them, one array after the other. Returns the address of the first. */
export function writeArguments(
  memory: GoMemory,
  args: readonly string[],
  environment: Readonly<Record<string, string>>,
): number {
  const variables = Object.entries(environment).map(([name, value]) => `${name}=${value}`);
  const entries = [...args, null, ...variables, null];
  let next = AREA.start + 8 * entries.length;
  if (next + Buffer.byteLength(entries.join('\0')) >= AREA.end)
    unsupported(
      'more than 8 KiB of arguments and environment variables in Go',
      'Pass long values in a file, with the option files.',
      writeArguments,
    );
  for (const [at, text] of entries.entries()) {
    memory.setInt64(AREA.start + 8 * at, text === null ? 0 : next);
    if (text !== null) next += memory.bytes.write(`${text}\0`, next);
  }
  return AREA.start;
}
