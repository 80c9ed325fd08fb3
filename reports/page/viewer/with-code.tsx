import type { JSX } from 'preact';

/** A sentence in which the words between backticks are set as code. */
export function WithCode({ text }: { readonly text: string }): JSX.Element {
  return (
    <>{text.split(/`([^`]+)`/).map((part, at) => (at % 2 === 0 ? part : <code key={at}>{part}</code>))}</>
  );
}
