import { packageManagerFor } from './package-manager.ts';

declare const __LOCKSTEP_INSTALLED__: true | undefined;

/** The command line that starts Lockstep in a checkout of its repository. */
export const IN_CHECKOUT = 'npm run sim --';

/**
 * Whether this copy of Lockstep is an installed package. The bundler defines that for a bundle. Otherwise the file
 * extension decides: an installed package has JavaScript, and a checkout has TypeScript.
 */
const IS_INSTALLED = typeof __LOCKSTEP_INSTALLED__ === 'boolean' || import.meta.url.endsWith('.js');

/** The command line that starts this copy of Lockstep. */
export const COMMAND = IS_INSTALLED ? packageManagerFor().lockstep : IN_CHECKOUT;

/**
 * Replaces `npm run sim --` in a text with the command line that starts this copy of Lockstep. A column that follows
 * the command moves by the same amount in each line.
 */
export function withActualCommand(text: string, command = COMMAND): string {
  if (command === IN_CHECKOUT) return text;
  const growth = Math.max(0, command.length - IN_CHECKOUT.length);
  return text.replace(
    /npm run (?:-s )?sim --(.*?)($| {2,})/gm,
    (shown: string, args: string, gap: string) => {
      const called = `${command}${args}`;
      return gap === '' ? called : called.padEnd(shown.length + growth);
    },
  );
}
