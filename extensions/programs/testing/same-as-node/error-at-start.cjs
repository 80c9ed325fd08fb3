// An error during loading is an uncaught exception, even if there is an `unhandledRejection` listener.
process.on('unhandledRejection', () => console.log('a rejection'));
process.on('uncaughtException', ({ message }, origin) => console.log(message, origin));
process.nextTick(() => console.log('tick'));
throw new Error('no settings');
