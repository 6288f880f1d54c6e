<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>bugs</groupId>
  <artifactId>pekko-pruned-elements</artifactId>
  <version>1</version>

  <dependencies>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-distributed-data_2.13</artifactId>
      <version>1.7.0</version>
    </dependency>
  </dependencies>
</project>
