/** Summarizes what a call returns or throws. */
export function outcomeOf(call) {
  try {
    const result = call();
    return typeof result === 'object' && result !== null ? result.constructor.name : result;
  } catch (error) {
    return [error.name, error.code, error.message].join(' ');
  }
}

/** Prints what each call returns or throws, labelled with the call's key. */
export function printOutcomes(calls) {
  for (const [name, call] of Object.entries(calls)) console.log(name, outcomeOf(call));
}

/** Returns what a call returns or resolves to as JSON, or the code of its error, whose wording depends on Node's version. */
export async function resultOf(call) {
  try {
    return JSON.stringify(await call(), (_key, value) => (typeof value === 'bigint' ? `${value}n` : value));
  } catch (error) {
    return error.code ?? error.name;
  }
}

/** Prints the result of each call in turn, labelled with the call's key. */
export async function printResults(calls) {
  for (const [name, call] of Object.entries(calls)) console.log(name, await resultOf(call));
}
