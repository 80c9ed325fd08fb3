import type { CompareAndSetInput, History, Scalar } from '../../../sim/index.ts';

/** Returns a history as the JSON Lines that `check-history` reads. */
export function historyFile(history: History<CompareAndSetInput, Scalar>): string {
  const pending = new Map<unknown, CompareAndSetInput>();
  return history
    .map((event) => {
      if (event.kind === 'invoke') pending.set(event.process, event.input);
      const input = pending.get(event.process);
      if (input === undefined) throw new Error(`process ${event.process} has invoked nothing`);
      const output = event.kind === 'ok' ? event.output : undefined;
      const operation =
        input.kind === 'compare-and-set'
          ? { f: 'cas', value: [input.from, input.to], result: output }
          : { f: input.kind, value: input.kind === 'write' ? input.value : (output ?? null) };
      return `${JSON.stringify({ process: event.process, type: event.kind, key: input.key, ...operation })}\n`;
    })
    .join('');
}
