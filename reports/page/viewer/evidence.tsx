import type { JSX } from 'preact';
import { capitalize } from '../../../sim/format/text/number-format.ts';
import { LinkedText } from './linked-text.tsx';
import type { Linking } from './linked-text.tsx';

/** What is known about a violation apart from its steps, such as a history, the nodes' states and source lines. */
export function Evidence({ run, select }: Linking): JSX.Element | null {
  const { evidence = [] } = run.run.violation ?? {};
  return evidence.length === 0 ? null : (
    <section class="evidence" aria-label="Evidence">
      {evidence.map(({ label, lines }, position) => (
        <details key={position} open>
          <summary>{capitalize(label)}</summary>
          <ul>
            {lines.map((line, at) => (
              <li key={at}>
                <LinkedText text={line} run={run} select={select} />
              </li>
            ))}
          </ul>
        </details>
      ))}
    </section>
  );
}
