import { createServer } from 'node:http';

const server = createServer((_request, response) => response.end('here'));
server.listen(80);
process.on('SIGTERM', () => server.close(() => process.exit(0)));
