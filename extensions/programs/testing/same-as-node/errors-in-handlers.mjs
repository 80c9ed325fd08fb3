// The handling of uncaught errors, and of errors that their handlers throw.
process.on('exit', (code) => console.log('exit', code));
process.on('uncaughtExceptionMonitor', ({ message }, origin) => console.log('monitor', message, origin));
process.on('uncaughtException', (error, origin) => {
  console.log('uncaught', error.code, error.message.slice(-10), origin);
  if (error.message === 'second') process.exit(4);
});
void Promise.reject('no error');
setTimeout(() => {
  throw new Error('second');
}, 5);
setTimeout(() => console.log('never'), 20);
