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
