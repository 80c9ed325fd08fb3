/**
 * Rejects a misspelt option, which would otherwise be ignored.
 *
 * @throws {TypeError} that names it
 */
export function expectKnown(caller: string, options: object, names: readonly string[]): void {
  const unknown = Object.keys(options).find((name) => !names.includes(name));
  if (unknown !== undefined)
    throw new TypeError(`${caller}: there is no option '${unknown}'; available: ${names.join(', ')}`);
}
