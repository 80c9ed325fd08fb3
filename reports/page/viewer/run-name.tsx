import type { JSX } from 'preact';

/** Says in a heading which run a section shows. `name` is null on a page that has only one run. */
export function RunName({ name }: { readonly name: string | null }): JSX.Element | null {
  return name === null ? null : <small> in the {name}</small>;
}
