// Changes binary traces, and gives them the right checksums.
export function crcOf(part) {
  let crc = 0xffffffff;
  for (const byte of part) {
    crc ^= byte;
    for (let bit = 0; bit < 8; ++bit) crc = crc & 1 ? 0xedb88320 ^ (crc >>> 1) : crc >>> 1;
  }
  return ~crc >>> 0;
}

// Returns the trace with a text of its header replaced by another of the same length.
export function withHeader(bytes, from, to) {
  const made = Buffer.from(Buffer.from(bytes).toString('latin1').replace(from, to), 'latin1');
  made.writeUInt32LE(crcOf(made.subarray(16, 16 + made.readUInt32LE(8))), 12);
  return new Uint8Array(made);
}
