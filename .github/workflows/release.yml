# A tag gets the tested files of a release as an artifact of the run. Nothing is published: a maintainer does that.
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
      - uses: ./.github/actions/set-up
      - run: ./bourse test --all
      - run: ./bourse release
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: target/release
          if-no-files-found: error
