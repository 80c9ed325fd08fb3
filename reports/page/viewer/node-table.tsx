import type { JSX } from 'preact';
import { factsAt, hasFormattedFields, plainAt, valueAt } from '../decoded-state.ts';
import { inFlight } from '../event-effects.ts';
import { paletteOf, roleAt } from './colours.ts';
import type { Linking } from './linked-text.tsx';
import { OperatorView } from './operator-view.tsx';

/** The maximum number of state fields that get a column. */
const FACTS_SHOWN = 10;

/** The maximum number of in-flight messages that are listed. */
const MESSAGES_SHOWN = 12;

/** A table of all nodes' states after the selected event, and the messages in flight. */
export function NodeTable({
  run,
  event,
  inspected,
  inspect,
  select,
}: Linking & {
  readonly event: number;
  readonly inspected: number;
  readonly inspect: (node: number) => void;
}): JSX.Element {
  const facts = run.states.map((state) => [factsAt(state, event - 1), factsAt(state, event)] as const);
  const showsFields = run.states.map(
    (state) => hasFormattedFields(state) || !run.states.some(hasFormattedFields),
  );
  const names = [
    ...new Set(facts.flatMap(([, after], node) => (showsFields[node] === true ? [...after.keys()] : []))),
  ];
  const columns = names.slice(0, FACTS_SHOWN);
  const palette = paletteOf(run);
  return (
    <section class="nodes" aria-label="All nodes">
      <h2>All nodes</h2>
      <div class="scrolls">
        <table>
          <thead>
            <tr>
              <th scope="col">node</th>
              <th scope="col">status</th>
              {columns.map((name) => (
                <th key={name} scope="col">
                  {name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {run.states.map((state, node) => {
              const name = run.nodes[node]?.name;
              const [before, after] = facts[node] ?? [new Map(), new Map()];
              const colour = palette.get(roleAt(run, node, event) ?? '');
              return (
                <tr key={name} aria-selected={node === inspected}>
                  <th scope="row">
                    <button type="button" onClick={() => inspect(node)}>
                      {colour !== undefined && <i class={`dot ${colour}`} />}
                      {name}
                    </button>
                  </th>
                  <td>{plainAt(valueAt(state, ['is']), event) ?? 'not started'}</td>
                  {columns.map((fact) => (
                    <td key={fact} class={before.get(fact) === after.get(fact) ? '' : 'changed'}>
                      {showsFields[node] === true ? (after.get(fact) ?? '') : ''}
                    </td>
                  ))}
                </tr>
              );
            })}
          </tbody>
        </table>
      </div>
      <OperatorView run={run} event={event} node={inspected} />
      <Messages run={run} event={event} select={select} />
    </section>
  );
}

function Messages({ run, event, select }: Linking & { readonly event: number }): JSX.Element {
  const messages = inFlight(run, event, MESSAGES_SHOWN + 1);
  return (
    <>
      <h2>Messages in flight</h2>
      {messages.length === 0 && <p class="none">None that is delivered before the run ends.</p>}
      <ul class="flight">
        {messages.slice(0, MESSAGES_SHOWN).map((n) => {
          const { from, node, text } = run.event(n);
          return (
            <li key={n}>
              <button type="button" onClick={() => select(n)}>
                <b>
                  {run.nodes[from]?.name} → {run.nodes[node]?.name}
                </b>{' '}
                {text.replace(/^receives (request )?/, '').replace(/ from \S+$/, '')}
              </button>
            </li>
          );
        })}
        {messages.length > MESSAGES_SHOWN && <li>and more</li>}
      </ul>
    </>
  );
}
