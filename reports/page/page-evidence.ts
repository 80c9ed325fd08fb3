import { moment } from '../../sim/format/text/number-format.ts';
import type { Clue, Violation } from '../../sim/index.ts';
import type { ChainStep } from '../failure/chain-steps.ts';
import type { CodeLine } from '../failure/code-line.ts';
import { CODE_TITLE, formatAction } from '../terminal/code-lines.ts';
import { withFacts } from '../terminal/first-screen.ts';
import { STATES_TITLE, formatFields } from '../terminal/state-lines.ts';

/** Returns all that the terminal shows about a violation apart from its steps. Nothing is shortened to fit a screen. */
export function cluesOf(violation: Violation, chain: readonly ChainStep[]): readonly Clue[] {
  const { clues = [] } = withFacts(violation, chain);
  const { states = [], code = [], waitClues = [] } = chain.at(-1) ?? {};
  const all = [
    ...clues,
    { label: STATES_TITLE, lines: states.map((state) => `${state.node}  ${formatFields(state).join('; ')}`) },
    {
      label: CODE_TITLE,
      lines: code.map((line) =>
        [`${moment(line.at)}  ${line.node}  ${formatLocation(line)}`, ...(line.callers ?? [])].join('\n  '),
      ),
    },
    ...waitClues.map(({ title, entries }) => ({
      label: title,
      lines: entries.map(({ at, node, text, line }) =>
        [moment(at), node, text, line && formatLocation(line)].filter(Boolean).join('  '),
      ),
    })),
  ];
  return all.filter(({ lines }) => lines.length > 0);
}

function formatLocation(line: Omit<CodeLine, 'at' | 'node'>): string {
  return `${line.file}:${line.line}  ${formatAction(line)}`.trimEnd();
}
