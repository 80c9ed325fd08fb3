await import('./server.js');
await import('./test.js');
process.exit();
