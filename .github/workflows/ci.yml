name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 4 * * 1"
  workflow_call:

permissions:
  contents: read

jobs:
  audit:
    name: No dependency has a known serious vulnerability
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      # The libraries that ship are bundled, so they are development dependencies too.
      - run: npm audit --package-lock-only --include=dev --audit-level=high

  fresh-seeds:
    name: Random tests with fresh seeds
    # A latent bug must not fail an unrelated change, so the other jobs use fixed seeds.
    if: github.event_name == 'schedule'
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      # Most of the other properties take their seeds in order. A run of the privacy property takes two seconds.
      - run: >-
          npm test --
          /drafts.property /notes-file.property /planner.property /privacy.property /schedules.property
          /sheet.property /ways-out.property
        env:
          FUZZ_RUNS: 50

  node:
    name: The tests in Node on ${{ matrix.os }}
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - run: npm test
      - run: npm test -- slow
      - run: npm test -- simulations

  desktop:
    name: Host suite in VS Code ${{ matrix.editor }} on ${{ matrix.os }}
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest, ubuntu-latest]
        editor: [stable, 1.103.2]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    env:
      READER_EDITOR: download
      READER_EDITOR_VERSION: ${{ matrix.editor }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - if: runner.os != 'Linux'
        run: npm test -- host
      - if: runner.os == 'Linux'
        run: xvfb-run --auto-servernum --server-args="-screen 0 1440x900x24" npm test -- host
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: logs-${{ matrix.os }}-${{ matrix.editor }}
          path: out/results

  first-steps:
    name: The README's first steps in desktop VS Code on ${{ matrix.os }}
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest, ubuntu-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - if: runner.os != 'Linux'
        run: npm test -- desktop
      - if: runner.os == 'Linux'
        run: xvfb-run --auto-servernum --server-args="-screen 0 1440x900x24" npm test -- desktop
      - if: always()
        uses: actions/upload-artifact@v6
        with:
          name: first-steps-${{ matrix.os }}
          path: |
            out/shots
            out/results

  full:
    name: Every stage on Linux
    # Later releases may give WebKit's driver another package name.
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - name: Install micromamba, which fetches the editor's own Node
        uses: mamba-org/setup-micromamba@v3
      - name: Install WebKit, whose tests are otherwise skipped
        run: sudo apt-get update && sudo apt-get install --yes webkit2gtk-driver xvfb
      - run: bash .ci/run
        env:
          # Weekly, and for a release's tag.
          EXHAUSTIVE: ${{ (github.event_name == 'schedule' || github.ref_type == 'tag') && '1' || '' }}
      - run: npm pack
      - uses: actions/upload-artifact@v6
        with:
          name: packages
          path: |
            reading-group.vsix
            reading-group-*.tgz
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: screenshots
          path: out/shots
