import { readEnvFile } from './env-file.ts';
import type { Variables } from './env-file.ts';
import { serverVariable } from './server-variables.ts';
import { isExampleFile } from '../../../platform/secrets/env-files.ts';

/** The value for a secret that an example file leaves empty. It is long enough for libraries that require 32 characters. */
export function generatedSecret(name: string): string {
  return `${name.toLowerCase()}-is-only-for-lockstep-0123456789`;
}

/**
 * Names the `variables` of a system that are mere placeholders, and hide another value in one of the `loaded` files:
 * neither dotenv nor Node overrides a variable that is set. `envFiles` are those of the system. Addresses do not count,
 * because the system's must stay.
 */
export function hidingPlaceholders(
  variables: Variables,
  envFiles: readonly string[],
  loaded: readonly string[],
): readonly string[] {
  const examples = envFiles.filter(isExampleFile).map(readEnvFile);
  const wanted = loaded.filter((file) => !isExampleFile(file)).map(readEnvFile);
  return Object.entries(variables)
    .filter(
      ([name, value]) =>
        serverVariable(name, value, 'postgres') === null && !/(?:^|_)(?:PORT|HOST)$/.test(name),
    )
    .filter(
      ([name, value]) => value === generatedSecret(name) || examples.some((file) => file[name] === value),
    )
    .filter(([name, value]) => wanted.some((file) => (file[name] ?? value) !== value))
    .map(([name]) => name);
}
