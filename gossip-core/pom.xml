<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.gossip</groupId>
    <artifactId>gossip-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>gossip-core</artifactId>
  <name>gossip-core</name>
  <description>The SWIM state machine and its Netty shell; needs no Spring.</description>

  <properties>
    <!-- With the usual inlining, the JIT compiler takes as much CPU time as the simulations. -->
    <test-jvm>-XX:+UseSerialGC -XX:FreqInlineSize=50 -XX:MaxInlineLevel=5 -XX:InlineSmallCode=500</test-jvm>
    <!-- With -Pbench: what exec:exec@cluster is told. -->
    <cluster>--members 64 --rounds 5</cluster>
    <!-- With -Pbench: what exec:exec@attack is told. -->
    <attack>--seconds 60</attack>
    <!-- With -Pbench: what exec:exec@simulate is told, and what its JVM is given. -->
    <simulate>--help</simulate>
    <memberlist.rounds>5</memberlist.rounds>
    <memberlist.encrypted>true</memberlist.encrypted>
    <simulate.jvm>-Xmx4g</simulate.jvm>
    <spread>--seed 1</spread>
    <experiment>SelfCheck --help</experiment>
    <!-- With -Pbench: which bugs exec:exec@bugs plants; all of them if empty. -->
    <bugs/>
    <!-- With -Pfuzz: which target exec:exec@fuzz runs, for how long, and what else Jazzer is told. -->
    <fuzz>PacketFuzz</fuzz>
    <fuzz.seconds>60</fuzz.seconds>
    <fuzz.corpus>${project.build.directory}/fuzz/${fuzz}</fuzz.corpus>
    <fuzz.options>-max_len=4096</fuzz.options>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-handler</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-classes-epoll</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <!-- Signs and verifies faster than the JDK where the application brings it. -->
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcprov-jdk18on</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>

    <!-- Without the native part the shell falls back to NIO, so an application chooses whether to carry it. -->
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-native-epoll</artifactId>
      <classifier>linux-x86_64</classifier>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-native-epoll</artifactId>
      <classifier>linux-aarch_64</classifier>
      <optional>true</optional>
    </dependency>

    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-pkitesting</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit6</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.openjdk.jol</groupId>
      <artifactId>jol-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>

    <!-- The simulator's command line and charts. -->
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.knowm.xchart</groupId>
      <artifactId>xchart</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- LGPL: only for the simulator's charts, which are not released -->
      <groupId>de.erichseifert.vectorgraphics2d</groupId>
      <artifactId>VectorGraphics2D</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- Otherwise the JVM links each concatenation at its first use. If the heap is full just then, it may fail for good. -->
            <arg>-XDstringConcat=inline</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <!-- The fuzz targets need no fuzzer: the ordinary tests feed them with their seeds. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>fuzz-targets</id>
            <goals>
              <goal>add-test-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>src/fuzz/java</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>few-dependencies</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <!-- What every application gets with the node: four things asked for, three sources of all. -->
                <bannedDependencies>
                  <message>gossip-core depends on little: see docs/contributing/SECURITY-TESTS.md, "What the build refuses".</message>
                  <searchTransitive>false</searchTransitive>
                  <excludes>
                    <exclude>*:*:*:*:compile</exclude>
                    <exclude>*:*:*:*:runtime</exclude>
                  </excludes>
                  <includes>
                    <include>io.netty:netty-handler</include>
                    <include>io.netty:netty-transport-classes-epoll</include>
                    <include>io.netty:netty-transport-native-epoll</include> <!-- optional -->
                    <include>org.bouncycastle:bcprov-jdk18on</include> <!-- optional -->
                    <include>org.jspecify:jspecify</include>
                    <include>org.slf4j:slf4j-api</include>
                  </includes>
                </bannedDependencies>
                <bannedDependencies>
                  <message>gossip-core depends on little: see docs/contributing/SECURITY-TESTS.md, "What the build refuses".</message>
                  <excludes>
                    <exclude>*:*:*:*:compile</exclude>
                    <exclude>*:*:*:*:runtime</exclude>
                  </excludes>
                  <includes>
                    <include>io.netty</include>
                    <include>org.bouncycastle:bcprov-jdk18on</include> <!-- optional -->
                    <include>org.jspecify</include>
                    <include>org.slf4j</include>
                  </includes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries>
              <Automatic-Module-Name>io.gossip</Automatic-Module-Name>
            </manifestEntries>
          </archive>
        </configuration>
        <executions>
          <execution>
            <!-- The simulator and the network laboratory, for those who want to test with them; their own tests stay here. -->
            <id>simulator</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <archive>
                <manifestEntries>
                  <Automatic-Module-Name>io.gossip.sim</Automatic-Module-Name>
                </manifestEntries>
              </archive>
              <includes>
                <include>io/gossip/lab/**</include>
                <include>io/gossip/sim/**</include>
                <include>lab/**</include>
                <include>scenarios/**</include>
              </includes>
              <excludes>
                <exclude>**/*Test*</exclude>
              </excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Virtual time keeps a core busy and cares for nobody's clock, so it has two processes. What uses real
           sockets and real time comes after it and alone. A test that is asked for by name runs once, as usual. -->
      <id>all-tests</id>
      <activation>
        <property>
          <name>!test</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>default-test</id>
                <configuration>
                  <forkCount>2</forkCount>
                  <reuseForks>true</reuseForks>
                  <excludes>
                    <exclude>io/gossip/*</exclude>
                    <exclude>io/gossip/lab/**</exclude>
                    <exclude>io/gossip/internal/**</exclude>
                    <exclude>io/gossip/netty/**</exclude>
                  </excludes>
                </configuration>
              </execution>
              <execution>
                <id>real-time</id>
                <goals>
                  <goal>test</goal>
                </goals>
                <configuration>
                  <includes>
                    <include>io/gossip/*Test.java</include>
                    <include>io/gossip/internal/**/*Test.java</include>
                    <include>io/gossip/netty/**/*Test.java</include>
                  </includes>
                </configuration>
              </execution>
              <execution>
                <!-- Scenarios on hosts of their own wait most of the time, so several run at once. -->
                <id>networks</id>
                <goals>
                  <goal>test</goal>
                </goals>
                <configuration>
                  <includes>
                    <include>io/gossip/lab/*Test.java</include>
                  </includes>
                  <properties>
                    <configurationParameters>
                      junit.jupiter.execution.parallel.enabled = true
                      junit.jupiter.execution.parallel.config.strategy = fixed
                      junit.jupiter.execution.parallel.config.fixed.parallelism = 6
                    </configurationParameters>
                  </properties>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- docs/contributing/SECURITY-TESTS.md, "Fuzzing": mvn -Pfuzz -pl gossip-core test-compile exec:exec@seeds exec:exec@fuzz -->
      <id>fuzz</id>
      <dependencies>
        <dependency>
          <groupId>com.code-intelligence</groupId>
          <artifactId>jazzer</artifactId>
          <version>0.30.0</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <classpathScope>test</classpathScope>
            </configuration>
            <executions>
              <execution>
                <id>seeds</id>
                <configuration>
                  <commandlineArgs>-classpath %classpath io.gossip.fuzz.Seeds ${fuzz} ${fuzz.corpus}</commandlineArgs>
                </configuration>
              </execution>
              <execution>
                <!-- Jazzer's hooks for Unsafe and the like break Netty's queues. -->
                <id>fuzz</id>
                <configuration>
                  <commandlineArgs>-ea -Xmx1g -classpath %classpath com.code_intelligence.jazzer.Jazzer --target_class=io.gossip.fuzz.${fuzz} --instrumentation_includes=io.gossip.** --custom_hook_excludes=io.netty.**:ch.qos.logback.** --reproducer_path=${project.build.directory} -artifact_prefix=${project.build.directory}/ -max_total_time=${fuzz.seconds} -timeout=60 -rss_limit_mb=3000 -print_final_stats=1 ${fuzz.options} ${fuzz.corpus}</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- What docs/contributing/BENCHMARKS.md says how to run. -->
      <id>bench</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>jmh</id>
                <configuration>
                  <skip>false</skip>
                  <commandlineArgs>-classpath %classpath org.openjdk.jmh.Main ${bench}</commandlineArgs>
                </configuration>
              </execution>
              <execution>
                <id>cluster</id>
                <configuration>
                  <skip>false</skip>
                  <commandlineArgs>--enable-native-access=ALL-UNNAMED -classpath %classpath io.gossip.bench.ClusterBenchmark ${cluster}</commandlineArgs>
                </configuration>
              </execution>
              <execution>
                <id>memberlist</id>
                <configuration>
                  <skip>false</skip>
                  <commandlineArgs>--enable-native-access=ALL-UNNAMED -classpath %classpath io.gossip.bench.MemberlistComparison ${memberlist.rounds} ${memberlist.encrypted}</commandlineArgs>
                </configuration>
              </execution>
              <execution>
                <id>attack</id>
                <configuration>
                  <skip>false</skip>
                  <commandlineArgs>--enable-native-access=ALL-UNNAMED -classpath %classpath io.gossip.bench.attack.AttackMain ${attack}</commandlineArgs>
                </configuration>
              </execution>
              <execution>
                <id>spread</id>
                <configuration>
                  <skip>false</skip>
                  <commandlineArgs>${simulate.jvm} -classpath %classpath io.gossip.sim.tool.SpreadExperiment ${spread}</commandlineArgs>
                </configuration>
              </execution>
              <execution>
                <id>experiment</id>
                <configuration>
                  <skip>false</skip>
                  <commandlineArgs>${simulate.jvm} -classpath %classpath io.gossip.sim.experiment.${experiment}</commandlineArgs>
                </configuration>
              </execution>
              <execution>
                <id>simulate</id>
                <configuration>
                  <skip>false</skip>
                  <commandlineArgs>${simulate.jvm} -classpath %classpath io.gossip.sim.tool.SimulationMain ${simulate}</commandlineArgs>
                </configuration>
              </execution>
              <execution>
                <!-- Whether the swarm finds bugs planted on purpose; -Dbugs=PART for those with that in their names. -->
                <id>bugs</id>
                <configuration>
                  <skip>false</skip>
                  <commandlineArgs>-classpath %classpath io.gossip.sim.PlantedBugs ${bugs}</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- For .ci/run and .ci/long, which run these tests apart from those that wait. -->
      <id>without-virtual-time</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>default-test</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
