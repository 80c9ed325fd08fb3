import { createServer } from 'node:http';
import { answer } from './lock.ts';

createServer(answer).listen(8080);
