import type { ComponentChildren, JSX } from 'preact';
import { useMemo } from 'preact/hooks';

/** Renders its children again only if one of some values has changed. A long run has thousands of elements. */
export function Unchanged({
  unless,
  children,
}: {
  readonly unless: readonly unknown[];
  readonly children: ComponentChildren;
}): JSX.Element {
  return useMemo(() => <>{children}</>, unless);
}
