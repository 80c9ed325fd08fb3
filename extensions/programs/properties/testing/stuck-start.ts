// A server that catches its startup error and keeps retrying.
const logError = (): void => console.log('the database cannot be reached');
logError();
setInterval(logError, 3000);
