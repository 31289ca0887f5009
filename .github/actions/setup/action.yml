name: Set up the build
description: Installs JDK 25 and Maven in a Debian container.
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: "25"
    # Git and the launchers refuse to use another user's files as root.
    - shell: bash
      run: |
        chown -R root: .
        cp -rL "$JAVA_HOME" /opt/jdk-25
        echo JAVA_HOME=/opt/jdk-25 >>"$GITHUB_ENV"
        maven=3.10.3
        curl -fsSL "https://repo.maven.apache.org/maven2/org/apache/maven/apache-maven/$maven/apache-maven-$maven-bin.tar.gz" | tar -xzC /opt
        ln -s "/opt/apache-maven-$maven/bin/mvn" /usr/local/bin/mvn
