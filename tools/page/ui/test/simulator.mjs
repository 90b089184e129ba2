// Loads the simulator's module in Node, as the page does in the browser.
import { compiled, engine } from './engine.mjs';

// Returns the Module of src/live/module.ts.
export async function simulator() {
  const { instanceOf, moduleOf } = await engine(['engine/instance', 'live/module']);
  return moduleOf(() => instanceOf(compiled));
}
