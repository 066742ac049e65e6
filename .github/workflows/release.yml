# Tests and builds a release. On a tag, also attaches the files to a GitHub release.
name: release

on:
  push:
    tags: ['v*']
  workflow_dispatch:

permissions:
  contents: read

jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Check that the tag matches the latest changelog entry
        if: github.ref_type == 'tag'
        run: grep -m1 '^## ' CHANGELOG.md | grep -F "## ${GITHUB_REF_NAME#v} - "
      - uses: ./.github/actions/set-up
      - run: ./bourse test --all
      - run: ./bourse release
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: target/release
          if-no-files-found: error

  # A separate job, so that the build and its dependencies never see a token with write access.
  publish:
    if: github.ref_type == 'tag'
    needs: release
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: release
          path: release
      - name: Extract the release notes, with absolute links
        run: |
          name="bourse-${GITHUB_REF_NAME#v}"
          tar xzf "release/$name.tar.gz" "$name/CHANGELOG.md"
          awk '/^## / { entry++; next } entry == 1' "$name/CHANGELOG.md" |
            sed -E "s|\]\(([^:)]+)\)|]($GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/\1)|g" > notes.md
      - name: Flatten the files, because release assets have no directories
        run: |
          find release -mindepth 2 -type f -exec mv -t release {} +
          find release -type d -empty -delete
          sed -i -E 's|  .*/|  |' release/SHA256SUMS
          cd release && sha256sum --check SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" release/* --verify-tag --title "Bourse ${GITHUB_REF_NAME#v}" --notes-file notes.md
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
