import type { JSX } from 'preact';

/** Shows a command, with a button to copy it. */
export function Command({ text }: { readonly text: string }): JSX.Element {
  return (
    <p class="command">
      <code>{text}</code>
      <button
        type="button"
        onClick={() => {
          void navigator.clipboard.writeText(text);
        }}
      >
        Copy
      </button>
    </p>
  );
}
