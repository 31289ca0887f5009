<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>ha</groupId>
    <artifactId>ha</artifactId>
    <version>2.0.0-SNAPSHOT</version>
  </parent>
  <artifactId>ha-distribution</artifactId>
  <packaging>pom</packaging>
  <name>ha-distribution</name>
  <description>The .deb and .rpm packages, the archives, and the unpacked distribution in target/ha</description>

  <properties>
    <!-- The contact address in the packages. Set it with -Dpackages.maintainer="NAME <ADDRESS>". -->
    <packages.maintainer>Built from the sources of ha &lt;nobody@ha.invalid></packages.maintainer>
    <!-- To build for another CPU architecture, set this to the jmods directory of a JDK 25 for it. -->
    <runtime.jmods/>
    <packages.compression>gzip</packages.compression>
    <packages>${project.build.directory}/packages</packages>
    <documents.phase>prepare-package</documents.phase>
    <archive.phase>package</archive.phase>
  </properties>

  <dependencies>
    <dependency><groupId>ha</groupId><artifactId>ha-daemon</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-cli</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-demo</artifactId></dependency>
    <dependency><groupId>ha</groupId><artifactId>ha-manual</artifactId><scope>provided</scope></dependency>
    <!-- Shipped inside ha-picocli and ha-console. Listed only for the SBOM; src/assembly/unpacked.xml excludes them. -->
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version><scope>runtime</scope></dependency>
    <dependency><groupId>org.webjars.npm</groupId><artifactId>preact</artifactId><version>${preact.version}</version><scope>runtime</scope></dependency>
    <dependency><groupId>org.webjars.npm</groupId><artifactId>uplot</artifactId><version>${uplot.version}</version><scope>runtime</scope></dependency>
    <dependency><groupId>org.webjars.npm</groupId><artifactId>xterm</artifactId><version>${xterm.version}</version><scope>runtime</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <!-- Removes the jars of earlier builds, because every jar in lib is on the class path. -->
            <id>unpacked</id>
            <phase>prepare-package</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset><directory>${project.build.directory}</directory></fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <configuration>
          <appendAssemblyId>false</appendAssemblyId>
          <attach>false</attach>
          <tarLongFileMode>posix</tarLongFileMode>
        </configuration>
        <executions>
          <execution>
            <id>unpacked</id>
            <phase>prepare-package</phase>
            <goals><goal>single</goal></goals>
            <configuration>
              <finalName>ha</finalName>
              <descriptors><descriptor>src/assembly/unpacked.xml</descriptor></descriptors>
            </configuration>
          </execution>
          <execution>
            <id>archive</id>
            <phase>${archive.phase}</phase>
            <goals><goal>single</goal></goals>
            <configuration>
              <finalName>ha-${project.version}</finalName>
              <descriptors><descriptor>src/assembly/archive.xml</descriptor></descriptors>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>sbom</id>
            <phase>${documents.phase}</phase>
            <goals><goal>makeBom</goal></goals>
            <configuration>
              <projectType>application</projectType>
              <outputFormat>json</outputFormat>
              <includeProvidedScope>false</includeProvidedScope>
              <includeBomSerialNumber>false</includeBomSerialNumber>
              <skipNotDeployed>false</skipNotDeployed>
              <skipAttach>true</skipAttach>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>version</id>
            <phase>prepare-package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <exec executable="${project.basedir}/version" outputproperty="packages.version" logError="true" failonerror="true">
                  <arg value="${project.version}"/>
                </exec>
                <exec executable="${project.basedir}/stamp" failonerror="true">
                  <arg value="${project.build.directory}/ha/lib"/>
                  <arg value="${packages.version}"/>
                  <arg value="${project.build.outputTimestamp}"/>
                </exec>
                <!-- bin/lib/launch.sh uses this checksum to detect an outdated startup cache. -->
                <checksum algorithm="SHA-256" totalproperty="fingerprint" todir="${project.build.directory}/checksums">
                  <fileset dir="${project.build.directory}/ha/lib"/>
                </checksum>
                <echo file="${project.build.directory}/ha/lib/fingerprint" message="${fingerprint}${line.separator}"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- A script generates the man pages. -->
            <id>manual</id>
            <phase>${documents.phase}</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <property name="manual.classes" refid="maven.compile.classpath"/>
                <exec executable="${project.basedir}/make-manual" failonerror="true">
                  <arg value="${manual.classes}"/>
                  <arg value="${project.build.directory}/ha/share"/>
                  <arg value="${project.build.outputTimestamp}"/>
                </exec>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- Removes the hashes of our own jars: they are from before the stamp, and depend on the umask. -->
            <id>sbom</id>
            <phase>${documents.phase}</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <copy file="${project.build.directory}/bom.json" tofile="${project.build.directory}/ha/share/doc/ha/sbom.cdx.json" encoding="UTF-8">
                  <filterchain>
                    <tokenfilter>
                      <filetokenizer/>
                      <replaceregex pattern='("group" : "ha",[^\[{]*)"hashes" : \[[^\]]*\],\s*' replace="\1" flags="g"/>
                    </tokenfilter>
                  </filterchain>
                </copy>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>packages</id>
            <phase>verify</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <loadfile property="packages.version" srcFile="${project.build.directory}/ha/lib/version">
                  <filterchain><striplinebreaks/></filterchain>
                </loadfile>
                <exec executable="${project.basedir}/packages/lay-out" failonerror="true">
                  <arg value="${project.build.directory}"/>
                  <arg value="${packages.version}"/>
                  <arg value="${project.build.outputTimestamp}"/>
                  <arg value="${packages.maintainer}"/>
                  <arg value="${runtime.jmods}"/>
                </exec>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>properties-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>packages</id>
            <phase>verify</phase>
            <goals><goal>read-project-properties</goal></goals>
            <configuration><files><file>${packages}/build.properties</file></files></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.vafer</groupId>
        <artifactId>jdeb</artifactId>
        <configuration>
          <skipPOMs>false</skipPOMs>
          <attach>false</attach>
          <changesEnabled>false</changesEnabled>
          <compression>${packages.compression}</compression>
          <verbose>false</verbose>
        </configuration>
        <executions>
          <execution>
            <id>ha.deb</id>
            <phase>verify</phase>
            <goals><goal>jdeb</goal></goals>
            <configuration>
              <deb>${project.build.directory}/ha_${packages.version}_all.deb</deb>
              <controlDir>${project.basedir}/packages/ha/control</controlDir>
              <dataSet>
                <data><type>archive</type><src>${packages}/ha.tar</src><excludes>etc/**</excludes></data>
                <data><type>archive</type><src>${packages}/ha.tar</src><includes>etc/**</includes><conffile>true</conffile></data>
              </dataSet>
            </configuration>
          </execution>
          <execution>
            <id>ha-kvm.deb</id>
            <phase>verify</phase>
            <goals><goal>jdeb</goal></goals>
            <configuration>
              <deb>${project.build.directory}/ha-kvm_${packages.version}_all.deb</deb>
              <controlDir>${project.basedir}/packages/kvm/control</controlDir>
              <dataSet><data><type>archive</type><src>${packages}/kvm.tar</src></data></dataSet>
            </configuration>
          </execution>
          <execution>
            <id>ha-xen.deb</id>
            <phase>verify</phase>
            <goals><goal>jdeb</goal></goals>
            <configuration>
              <deb>${project.build.directory}/ha-xen_${packages.version}_all.deb</deb>
              <controlDir>${project.basedir}/packages/xen/control</controlDir>
              <dataSet><data><type>archive</type><src>${packages}/xen.tar</src></data></dataSet>
            </configuration>
          </execution>
          <execution>
            <id>ha-runtime.deb</id>
            <phase>verify</phase>
            <goals><goal>jdeb</goal></goals>
            <configuration>
              <deb>${project.build.directory}/ha-runtime_${packages.version}_[[runtime.debian-architecture]].deb</deb>
              <controlDir>${project.basedir}/packages/runtime/control</controlDir>
              <dataSet>
                <data><type>archive</type><src>${packages}/runtime.tar</src></data>
              </dataSet>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>de.dentrassi.maven</groupId>
        <artifactId>rpm</artifactId>
        <configuration>
          <attach>false</attach>
          <release>${packages.rpm-release}</release>
          <version>${packages.rpm-version}</version>
          <forceRelease>true</forceRelease>
          <evalHostname>false</evalHostname>
          <skipSigning>true</skipSigning>
          <generateDefaultSourcePackage>false</generateDefaultSourcePackage>
          <packager>${packages.maintainer}</packager>
          <!-- The plugin ignores file modes on disk. These are the defaults, and packages/lay-out lists the exceptions. -->
          <defaultRuleset>usual</defaultRuleset>
          <rulesets>
            <ruleset>
              <id>usual</id>
              <rules>
                <rule><when><type>file</type></when><mode>0644</mode></rule>
                <rule><when><type>directory</type></when><mode>0755</mode></rule>
                <rule><when><type>link</type></when><mode>0777</mode></rule>
                <rule>
                  <when><type>file</type><prefix>/etc/</prefix></when>
                  <configuration>true</configuration>
                  <noreplace>true</noreplace>
                </rule>
                <rule><when><type>file</type><prefix>/usr/share/doc/</prefix></when><documentation>true</documentation></rule>
              </rules>
            </ruleset>
          </rulesets>
        </configuration>
        <executions>
          <execution>
            <id>ha.rpm</id>
            <phase>verify</phase>
            <goals><goal>rpm</goal></goals>
            <configuration>
              <packageName>ha</packageName>
              <license>Apache-2.0 AND LGPL-2.1-only AND MIT AND BSD-3-Clause</license>
              <summary>Keeps services and virtual machines running on two or more servers</summary>
              <description>When hardware dies, what ran there runs again on another server within seconds. Installing starts nothing, and a new version restarts nothing.</description>
              <requires>
                <require><name>(ha-runtime or java-25-headless)</name></require>
                <require>
                  <name>rpmlib(RichDependencies)</name><version>4.12.0-1</version><lessOrEqual/><flags>RPMLIB</flags>
                </require>
              </requires>
              <recommends><recommend>curl</recommend><recommend>logrotate</recommend><recommend>nftables</recommend><recommend>socat</recommend></recommends>
              <conflicts><conflict>ha-runtime lt ${packages.rpm-version}-${packages.rpm-release}</conflict></conflicts>
              <entries>
                <entry>
                  <name>/</name>
                  <collect>
                    <from>${packages}/ha</from>
                    <directories>false</directories>
                    <symbolicLinks>true</symbolicLinks>
                    <excludes>${ha.programs},usr/share/lintian/**</excludes>
                  </collect>
                </entry>
                <entry>
                  <name>/</name>
                  <collect><from>${packages}/ha</from><directories>false</directories><includes>${ha.programs}</includes></collect>
                  <mode>0755</mode>
                </entry>
                <entry>
                  <name>/</name>
                  <collect><from>${packages}/ha</from><includes>${ha.directories}</includes></collect>
                </entry>
                <entry>
                  <name>/</name>
                  <collect><from>${packages}/ha</from><includes>${ha.secrets}</includes></collect>
                  <mode>0700</mode>
                </entry>
              </entries>
              <beforeInstallation><file>${project.basedir}/packages/ha/control/preinst</file></beforeInstallation>
              <afterInstallation><file>${project.basedir}/packages/ha/control/postinst</file></afterInstallation>
              <beforeRemoval><file>${project.basedir}/packages/ha/control/prerm</file></beforeRemoval>
              <afterRemoval><file>${project.basedir}/packages/ha/control/postrm</file></afterRemoval>
            </configuration>
          </execution>
          <execution>
            <id>ha-runtime.rpm</id>
            <phase>verify</phase>
            <goals><goal>rpm</goal></goals>
            <configuration>
              <packageName>ha-runtime</packageName>
              <architecture>${runtime.architecture}</architecture>
              <license>GPL-2.0-only WITH Classpath-exception-2.0</license>
              <summary>Java runtime of its own for the cluster daemon had</summary>
              <description>Only what had and hactl need of OpenJDK. It changes with releases of ha alone, so no update of the system's Java touches a running cluster.</description>
              <requires>
                <require><name>libc.so.6(GLIBC_${runtime.glibc})(64bit)</name></require>
                <require><name>libstdc++.so.6()(64bit)</name></require>
                <require><name>libz.so.1()(64bit)</name></require>
              </requires>
              <entries>
                <entry>
                  <name>/</name>
                  <collect>
                    <from>${packages}/runtime</from>
                    <directories>false</directories>
                    <symbolicLinks>true</symbolicLinks>
                    <excludes>${runtime.programs},usr/share/lintian/**</excludes>
                  </collect>
                </entry>
                <entry>
                  <name>/</name>
                  <collect><from>${packages}/runtime</from><directories>false</directories><includes>${runtime.programs}</includes></collect>
                  <mode>0755</mode>
                </entry>
                <entry>
                  <name>/</name>
                  <collect><from>${packages}/runtime</from><includes>${runtime.directories}</includes></collect>
                </entry>
              </entries>
              <beforeRemoval><file>${project.basedir}/packages/runtime/control/prerm</file></beforeRemoval>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Used by bin/hactl and bin/had in a checkout. Builds only the programs in target/ha. -->
      <id>launcher</id>
      <properties>
        <documents.phase>none</documents.phase>
        <archive.phase>none</archive.phase>
      </properties>
    </profile>
  </profiles>
</project>
