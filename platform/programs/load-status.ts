/** Receives a line about a load that takes long, such as the build of a Go program. */
export type LoadStatusListener = (line: string) => void;

const listeners: LoadStatusListener[] = [];

/** Gives `listener` the status lines of the programs that load until `load` has finished. */
export async function withLoadStatus<Result>(
  listener: LoadStatusListener,
  load: () => Result | Promise<Result>,
): Promise<Result> {
  listeners.push(listener);
  try {
    return await load();
  } finally {
    listeners.splice(listeners.indexOf(listener), 1);
  }
}

/** Reports what a slow load is doing. */
export function reportLoadStatus(line: string): void {
  listeners.at(-1)?.(line);
}
