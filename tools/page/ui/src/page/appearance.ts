// Light or dark: what the user chose, or else what the system prefers.
import { dark, light, type Theme } from '../drawing/theme.js';

const system = matchMedia('(prefers-color-scheme: dark)');

export class Appearance {
  // The browser's history keeps it for a reload. A link doesn't impose it on others.
  choice: 'auto' | 'light' | 'dark' = history.state?.theme ?? 'auto';

  constructor(changed: () => void) {
    system.addEventListener('change', () => {
      this.apply();
      changed();
    });
    this.apply();
  }

  get theme(): Theme {
    const isDark = this.choice === 'auto' ? system.matches : this.choice === 'dark';
    return isDark ? dark : light;
  }

  choose(choice: 'auto' | 'light' | 'dark'): void {
    if (choice !== (history.state?.theme ?? 'auto')) history.replaceState({ theme: choice }, '');
    this.choice = choice;
    this.apply();
  }
  toggle(): 'light' | 'dark' {
    this.choose(this.theme === dark ? 'light' : 'dark');
    return this.theme.name;
  }

  private apply(): void {
    document.documentElement.dataset.theme = this.theme.name;
  }
}
