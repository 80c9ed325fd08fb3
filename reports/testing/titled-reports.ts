/** Formats several variants of a report as one golden text, each under its title. */
export function titledReports<T>(
  variants: Readonly<Record<string, T>>,
  format: (variant: T) => readonly string[],
): string {
  return Object.entries(variants)
    .flatMap(([title, variant]) => [`# ${title}`, ...format(variant), ''])
    .join('\n');
}
