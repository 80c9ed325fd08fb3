import { program } from '../../runtime/current.ts';

/** Random bytes from the run's seed. */
export function seededBytes(size: number): Buffer {
  const bytes = Buffer.alloc(size);
  const { random } = program().kernel;
  for (let at = 0; at < size; at += 1) bytes[at] = random.int(0, 255);
  return bytes;
}
