import { Socket } from 'node:net';
import { Readable } from 'node:stream';

console.log(new Readable().readableHighWaterMark, new Socket().writableHighWaterMark);
