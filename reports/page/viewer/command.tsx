import { useState } from 'preact/hooks';
import type { JSX } from 'preact';

/** Shows a command, with a button to copy it. */
export function Command({ text }: { readonly text: string }): JSX.Element {
  const [copied, setCopied] = useState<string | null>(null);
  return (
    <p class="command">
      <code>{text}</code>
      <button
        type="button"
        aria-live="polite"
        onClick={() => void navigator.clipboard.writeText(text).then(() => setCopied(text))}
      >
        {copied === text ? 'Copied' : 'Copy'}
      </button>
    </p>
  );
}
