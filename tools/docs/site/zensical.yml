# The settings of the site. tools/docs/site/build adds the navigation.
site_name: Whitewater
site_description: A deterministic simulator and test harness for Raft
use_directory_urls: false
validation: false  # tests/source/manual/links checks the result
extra_css: [site.css]

theme:
  custom_dir: theme
  font: false  # the theme's fonts would come from another host
  favicon: icon.svg
  logo: icon.svg
  features: [content.code.copy, navigation.footer, navigation.sections, search.highlight]
  palette:
    - media: '(prefers-color-scheme: light)'
      scheme: default
      toggle: {icon: lucide/sun, name: Switch to dark mode}
    - media: '(prefers-color-scheme: dark)'
      scheme: slate
      toggle: {icon: lucide/moon, name: Switch to light mode}

# Only what GitHub also has, so that a page and its anchors are the same in both places.
markdown_extensions:
  - tables
  - pymdownx.highlight: {pygments_lang_class: true}
  - pymdownx.magiclink
  - pymdownx.superfences
  - toc:
      permalink: true
      slugify: {object: pymdownx.slugs.slugify, kwds: {case: lower}}
