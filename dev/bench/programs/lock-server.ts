import { createServer } from 'node:http';
import { handleRequest } from './lock.ts';

createServer(handleRequest).listen(8080);
