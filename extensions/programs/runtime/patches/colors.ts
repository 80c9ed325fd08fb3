/**
 * Switches off Node's own colours while programs run, and returns a function that undoes it. Otherwise the host's
 * `FORCE_COLOR` and terminal would decide what the message of an assertion contains.
 */
export function disableColors(): () => void {
  const { FORCE_COLOR: before } = process.env;
  process.env['FORCE_COLOR'] = '0';
  return () => {
    if (before === undefined) delete process.env['FORCE_COLOR'];
    else process.env['FORCE_COLOR'] = before;
  };
}
