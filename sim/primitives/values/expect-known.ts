/**
 * Rejects an unknown option, so that a misspelt one is not silently ignored.
 *
 * @throws {TypeError} naming the option and listing the valid ones
 */
export function expectKnown(caller: string, options: object, names: readonly string[]): void {
  const unknown = Object.keys(options)
    .sort()
    .find((name) => !names.includes(name));
  if (unknown !== undefined)
    throw new TypeError(`${caller}: there is no option '${unknown}'; available: ${names.join(', ')}`);
}
