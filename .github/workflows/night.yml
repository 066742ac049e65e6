# What takes too long for each change. Each command also runs on a laptop.
name: night

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  night:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        command: [test --all, chaos --short, chaos --seeds 10000]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/set-up
      - name: Install what the scenarios with clock steps and with FIX need, or they would skip themselves
        if: matrix.command == 'chaos --short'
        run: sudo apt-get update && sudo apt-get install -y --no-install-recommends libfaketime g++ libquickfix-dev
      - run: ./bourse ${{ matrix.command }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs of ${{ matrix.command }}
          path: |
            target/test-logs
            target/chaos
            webroot/target/screenshots
