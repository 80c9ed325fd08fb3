/** Returns the result or the error of a call, in a form that JSON can represent. */
export function outcomeOf(call) {
  try {
    return toJson(call());
  } catch (error) {
    return errorIn(error);
  }
}

function errorIn({ name, code, message, errcode, errstr }) {
  return { name, code, message, errcode, errstr };
}

/** Converts a value to JSON, describing the parts that JSON would drop. */
function toJson(value) {
  if (value === undefined) return 'undefined';
  if (typeof value === 'bigint') return `${value}n`;
  if (value instanceof Uint8Array) return `${value.constructor.name} ${[...value]}`;
  if (Array.isArray(value)) return value.map(toJson);
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value).map(([name, field]) => [name, toJson(field)]);
  return {
    ...(Object.getPrototypeOf(value) === null ? {} : { like: 'an object' }),
    ...Object.fromEntries(fields),
  };
}

/** Returns the outcomes of several calls, by name. */
export async function outcomesOf(calls) {
  const outcomes = {};
  for (const [name, call] of Object.entries(calls)) {
    try {
      outcomes[name] = toJson(await call());
    } catch (error) {
      outcomes[name] = errorIn(error);
    }
  }
  return outcomes;
}
