// Starts Chromium without the parts that cost processor time and that no test needs.
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

const here = (name) => fileURLToPath(new URL(name, import.meta.url));

const unwanted = [
  // Each window would load its address bar as a web page, and start a process for the next tab.
  'WebUIOmniboxPopup', 'WebUIOmniboxAimPopup', 'WebUIOmniboxFullPopup', 'InitialWebUI',
  'WebUIReloadButton', 'PreloadTopChromeWebUI', 'SpareRendererForSitePerProcess',
  // Chromium reads only the last --disable-features, so these repeat what Playwright turns off.
  'AvoidUnnecessaryBeforeUnloadCheckSync', 'BoundaryEventDispatchTracksNodeRemoval',
  'DestroyProfileOnBrowserClose', 'DialMediaRouteProvider', 'GlobalMediaControls', 'HttpsUpgrades',
  'LensOverlay', 'MediaRouter', 'PaintHolding', 'ThirdPartyStoragePartitioning', 'Translate',
  'RenderDocument', 'OptimizationHints',
];

const args = [
  '--disable-background-networking', `--disable-features=${unwanted}`,
  // Drawing directly is cheaper than drawing with an emulated graphics card.
  '--disable-gpu', '--disable-software-rasterizer',
];
// A page of a test lives for seconds, too short to pay for V8's slowest compiler.
const shortLived = ['--js-flags=--max-opt=2 --no-wasm-tier-up --no-wasm-dynamic-tiering'];

export async function browser(flags = shortLived) {
  const { chromium } = await import('playwright-core'); // takes a second, and few parts need it
  return chromium.launch({
    executablePath: execFileSync(here('find_chromium'), { encoding: 'utf8' }).trim(),
    chromiumSandbox: process.getuid() !== 0, // root can't have one
    args: [...args, ...flags],
    env: { ...process.env, FONTCONFIG_FILE: here('../../../../tests/tools/page/fonts.conf') },
  });
}
