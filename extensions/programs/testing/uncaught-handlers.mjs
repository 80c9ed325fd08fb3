// Handles uncaught errors in one of several ways, which the first argument selects.
export const seen = [];
const [, , way] = process.argv;
if (way === 'rejected')
  process.on('unhandledRejection', ({ message }, promise) =>
    seen.push(`rejected ${message} ${promise instanceof Promise}`),
  );
else
  process.on('uncaughtException', ({ message }, origin) => {
    if (way === 'exits') process.exit(3);
    if (way === 'fails') throw new Error('in the handler');
    seen.push(`${origin} ${message}`);
  });
setTimeout(() => seen.push('goes on'), 20);
if (way === 'rejected' || way === 'both') void Promise.reject(new Error('lost'));
else
  setTimeout(() => {
    throw new Error('bug');
  }, 10);
