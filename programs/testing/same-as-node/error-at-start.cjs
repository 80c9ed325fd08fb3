// An error while the program is loaded is uncaught, whoever listens for rejected promises.
process.on('unhandledRejection', () => console.log('a rejection'));
process.on('uncaughtException', ({ message }, origin) => console.log(message, origin));
process.nextTick(() => console.log('tick'));
throw new Error('no settings');
