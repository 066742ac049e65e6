name: set-up
description: Installs the JDKs and Node.js. './bourse test' installs the rest.

runs:
  using: composite
  steps:
    # The last version becomes the default. The Java client is also tested on 17.
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: |
          17
          25
        cache: maven
    - uses: actions/setup-node@v5
      with:
        node-version: 20
        cache: npm
        cache-dependency-path: '**/package-lock.json'
    - name: Allow the user namespaces of sealed networks
      shell: bash
      run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
