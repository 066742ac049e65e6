const PNG = 0x89504e47;
const JPEG = 0xffd8;
/** The markers from 0xc0 to 0xcf start a frame, except these. */
const NO_FRAME = new Set([0xc4, 0xc8, 0xcc]);

/**
 * The pixels of a PNG or a JPEG by its header, or undefined for another file. A small file can declare a picture that
 * fills all memory, so ask before you decode it.
 */
export function pixelsOf(file: Uint8Array): number | undefined {
  const bytes = new DataView(file.buffer, file.byteOffset, file.byteLength);
  if (file.length < 24) {
    return undefined;
  }
  if (bytes.getUint32(0) === PNG) {
    return String.fromCharCode(...file.subarray(12, 16)) === 'IHDR'
      ? bytes.getUint32(16) * bytes.getUint32(20)
      : undefined;
  }
  return bytes.getUint16(0) === JPEG ? pixelsOfJpeg(bytes) : undefined;
}

/** Goes from segment to segment. It gives up at anything else, since a decoder might skip it in another way. */
function pixelsOfJpeg(bytes: DataView): number | undefined {
  for (let at = 2; at + 9 <= bytes.byteLength; at += 2 + bytes.getUint16(at + 2)) {
    const marker = bytes.getUint8(at + 1);
    if (bytes.getUint8(at) !== 0xff || marker < 0xc0 || marker === 0xff || (marker >= 0xd0 && marker <= 0xda)) {
      return undefined;
    }
    if (marker <= 0xcf && !NO_FRAME.has(marker)) {
      return bytes.getUint16(at + 5) * bytes.getUint16(at + 7);
    }
  }
  return undefined;
}
