// Films the stale read of hashicorp/raft in Watch, and writes the README's animated PNG.
//
// usage: node test/readme_picture.mjs    environment: PAGE_OUT as for the tests
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { browser, open, root, startPage } from './support.mjs';

const [width, height] = [960, 620]; // a narrower window gets the layout of a tablet
const scene = { from: 53_000, to: 96_855, frames: 90 }; // µs: from before the partition to the answer
const [frameTime, lastTime] = [150, 5000]; // ms
const plays = 3; // then it rests at the violation

const numbers = (...values) => Buffer.from(Uint32Array.from(values).buffer).swap32();

// Returns a chunk of a PNG file. Its checksum is the one that gzip writes near its end.
function chunk(name, ...parts) {
  const body = Buffer.concat([Buffer.from(name), ...parts]);
  return Buffer.concat([numbers(body.length - 4), body, gzipSync(body).subarray(-8, -4).reverse()]);
}

// Runs in a browser. Returns the compressed rows of a picture, in base64. Pixels that are as in the
// previous picture become transparent, which takes almost no room.
async function changesIn(png) {
  const image = await createImageBitmap(await (await fetch(`data:image/png;base64,${png}`)).blob());
  const context = new OffscreenCanvas(image.width, image.height).getContext('2d');
  context.drawImage(image, 0, 0);
  const pixels = new Uint32Array(context.getImageData(0, 0, image.width, image.height).data.buffer);
  const previous = window.previous ?? [];
  window.previous = pixels;
  const changes = pixels.slice();
  for (let i = 0; i < previous.length; ++i) if (pixels[i] === previous[i]) changes[i] = 0;
  const rows = Array.from({ length: image.height }, (_, y) =>
    ['\0', changes.subarray(y * image.width, (y + 1) * image.width)]);
  const packed = new Blob(rows.flat()).stream().pipeThrough(new CompressionStream('deflate'));
  return btoa(Array.from(new Uint8Array(await new Response(packed).arrayBuffer()), (byte) => String.fromCharCode(byte)).join(''));
}

const chromium = await browser();
const encoder = await chromium.newPage();
const { page } = await open(chromium, startPage('film'),
  { width, height, hash: `run=hashicorp_stale_read&view=watch&t=${scene.to}` });
await page.emulateMedia({ reducedMotion: 'no-preference' });
await page.evaluate((speed) => {
  window.whitewater.router.frame.watch.narrator.speed = speed; // it chooses the sentences for this pace
  for (const part of document.querySelectorAll('.w-side, .w-footer, .w-clock, #actions, #runs')) part.hidden = true;
  for (const part of document.querySelectorAll('.w-say button')) part.remove();
  document.documentElement.style.setProperty('--side', '0px');
  document.querySelector('.w-stage').style.boxShadow = 'none';
}, (scene.to - scene.from) / scene.frames / frameTime);
const frames = [];
for (let i = 0; i <= scene.frames; ++i) {
  await page.evaluate((time) => window.whitewater.router.frame.watch.goTo(time),
    scene.from + ((scene.to - scene.from) * i) / scene.frames);
  const png = await page.screenshot({ animations: 'disabled' });
  frames.push(Buffer.from(await encoder.evaluate(changesIn, png.toString('base64')), 'base64'));
}
// A viewer that can't animate shows the violation.
await encoder.evaluate(() => delete window.previous);
const still = await encoder.evaluate(changesIn, (await page.screenshot()).toString('base64'));
await chromium.close();

writeFileSync(join(root, 'tools/docs/stale-read.png'), Buffer.concat([
  Buffer.from('\x89PNG\r\n\x1a\n', 'latin1'),
  chunk('IHDR', numbers(width, height), Buffer.from([8, 6, 0, 0, 0])), // 8 bits each of RGBA
  chunk('acTL', numbers(frames.length, plays)),
  chunk('IDAT', Buffer.from(still, 'base64')),
  ...frames.flatMap((frame, i) => [
    // The delay is a fraction of two 16-bit numbers. Each frame is drawn over the previous one.
    chunk('fcTL', numbers(2 * i, width, height, 0, 0, (i < scene.frames ? frameTime : lastTime) * 2 ** 16 + 1000), Buffer.from([0, 1])),
    chunk('fdAT', numbers(2 * i + 1), frame),
  ]),
  chunk('IEND'),
]));
