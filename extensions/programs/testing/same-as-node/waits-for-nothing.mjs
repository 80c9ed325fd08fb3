// Node exits a program whose top-level `await` can never settle.
process.on('beforeExit', () => console.log('before'));
process.on('exit', (code) => console.log('exit', code));
await new Promise(() => {});
