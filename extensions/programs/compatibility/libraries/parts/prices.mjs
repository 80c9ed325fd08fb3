// The child process of ../pino-transport.mjs, which calculates prices.
process.on('message', ({ id, count }) => process.send({ id, price: count * 20 }));
process.on('disconnect', () => process.exit());
