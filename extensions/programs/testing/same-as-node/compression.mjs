// Streams of node:zlib: their chunks, their behaviour without a reader, and how they end.
import { once } from 'node:events';
import { inherits } from 'node:util';
import zlib from 'node:zlib';

/** Returns the events of a stream for this input, with the sizes of its chunks. */
function eventsOf(stream, data) {
  const seen = [];
  stream.on('data', (chunk) => seen.push(chunk.length));
  stream.on('error', ({ code }) => seen.push(code));
  stream.on('end', () => seen.push('end')).end(data);
  return new Promise((done) => stream.on('close', () => done([...seen, stream.bytesWritten].join(' '))));
}

const zeros = zlib.gzipSync(Buffer.alloc(5000));
console.log('small chunks', await eventsOf(zlib.createGunzip({ chunkSize: 2048 }), zeros));
console.log('cut off', await eventsOf(zlib.createGunzip(), zeros.subarray(0, -4)));
console.log('no gzip', await eventsOf(zlib.createGunzip(), 'plain text'));
const followed = Buffer.concat([zlib.deflateSync('abc'), Buffer.from('more')]);
console.log('followed by more', await eventsOf(zlib.createInflate(), followed));
console.log('brotli', await eventsOf(zlib.createBrotliDecompress(), zlib.brotliCompressSync('abc')));

function Packer() {
  zlib.DeflateRaw.call(this);
}
inherits(Packer, zlib.DeflateRaw);
console.log('an old class', await eventsOf(new Packer(), 'abc'));

const unread = zlib.createGunzip().end(zlib.gzipSync(Buffer.alloc(2e6)));
await once(unread, 'readable');
await new Promise((done) => setTimeout(done, 20));
console.log('waits for its reader', unread.readableLength < 2e5);
unread.destroy();

const packing = new CompressionStream('gzip');
const back = new Blob(['there and back'])
  .stream()
  .pipeThrough(packing)
  .pipeThrough(new DecompressionStream('gzip'));
console.log(String(packing), await new Response(back).text());
