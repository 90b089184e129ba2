// The part of the page that Investigate's commands use.
import type { Theme } from '../drawing/theme.js';
import type { Model, View } from './model.js';

// The frame around the view.
export interface Host {
  readonly theme: Theme;
  chooseTheme(choice: View['theme']): void;
  toggleTheme(): void;
  help(): void;
  moved(): void; // the URL is out of date
  writeAddress(): Promise<void>;
  save(): Promise<void>;
}

export interface Page extends Pick<Host, 'theme'> {
  readonly model: Model;
  readonly host: Host;
}
