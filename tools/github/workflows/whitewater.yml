# Tests each pull request with the kept failures, scenarios, and fixed seeds of whitewater.toml.
# It fails only for what the pull request has brought.
name: Whitewater

on:
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          fetch-depth: 2  # the merge commit, and the branch into which it merges
      - if: hashFiles('go.mod') != ''
        uses: actions/setup-go@v7
        with:
          go-version: '1.27'
      - uses: ./.github/actions/whitewater
        with:
          archive: ''  # fill in the URL or the path of a release's archive
          sha256: ''   # and its checksum
      - name: Test
        timeout-minutes: 30  # a limit for this step alone leaves time for the upload
        # GitHub cancels a step by a signal to its shell. With exec, the test gets that signal.
        run: >
          exec whitewater test --base HEAD^
          --out "$RUNNER_TEMP/results" --markdown "$GITHUB_STEP_SUMMARY"
      - name: Upload the failures
        if: failure() || cancelled()
        uses: actions/upload-artifact@v7
        with:
          name: whitewater-${{ github.run_attempt }}
          path: ${{ runner.temp }}/results
