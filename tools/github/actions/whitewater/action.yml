name: Install Whitewater
description: Verifies the archive of a release, and puts whitewater and whitewater-go on the PATH.

inputs:
  archive:
    description: >-
      The URL or the path of the archive. If you use this action from Whitewater's repository at
      the tag of a release, the default is the archive of that release.
    required: false
  sha256:
    description: >-
      The checksum of the archive. By default, it is read from the file .sha256 beside the archive,
      which detects damage, but not a replaced release.
    required: false

runs:
  using: composite
  steps:
    - shell: bash
      env:
        ARCHIVE: ${{ inputs.archive }}
        SHA256: ${{ inputs.sha256 }}
        REPOSITORY: ${{ github.action_repository }}
        TAG: ${{ github.action_ref }}
      run: bash "$GITHUB_ACTION_PATH/install.sh"
