import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import { pixelsOf } from '../../src/admin/kyc/picture-size.ts';

const pixels = (hex: string): number | undefined =>
  pixelsOf(Buffer.from(hex.replaceAll(' ', '').padEnd(64, '0'), 'hex'));

describe('the size of a picture', () => {
  it('is in the header of a PNG', () => {
    assert.ok((pixelsOf(readFileSync('../docs/pictures/trade.png')) ?? 0) > 100_000);
    assert.equal(pixels('89504e470d0a1a0a 0000000d 49484452 00007530 00007530'), 900_000_000);
  });

  it('is in the frame of a JPEG, and not in a thumbnail before it', () => {
    assert.equal(pixels('ffd8 ffe1 000b ffc0001108 0001 0001 ffc2 0011 08 7530 7530'), 900_000_000);
  });

  it('is unknown for other files, and for a JPEG without a frame', () => {
    assert.deepEqual(
      [pixels('47494638'), pixels('ffd8 ffda'), pixelsOf(new Uint8Array())],
      [undefined, undefined, undefined],
    );
  });
});
