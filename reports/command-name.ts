declare const __LOCKSTEP_COMMAND__: string | undefined;

/** The command line that starts Lockstep in a checkout of its repository. */
export const IN_CHECKOUT = 'npm run sim --';

/** The command line that starts Lockstep as an installed package. */
const INSTALLED = 'npx lockstep';

/**
 * The command line that starts this copy of Lockstep. The bundler defines it for a bundle. Otherwise the file
 * extension decides: an installed package has JavaScript, and a checkout has TypeScript.
 */
export const COMMAND =
  typeof __LOCKSTEP_COMMAND__ === 'string'
    ? __LOCKSTEP_COMMAND__
    : import.meta.url.endsWith('.js')
      ? INSTALLED
      : IN_CHECKOUT;

/**
 * Replaces `npm run sim --` in a text with the command line that starts this copy of Lockstep. A column that
 * follows the command keeps its alignment.
 */
export function withActualCommand(text: string): string {
  if (COMMAND === IN_CHECKOUT) return text;
  return text.replace(
    /npm run (?:-s )?sim --(.*?)($| {2,})/gm,
    (shown: string, args: string, gap: string) => {
      const called = `${COMMAND}${args}`;
      return gap === '' ? called : called.padEnd(shown.length);
    },
  );
}
