/** What a call comes to: its result, or its error. */
export function outcomeOf(call) {
  try {
    return shown(call());
  } catch (error) {
    return errorIn(error);
  }
}

function errorIn({ name, code, message, errcode, errstr }) {
  return { name, code, message, errcode, errstr };
}

/** What JSON leaves out, in words. */
function shown(value) {
  if (value === undefined) return 'undefined';
  if (typeof value === 'bigint') return `${value}n`;
  if (value instanceof Uint8Array) return `${value.constructor.name} ${[...value]}`;
  if (Array.isArray(value)) return value.map(shown);
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value).map(([name, field]) => [name, shown(field)]);
  return {
    ...(Object.getPrototypeOf(value) === null ? {} : { like: 'an object' }),
    ...Object.fromEntries(fields),
  };
}

/** What several calls come to, by their names. */
export async function outcomesOf(calls) {
  const outcomes = {};
  for (const [name, call] of Object.entries(calls)) {
    try {
      outcomes[name] = shown(await call());
    } catch (error) {
      outcomes[name] = errorIn(error);
    }
  }
  return outcomes;
}
