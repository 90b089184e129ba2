# Tests each pull request and push with the kept failures, scenarios, and fixed seeds of
# whitewater.toml. It fails only for what that change has brought.
name: Whitewater

on:
  pull_request:
  push:
    branches: [main, master]

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          fetch-depth: 0  # the base, and the releases in case it can't be built
      - if: hashFiles('go.mod') != ''
        uses: actions/setup-go@v7
        with:
          go-version: '1.27'
      - if: hashFiles('tests/whitewater/*.py') != ''
        uses: actions/setup-python@v7
        with:
          python-version: '3.15'
      - if: hashFiles('**/pom.xml', '**/build.gradle*') != ''
        uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: '25'
      - uses: ./.github/actions/whitewater
        with:
          archive: ''  # fill in the URL or the path of a release's archive
          sha256: ''   # and its checksum
      - name: Cache the builds
        uses: actions/cache@v6
        with:
          path: ~/.cache/whitewater
          # GitHub never updates a cache, so each commit saves its own, and starts from the latest.
          key: whitewater-${{ runner.arch }}-${{ github.sha }}
          restore-keys: whitewater-${{ runner.arch }}-
      - name: Test
        timeout-minutes: 30  # a limit for this step alone leaves time for the upload
        env:
          EVENT: ${{ github.event_name }}
          BEFORE: ${{ github.event.before }}
        # For a pull request, HEAD is a merge into HEAD^. A push may bring several commits, but a
        # new or rewritten branch has no earlier state in this clone.
        # GitHub cancels a step by a signal to its shell. With exec, the test gets that signal.
        run: |
          base=HEAD^
          if [[ $EVENT == push ]] && git cat-file -e "$BEFORE" 2> /dev/null; then base=$BEFORE; fi
          exec whitewater test --base "$base" \
            --out "$RUNNER_TEMP/results" --markdown "$GITHUB_STEP_SUMMARY"
      - name: Upload the failures
        if: failure() || cancelled()
        uses: actions/upload-artifact@v7
        with:
          name: whitewater-${{ github.run_attempt }}
          path: ${{ runner.temp }}/results
