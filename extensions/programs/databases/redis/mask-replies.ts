/** Matches the lines of INFO that describe the real machine. */
const HOST_INFO_LINES =
  /^((?:os|gcc_version|executable|config_file|total_system_memory\w*|used_memory_rss\w*|rss_overhead\w*|mem_fragmentation\w*|allocator_\w+|used_cpu_\w+|total_net_output_bytes|instantaneous_output_kbps):).*$/gm;
const INFO = /^(?:txt:)?# [A-Z]\w+\r\n/;

const BULK = new Set(Buffer.from('$=!'));
const LINE = '\r\n';

/** The error with which a server without passwords replies to AUTH. It is replaced with OK. */
const NO_PASSWORD_ERROR = Buffer.from('-ERR AUTH <password> called without any password');
const OK_REPLY = Buffer.from('+OK\r\n');

/**
 * Masks the parts of replies that differ between runs: the server's folder, and facts about the real machine.
 * Also makes every password succeed.
 */
export function maskReplies(bytes: Buffer, folder: string): Buffer {
  if (![folder, '\n# ', '\ntxt:# ', NO_PASSWORD_ERROR].some((mark) => bytes.includes(mark))) return bytes;
  const parts: Buffer[] = [];
  for (let at = 0; at < bytes.length;) {
    const line = bytes.indexOf(LINE, at);
    const next = line < 0 ? bytes.length : line + LINE.length;
    const size = BULK.has(bytes[at] ?? 0) ? Number(bytes.toString('latin1', at + 1, line)) : -1;
    const end = size < 0 ? next : next + size + LINE.length;
    const content = bytes.subarray(next, next + Math.max(0, size));
    const changed = size < 0 ? content : maskContent(content, folder);
    if (bytes.subarray(at, at + NO_PASSWORD_ERROR.length).equals(NO_PASSWORD_ERROR)) parts.push(OK_REPLY);
    else if (changed === content) parts.push(bytes.subarray(at, end));
    else {
      const head = `${String.fromCharCode(bytes[at] ?? 0)}${changed.length}${LINE}`;
      parts.push(Buffer.from(head), changed, Buffer.from(LINE));
    }
    at = end;
  }
  return Buffer.concat(parts);
}

function maskContent(content: Buffer, folder: string): Buffer {
  const isInfo = INFO.test(content.toString('latin1', 0, 40));
  if (!isInfo && !content.includes(folder)) return content;
  const text = content.toString('latin1').replaceAll(folder, '/data');
  return Buffer.from(isInfo ? text.replace(HOST_INFO_LINES, '$10') : text, 'latin1');
}
