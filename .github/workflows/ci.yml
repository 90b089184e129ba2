# Tests each change. For a tag v*, also publishes the packages, and the site with the page.
#
# This workflow passes actionlint, but it hasn't run on GitHub yet. Before the first tag, make
# GitHub Actions the source of Pages, and let the tags v* deploy to the environment github-pages.
name: CI

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:

permissions: {}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 100
    container:
      image: debian:12
      options: --init  # reaps the servers that tests kill
    permissions:
      contents: read
    steps:
      # Without git, the checkout would be no repository, and the linters couldn't list its files.
      - name: Install git
        run: |
          apt-get update
          apt-get install -y --no-install-recommends bzip2 ca-certificates curl git libc6-dev
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # Debian 12's toolchains are too old.
      - uses: actions/setup-go@v7
        with:
          go-version: '1.27'
          cache: false
      - uses: dtolnay/rust-toolchain@v1
        with:
          toolchain: '1.100'
          components: clippy, rustfmt, llvm-tools
      - uses: mamba-org/setup-micromamba@v3
        with:
          environment-name: toolchains
          condarc: 'channels: [conda-forge]'
          create-args: gxx=16 cmake=4.4 openjdk=25 maven python=3.15 nodejs=26
      # conda-forge's GCC has its own copy of the system's headers, which lacks Debian's libraries.
      - name: Put the toolchains on the PATH
        run: |
          bin=$MAMBA_ROOT_PREFIX/envs/toolchains/bin
          flags="--sysroot=/ -idirafter /usr/include/x86_64-linux-gnu -B/usr/lib/x86_64-linux-gnu"
          mkdir /opt/compilers
          for name in cc gcc c++ g++; do
            printf '#!/bin/sh\nexec %s %s "$@"\n' "$bin/$name" "$flags" > "/opt/compilers/$name"
            chmod +x "/opt/compilers/$name"
          done
          printf '%s\n' "$bin" /opt/compilers >> "$GITHUB_PATH"
      - if: github.ref_type != 'tag'  # a release is built from its sources alone
        uses: actions/cache@v6
        with:
          key: ci-${{ github.sha }}
          restore-keys: ci-
          path: |
            ~/.cache
            ~/.cargo/registry
            ~/.npm
            ~/go/pkg/mod
            /root/.m2
      - run: .ci/run
        timeout-minutes: 90  # below the job's limit, so that the logs of a hang are uploaded
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ github.run_attempt }}
          path: build/*/Testing/Temporary

      - name: Check that the tag is the program's version
        if: github.ref_type == 'tag'
        run: |
          version=$(build/release/tools/whitewater --version)
          echo "the tag is $GITHUB_REF_NAME, and the program says: $version"
          test "$GITHUB_REF_NAME" = "v${version##* }"
      - if: github.ref_type == 'tag'
        run: ./tools/package
      - if: github.ref_type == 'tag'
        uses: actions/upload-artifact@v7
        with:
          name: packages
          if-no-files-found: error
          path: |
            build/release/package/*.deb
            build/release/package/*.tar.gz
            build/release/package/*.sha256
            build/release/package/whitewater.html
      - if: github.ref_type == 'tag'
        run: ./tools/docs/site/build
      - if: github.ref_type == 'tag'
        uses: actions/upload-artifact@v7
        with:
          name: site
          if-no-files-found: error
          path: build/site

  release:
    if: github.ref_type == 'tag'
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: packages
      - name: Publish the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: >
          gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes
          ./*.deb ./*.tar.gz ./*.sha256 whitewater.html

  site:
    needs: release
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: site
          path: site
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site
      - id: deploy
        uses: actions/deploy-pages@v5
