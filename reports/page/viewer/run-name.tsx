import type { JSX } from 'preact';

/**
 * The suffix of a heading that names the run which a section shows. `name` is null on a page with only one
 * run.
 */
export function RunName({ name }: { readonly name: string | null }): JSX.Element | null {
  return name === null ? null : <small> in the {name}</small>;
}
