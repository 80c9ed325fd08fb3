// Reports how it was started, and waits for its parent to disconnect.
process.on('disconnect', () => {
  process.on('error', ({ code }) => (process.exitCode = code === 'ERR_IPC_DISCONNECTED' ? 7 : 1));
  process.disconnect();
});
process.send([process.argv0 === 'own', process.argv.slice(2), process.execArgv, process.cwd()]);
